use contract::program::Misplaced;

use crate::i18n::SettingsTexts;

impl SettingsTexts {
    /// What is wrong with the place of the profile, and what to do.
    pub fn misplaced_why(&self, misplaced: &Misplaced) -> String {
        match misplaced {
            Misplaced::NetworkDisk => self.misplaced_network().to_owned(),
            Misplaced::Synced { by } => self.misplaced_synced(by),
        }
    }
}
