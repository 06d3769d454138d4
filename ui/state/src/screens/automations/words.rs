use contract::automations::Trouble;
use domain::automation::Level;

use crate::i18n::AutomationsTexts;

impl AutomationsTexts {
    pub fn level(self, level: Level) -> &'static str {
        match level {
            Level::Off => self.level_off(),
            Level::Suggest => self.level_suggest(),
            Level::Draft => self.level_draft(),
            Level::Prepare => self.level_prepare(),
            Level::Autopilot => self.level_autopilot(),
        }
    }

    /// What happens at this level.
    pub fn promise(self, level: Level) -> &'static str {
        match level {
            Level::Off => self.level_off_hint(),
            Level::Suggest => self.level_suggest_hint(),
            Level::Draft => self.level_draft_hint(),
            Level::Prepare => self.level_prepare_hint(),
            Level::Autopilot => self.level_autopilot_hint(),
        }
    }

    pub fn trouble(self, trouble: &Trouble) -> String {
        match trouble {
            Trouble::Check { sentence, .. } => self.check_failed(sentence),
            Trouble::Runs { sentence, .. } => self.step_failed(sentence),
            Trouble::Flood { items } => self.flood(items),
            Trouble::WebhookMissing => self.webhook_missing().to_owned(),
        }
    }
}
