//! A saved report as a PDF.

use contract::ApiError;
use domain::Reject;
use domain::id::DocumentId;

use crate::engine::Engine;
use crate::reports::RenderedReport;

pub(in crate::automations) async fn render(
    engine: &Engine,
    preset: Option<DocumentId>,
) -> Result<RenderedReport, ApiError> {
    engine.render_report_preset(preset.ok_or(Reject::NotFound)?).await
}
