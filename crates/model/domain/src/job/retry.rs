//! When a delivery of which nothing was sent is tried again.

use std::mem::discriminant;

use jiff::Timestamp;

use super::{Job, JobState, Reason, WAIT_FOR_ACCOUNT_S, back_off_s, plus};

/// Only an attempt shows that a cause has gone, and the post should be out within a minute of that.
const RETRY_MAX_S: i64 = 30;

impl Job {
    /// Seconds to wait if it fails for `reason` now: 2, 4, 8, 16, then 30. Another kind of reason starts again at 2.
    pub fn retry_after_s(&self, reason: &Reason) -> i64 {
        back_off_s(self.failures_with(reason)).min(RETRY_MAX_S)
    }

    fn failures_with(&self, reason: &Reason) -> u32 {
        let is_same = self.reason.as_ref().map(discriminant) == Some(discriminant(reason));
        if is_same { self.failures.saturating_add(1) } else { 1 }
    }

    /// Sets the back-off after a release or a report. This is apart from those steps because logs of 0.4 replay without it.
    pub(crate) fn backing_off(mut self, before: &Self, now: Timestamp) -> Self {
        let (JobState::Scheduled, Some(reason)) = (self.state, &self.reason) else { return self };
        let least_s = match (before.state, reason) {
            (JobState::Sending, Reason::NeverSent { .. }) => 0,
            (JobState::Sending, Reason::ReconnectNeeded) => WAIT_FOR_ACCOUNT_S,
            // the publisher or the network has named the time
            _ => return Self { failures: before.failures_with(reason), ..self },
        };
        // whatever kept it from getting a ticket has gone, so no more failures count than it had tickets
        self.failures = before.failures_with(reason).min(self.attempt);
        self.not_before = Some(plus(now, back_off_s(self.failures).clamp(least_s, RETRY_MAX_S)));
        self
    }
}
