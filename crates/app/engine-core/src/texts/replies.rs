//! Chooses the text for a reply that needs attention.

use domain::account::Account;
use domain::inbox::Mismatch;
use domain::job::{Job, JobState, Reason};

use super::RepliesTexts;

impl RepliesTexts {
    pub fn mismatch(self, mismatch: &Mismatch) -> String {
        let names = |people: &[String]| format!("@{}", people.join(", @"));
        match mismatch {
            Mismatch::LessPrivate => self.less_private().to_owned(),
            Mismatch::Extra(people) => self.extra_readers(&names(people)),
            Mismatch::Missing(people) => self.missing_readers(&names(people)),
        }
    }

    /// What the user must know about a reply that isn't sent.
    pub fn trouble(self, job: &Job, account: &Account) -> String {
        let why = match &job.reason {
            Some(Reason::BreaksRules { detail }) => detail.clone(),
            Some(Reason::NeverSent { detail }) => {
                self.root().publisher.unsent(detail).unwrap_or_else(|| self.no_connection().to_owned())
            }
            Some(reason) => self.root().publisher.why(reason),
            None => self.needs_publisher().to_owned(),
        };
        match job.state {
            state if state.is_open() => self.waiting(&why),
            state if state == JobState::Unsure || job.unconfirmed().is_some() => {
                self.unconfirmed(account.network.name())
            }
            _ => self.not_sent(&why),
        }
    }
}
