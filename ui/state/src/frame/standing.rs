//! How a profile stands to its server, in a word or two.

use contract::teams::Sync;

use crate::frame::context::Clock;
use crate::i18n::TeamTexts;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Standing {
    /// `good`, `info`, `warn` or `bad`: the colour beside the words.
    pub tone: &'static str,
    pub text: String,
}

/// What is said first of it: what a person has to do, then what waits.
pub fn standing(sync: Sync, waiting: u64, attention: u64, t: &TeamTexts, clock: &Clock) -> Standing {
    let (tone, text) = match (sync, waiting) {
        (Sync::Revoked, _) => ("bad", t.sync_revoked().to_owned()),
        (Sync::NotKnown, _) => ("bad", t.sync_not_known().to_owned()),
        (Sync::SsoRequired, _) => ("warn", clock.texts.sso.needed().to_owned()),
        (Sync::Stuck, _) => ("bad", t.sync_stuck().to_owned()),
        (Sync::TooOld, _) => ("bad", t.sync_too_old().to_owned()),
        (Sync::ServerTooOld, waiting) => ("warn", t.sync_server_too_old(waiting)),
        (Sync::VaultLocked, _) => ("warn", t.sync_vault_locked().to_owned()),
        (Sync::FactorRequired, _) => ("warn", clock.texts.sso.factor_needed().to_owned()),
        (Sync::SignedOut | Sync::SessionTooOld, waiting) => ("warn", t.sync_signed_out(waiting)),
        (Sync::Offline { since, .. }, 0) => ("warn", t.sync_offline(&clock.moment(since))),
        (Sync::Offline { since, .. }, waiting) => ("warn", t.sync_waits(waiting, &clock.moment(since))),
        (Sync::Receiving { came, of }, _) => ("info", t.sync_receiving(came, of)),
        (Sync::Starting | Sync::NotRunning, 0) => ("info", t.sync_starting().to_owned()),
        (Sync::UpToDate { .. }, 0) => ("good", t.sync_up_to_date().to_owned()),
        (Sync::Starting | Sync::NotRunning | Sync::UpToDate { .. }, waiting) => ("info", t.sync_sending(waiting)),
    };
    // a colour that says that nothing is to be done would lie while something is
    let tone = if attention > 0 && tone != "bad" { "warn" } else { tone };
    Standing { tone, text }
}

/// Why, and what to do about it.
pub fn explanation(sync: Sync, host: &str, t: &TeamTexts, clock: &Clock) -> String {
    match sync {
        Sync::Starting | Sync::NotRunning => t.explain_starting().to_owned(),
        Sync::VaultLocked => t.explain_vault_locked().to_owned(),
        Sync::Receiving { .. } => t.explain_receiving().to_owned(),
        Sync::UpToDate { at } => t.explain_up_to_date(&clock.relative(at.min(clock.now))),
        Sync::Offline { since, whole: true } => t.explain_offline(host, &clock.moment(since)),
        Sync::Offline { since, whole: false } => t.explain_offline_part(host, &clock.moment(since)),
        Sync::SignedOut => t.explain_signed_out(host),
        Sync::TooOld => t.explain_too_old(host),
        Sync::ServerTooOld => t.explain_server_too_old(host),
        Sync::SsoRequired => clock.texts.sso.needed_why().to_owned(),
        Sync::FactorRequired => clock.texts.sso.factor_needed_why().to_owned(),
        Sync::SessionTooOld => clock.texts.sso.too_old_why().to_owned(),
        Sync::Stuck => t.explain_stuck().to_owned(),
        Sync::NotKnown => t.explain_not_known(host),
        Sync::Revoked => t.explain_revoked().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::english;
    use jiff::tz::TimeZone;

    fn said(sync: Sync, waiting: u64, attention: u64) -> (&'static str, String) {
        let now = "2026-12-01T11:00:00Z".parse().unwrap();
        let clock = Clock { now, zone_name: "UTC".into(), zone: TimeZone::UTC, texts: english() };
        let Standing { tone, text } = standing(sync, waiting, attention, &english().team, &clock);
        (tone, text)
    }

    #[test]
    fn what_waits_and_since_when_is_said_and_nothing_is_called_up_to_date_that_is_not() {
        let since = "2026-12-01T10:42:00Z".parse().unwrap();
        let done = Sync::UpToDate { at: since };
        assert_eq!(said(done, 0, 0), ("good", "Up to date".into()));
        assert_eq!(said(done, 1, 0), ("info", "1 change is waiting".into()));
        assert_eq!(said(done, 0, 2), ("warn", "Up to date".into()));
        let offline = Sync::Offline { since, whole: true };
        assert_eq!(said(offline, 3, 0), ("warn", "3 changes are waiting: offline since 10:42".into()));
        assert_eq!(said(offline, 0, 0), ("warn", "Offline since 10:42".into()));
        assert_eq!(
            said(Sync::Receiving { came: 900, of: 2_500 }, 0, 0),
            ("info", "900 of 2,500 records synced".into())
        );
        assert_eq!(said(Sync::SignedOut, 2, 0).1, "Sign in again: 2 changes are waiting");
        assert_eq!(
            said(Sync::ServerTooOld, 2, 0),
            ("warn", "The server needs an update: 2 changes are waiting".into())
        );
        assert_eq!(said(Sync::Stuck, 2, 1), ("bad", "Sync stopped".into()));
        assert_eq!(said(Sync::NotKnown, 2, 0), ("bad", "Not recognised by the server".into()));
    }
}
