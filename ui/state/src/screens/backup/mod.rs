use contract::backup::{BackupSnapshot, BackupStatus};

use crate::frame::context::Clock;
use crate::i18n::BackupTexts;

impl BackupTexts {
    pub fn snapshot_label(self, backup: &BackupSnapshot, clock: &Clock) -> String {
        let when = clock.full(backup.at);
        let parts = [Some(when.as_str()), backup.computer.as_deref(), backup.replaced.then(|| self.replaced())];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }

    pub fn summary(self, status: &BackupStatus, clock: &Clock) -> String {
        match (&status.plan, &status.last_good) {
            (None, _) => self.off().to_owned(),
            (_, None) => self.none_yet().to_owned(),
            (_, Some(made)) => self.last_good(&clock.moment(made.at), &self.root().library.size(made.bytes_total)),
        }
    }
}
