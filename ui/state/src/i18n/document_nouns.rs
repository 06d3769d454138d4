//! The names of the types of document.

use domain::document::Kind;

impl super::DocumentNounsTexts {
    /// The type that a logged change is about, such as "Audience" for `edit_audience`.
    pub fn of_change(self, log_name: &str) -> Option<&'static str> {
        Some(match Kind::of_log_name(log_name)?.0 {
            Kind::Audience => self.audience(),
            Kind::Automation => self.automation(),
            Kind::AutomationLevel => self.automation_level(),
            Kind::AutomationPause => self.automation_pause(),
            Kind::AutomationPolicy => self.automation_policy(),
            Kind::Brand | Kind::PersonaBrand => self.brand(),
            Kind::Campaign => self.root().campaigns.campaign(),
            Kind::CardTemplate => self.root().cards.card_template(),
            Kind::ImageCard => self.root().cards.card(),
            Kind::Contact => self.contact(),
            Kind::Fact => self.fact(),
            Kind::IdeaPhoto => self.idea_photo(),
            Kind::IdeaDay => self.idea_day(),
            Kind::PlannedDraft => self.planned_draft(),
            Kind::PlanMemory => self.plan_memory(),
            Kind::ModelPolicy => self.model_policy(),
            Kind::AllowedPlugin => self.root().catalogue.plugin(),
            Kind::PluginPart => self.root().catalogue.plugin_file(),
            Kind::ReportPreset => self.report_preset(),
            Kind::SavedSearch => self.saved_search(),
            Kind::Subtitles => self.root().video_editor.subtitles(),
            Kind::Competitor => self.competitor(),
            Kind::TrendSource => self.trend_source(),
            Kind::Voice => self.voice(),
            Kind::Website => self.website(),
        })
    }
}
