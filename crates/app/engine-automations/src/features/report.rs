//! A saved report as a PDF.

use contract::ApiError;
use domain::Reject;
use domain::id::DocumentId;
use engine_core::engine::Engine;
use engine_reports::reports::{RenderedReport, render_report_preset};

pub(crate) async fn render(engine: &Engine, preset: Option<DocumentId>) -> Result<RenderedReport, ApiError> {
    render_report_preset(engine, preset.ok_or(Reject::NotFound)?).await
}
