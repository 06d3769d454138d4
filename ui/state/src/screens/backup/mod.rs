use contract::backup::BackupStatus;

use crate::frame::context::Clock;
use crate::i18n::BackupTexts;

impl BackupTexts {
    pub fn summary(self, status: &BackupStatus, clock: &Clock) -> String {
        match (&status.plan, &status.last_good) {
            (None, _) => self.off().to_owned(),
            (_, None) => self.none_yet().to_owned(),
            (_, Some(made)) => self.last_good(&clock.moment(made.at), &self.root().library.size(made.bytes_total)),
        }
    }
}
