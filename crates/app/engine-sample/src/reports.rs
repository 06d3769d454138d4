//! The sample's report preset.

use domain::document::Write;
use domain::document::report_preset::{ReportPeriod, ReportPreset};
use domain::id::DocumentId;

use super::people::{Voice, fixed};

pub(super) fn monthly() -> Write {
    let preset = ReportPreset {
        name: "Monthly report for the owners".to_owned(),
        persona: Some(Voice::Bakery.persona()),
        period: ReportPeriod::LastMonth,
        color: "#b4571c".to_owned(),
        ..ReportPreset::default()
    };
    Write::add(DocumentId::new(fixed(b'u', 200)), &preset)
}
