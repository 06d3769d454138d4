//! The commands of reports and their presets.

mod campaigns;
mod content;
mod figures;
mod inbox;
mod render;
mod sheets;
mod texts;

use std::path::Path;

use contract::program::Saved;
use contract::reports::{
    DeleteReportPreset, ExportReport, ExportedReport, GetReportDefaults, ListReportPresets, OpenReport, ReportDefaults,
    ReportFormat, ReportPresetSaved, ReportPresets, SaveReportAs, SaveReportPreset,
};
use contract::{ApiError, Code};
use domain::document::report_preset::ReportPreset;
use domain::id::{DocumentId, MediaId};
use domain::{Key, Reject};

use self::render::{DEFAULT_COLOR, render};
use crate::dispatch::{Call, Handle};
use crate::engine::Engine;
use crate::errors::{internal, storage_io};

/// How the folder of each report begins.
const FOLDER: &str = "sendoff-report";

#[derive(Debug)]
pub(crate) struct RenderedReport {
    pub file_name: String,
    pub title: String,
    pub pdf: Vec<u8>,
}

impl Engine {
    /// The PDF of a saved preset, for its period as of today.
    pub(crate) async fn render_report_preset(&self, preset: DocumentId) -> Result<RenderedReport, ApiError> {
        let settings = self.report_preset(preset).await?;
        let rendered = render(self, &settings, (None, None), ReportFormat::Pdf).await?;
        Ok(RenderedReport { file_name: rendered.file_name, title: rendered.title, pdf: rendered.bytes })
    }

    async fn report_preset(&self, preset: DocumentId) -> Result<ReportPreset, ApiError> {
        Ok(self.document::<ReportPreset>(preset).await?.ok_or(Reject::NotFound)?.text)
    }
}

impl Handle<ExportReport> for Call {
    async fn handle(&self, command: ExportReport) -> Result<ExportedReport, ApiError> {
        let ExportReport { format, preset, settings, persona, from, to } = command;
        let mut settings = match (preset, settings) {
            (Some(_), Some(_)) => {
                return Err(ApiError::new(Code::BadRequest, "Give `preset` or `settings`, not both."));
            }
            (Some(preset), None) => self.engine.report_preset(preset).await?,
            (None, settings) => {
                settings.unwrap_or_default().checked_for_export().map_err(|error| Reject::Field { error })?
            }
        };
        settings.persona = persona.or(settings.persona);
        let rendered = render(&self.engine, &settings, (from, to), format).await?;
        let documents = self.host.documents();
        let path =
            crate::export::save(documents, FOLDER, self.engine.now(), rendered.file_name, rendered.bytes).await?;
        let (period, posts) = (rendered.insights.period, rendered.insights.totals.summary.posts);
        Ok(ExportedReport {
            path,
            from: period.from,
            to: period.to,
            posts,
            pages: rendered.pages,
            warnings: rendered.warnings,
        })
    }
}

impl Call {
    /// Accepts only a file that `export_report` wrote: opening an arbitrary path would start programs.
    fn exported_report<'a>(&self, path: &'a str) -> Result<&'a Path, ApiError> {
        let path = Path::new(path);
        let is_ours = |folder: &Path| {
            folder.parent() == Some(self.host.documents())
                && folder.file_name().and_then(|name| name.to_str()).is_some_and(|name| name.starts_with(FOLDER))
        };
        let is_report =
            path.extension().is_some_and(|extension| ["pdf", "csv", "xlsx"].iter().any(|known| extension == *known));
        if !is_report || !path.parent().is_some_and(is_ours) || !path.is_file() {
            return Err(ApiError::new(Code::NotFound, "There is no such report. It may have been moved or deleted."));
        }
        Ok(path)
    }
}

impl Handle<SaveReportAs> for Call {
    async fn handle(&self, command: SaveReportAs) -> Result<Option<String>, ApiError> {
        let (report, opener) = (self.exported_report(&command.path)?.to_owned(), self.engine.ports.opener.clone());
        let saving = tokio::task::spawn_blocking(move || {
            let name = report.file_name().unwrap_or_default().to_string_lossy();
            let chosen =
                opener.ask_where_to_save(&name).map_err(|sentence| ApiError::new(Code::BadRequest, sentence))?;
            let Some(copy) = chosen else { return Ok(None) };
            let written = std::fs::read(&report).and_then(|bytes| crate::files::replace(&copy, &bytes));
            written.map(|()| Some(copy.display().to_string())).map_err(|error| storage_io(&error))
        });
        saving.await.map_err(|error| internal(&error))?
    }
}

impl Handle<GetReportDefaults> for Call {
    async fn handle(&self, _: GetReportDefaults) -> Result<ReportDefaults, ApiError> {
        let brand = self.engine.brand().await?;
        let [red, green, blue] = brand.as_ref().and_then(|brand| brand.colour).unwrap_or(DEFAULT_COLOR);
        let logo = brand.and_then(|brand| brand.logo).map(|bytes| MediaId::of(&bytes));
        Ok(ReportDefaults { color: format!("#{red:02x}{green:02x}{blue:02x}"), logo })
    }
}

impl Handle<OpenReport> for Call {
    async fn handle(&self, command: OpenReport) -> Result<(), ApiError> {
        let path = self.exported_report(&command.path)?;
        let failed = |error| ApiError::new(Code::Internal, "No program could open the report.").with_detail(error);
        self.engine.ports.opener.open_file(path).map_err(failed)
    }
}

impl Handle<ListReportPresets> for Call {
    async fn handle(&self, _: ListReportPresets) -> Result<ReportPresets, ApiError> {
        let mut presets = self.engine.documents::<ReportPreset>().await?;
        presets.sort_by_cached_key(|preset| preset.text.name.to_lowercase());
        Ok(presets)
    }
}

impl Handle<SaveReportPreset> for Call {
    async fn handle(&self, command: SaveReportPreset) -> Result<ReportPresetSaved, ApiError> {
        let SaveReportPreset { preset, text, base } = command;
        for key in text.persona.map(Key::Persona).into_iter().chain(text.logo.map(Key::Media)) {
            self.engine.record(key).await?;
        }
        let (preset, undo) = self.engine.save_document(preset, &text, base.as_ref()).await?;
        Ok(ReportPresetSaved { preset, undo })
    }
}

impl Handle<DeleteReportPreset> for Call {
    async fn handle(&self, command: DeleteReportPreset) -> Result<Saved, ApiError> {
        self.engine.delete_document::<ReportPreset>(command.preset).await
    }
}
