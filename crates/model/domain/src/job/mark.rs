//! The states that are stored as special values of [`Job::not_before`]. Released programs act on these values, and old logs must
//! replay to the same rows, so they never change.

use jiff::Timestamp;

use super::{Job, JobState};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mark {
    /// A remote scheduler has the post, so no publisher may claim the job.
    AtScheduler,
    /// A repost is held until its original can go out. Unlike a user's hold, this one ends by itself.
    HeldForOriginal,
    /// The user unscheduled a repost, so it doesn't come back with its original.
    UnscheduledByUser,
}

impl Job {
    /// The state in which a job can have `mark`, and the `not_before` that stands for it.
    const fn stored_form(&self, mark: Mark) -> (JobState, Timestamp) {
        const YEAR_2999: Timestamp = Timestamp::constant(32_472_144_000, 0);
        match mark {
            Mark::AtScheduler => (JobState::Scheduled, YEAR_2999),
            // the due time delays nothing
            Mark::HeldForOriginal => (JobState::Held, self.due_at),
            Mark::UnscheduledByUser => (JobState::Cancelled, self.due_at),
        }
    }

    pub(crate) fn has_mark(&self, mark: Mark) -> bool {
        let (state, not_before) = self.stored_form(mark);
        self.state == state && self.not_before == Some(not_before)
    }

    /// Does nothing if the job's state can't have `mark`.
    pub(crate) fn set_mark(&mut self, mark: Mark) {
        let (state, not_before) = self.stored_form(mark);
        if self.state == state {
            self.not_before = Some(not_before);
        }
    }

    /// Does nothing if the job's state can't have `mark`.
    pub(crate) fn clear_mark(&mut self, mark: Mark) {
        let (state, _) = self.stored_form(mark);
        if self.state == state {
            self.not_before = None;
        }
    }
}
