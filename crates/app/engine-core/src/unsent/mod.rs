//! Why nothing was sent, when the connection to the network wasn't at fault.
//!
//! The cause travels in the `detail` of `Reason::NeverSent`, because released servers and colleagues' computers pass on and read only
//! that. This module alone knows the stored form, which doesn't depend on the translations.

mod stored;

use contract::overdue::Cause;
use contract::vault::VaultState;

use crate::errors;
use crate::texts::Texts;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unsent {
    /// The computer was asleep or too busy to use its ticket in time.
    Asleep,
    TeamServerAbsent,
    TeamServerSlow,
    AccountRefused,
    /// The vault was closed.
    Vault(VaultState),
}

impl Unsent {
    /// The detail to store. The network's own words may be appended to it.
    pub fn to_detail(self, texts: &Texts) -> String {
        let column = stored::LANGUAGES.iter().position(|language| *language == texts.language).unwrap_or(0);
        let row = stored::FORMS.iter().find(|(unsent, _)| *unsent == self);
        match row.and_then(|(_, forms)| forms.get(column)) {
            Some(form) => (*form).to_owned(),
            // the sample workspace has no vault to unlock, so its state has no row
            None => self.sentence(texts),
        }
    }

    /// The cause in a stored detail, and what was appended to it.
    pub fn from_detail(detail: &str) -> Option<(Self, &str)> {
        stored::FORMS.iter().find_map(|(unsent, forms)| {
            let appended = forms.iter().find_map(|form| detail.strip_prefix(*form))?;
            Some((*unsent, appended))
        })
    }

    pub const fn cause(self) -> Cause {
        match self {
            Self::Asleep => Cause::NotRunning,
            Self::TeamServerAbsent => Cause::TeamServerAbsent,
            Self::TeamServerSlow => Cause::TeamServerSlow,
            Self::AccountRefused => Cause::AccountRefused,
            Self::Vault(_) => Cause::VaultLocked,
        }
    }

    pub(crate) fn sentence(self, texts: &Texts) -> String {
        match self {
            Self::Asleep => texts.publisher.asleep().to_owned(),
            Self::TeamServerAbsent => texts.publisher.team_server_unreachable().to_owned(),
            Self::TeamServerSlow => texts.publisher.team_server_slow().to_owned(),
            Self::AccountRefused => texts.publisher.account_refused().to_owned(),
            Self::Vault(state) => errors::closed(state, texts.vault).message,
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::job::Reason;
    use locale::Language;

    use super::*;
    use crate::texts::texts;

    #[test]
    fn a_cause_is_read_back_in_every_language() {
        // the pseudo-language stands for a new or reworded translation
        for language in Language::all() {
            for (unsent, _) in stored::FORMS {
                let detail = unsent.to_detail(texts(language));
                assert_eq!(Unsent::from_detail(&detail), Some((unsent, "")), "{detail}");
            }
        }
        assert_eq!(Unsent::from_detail("no connection to example.com"), None);
    }

    #[test]
    fn a_cause_is_stored_as_0_5_0_reads_it() {
        let detail = Unsent::TeamServerSlow.to_detail(texts(Language::German));
        assert_eq!(detail, "Der Team-Server hat zu langsam geantwortet");
    }

    #[test]
    fn an_old_row_is_shown_in_the_readers_language_with_the_networks_words() {
        let reason = Reason::NeverSent { detail: "Das Netzwerk lehnt dieses Konto ab (Suspended)".to_owned() };
        let shown = texts(Language::English).publisher.why(&reason);
        assert_eq!(shown, "Nothing was sent: the network refuses this account (Suspended).");
    }
}
