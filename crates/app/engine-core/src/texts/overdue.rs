//! Chooses the text for a missed post's cause.

use contract::overdue::Cause;

use super::OverdueTexts;

impl OverdueTexts {
    /// As [`Self::cause`], for a delivery that no longer waits.
    pub fn cause_of_miss(self, cause: Cause) -> &'static str {
        let publisher = self.root().publisher;
        match cause {
            Cause::Paused | Cause::Restored => self.was_paused(),
            Cause::Clock => self.was_paused_for_clock(),
            Cause::NotRunning | Cause::Queued | Cause::Sending => publisher.reason_not_running(),
            Cause::AwaitingApproval => publisher.reason_not_approved(),
            Cause::Edited => publisher.reason_changed(),
            Cause::VaultLocked => self.root().vault.locked(),
            Cause::Unconfirmed => publisher.reason_no_answer(),
            _ => self.cause(cause),
        }
    }

    /// Why a delivery waits. It has nothing that the user wrote or named.
    pub fn cause(self, cause: Cause) -> &'static str {
        let publisher = self.root().publisher;
        match cause {
            Cause::Paused => publisher.blocked_by_pause(),
            Cause::Clock => self.clock(),
            Cause::Restored => self.restored(),
            Cause::VaultLocked => publisher.blocked_by_vault(),
            Cause::NotRunning => self.not_running(),
            Cause::Failing => self.failing(),
            Cause::Offline => self.offline(),
            Cause::TeamServerAbsent => self.team_server_absent(),
            Cause::TeamServerSlow => self.team_server_slow(),
            Cause::TeamSync => self.team_sync(),
            Cause::AccountRefused => self.account_refused(),
            Cause::Rejected => self.refused(),
            Cause::AccountDisconnected => publisher.reason_disconnected(),
            Cause::Plugin => self.root().plugin_accounts.blocked(),
            Cause::AwaitingApproval => publisher.blocked_by_approval(),
            Cause::Edited => publisher.blocked_by_edit(),
            Cause::Held => publisher.reason_on_hold(),
            Cause::OutsideDays => publisher.reason_outside_days(),
            Cause::RateLimited => publisher.reason_rate_limit(),
            Cause::MediaMissing => publisher.file_missing(),
            Cause::Unconfirmed => self.unconfirmed(),
            Cause::Manual => self.manual(),
            Cause::OriginalNotOut => self.root().reposts.waits(),
            Cause::AtScheduler => self.at_scheduler(),
            Cause::OtherComputer => self.other_computer(),
            Cause::Queued => self.queued(),
            _ => self.sending(),
        }
    }
}
