//! Deliveries that are past their time and not out, and why.

use std::collections::BTreeMap;

use domain::job::Job;
use serde::{Deserialize, Serialize};

use crate::posts::PostLine;

/// Why a delivery isn't out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cause {
    Paused,
    Clock,
    /// The workspace was restored, and the user hasn't confirmed that the original has stopped.
    Restored,
    VaultLocked,
    /// No process publishes. For a missed delivery: Sendoff was closed or paused, or the computer was asleep.
    NotRunning,
    /// The publisher keeps crashing, or can't use its database.
    Failing,
    /// The last attempt didn't get through to the network.
    Offline,
    TeamServerAbsent,
    TeamServerSlow,
    /// The team server answers, but this computer can't sync: it is signed out, for example.
    TeamSync,
    /// The account is suspended or deactivated on its network.
    AccountRefused,
    AccountDisconnected,
    Plugin,
    AwaitingApproval,
    /// Its current content isn't signed off.
    Edited,
    Held,
    /// It isn't true on the day on which it would go out.
    OutsideDays,
    RateLimited,
    MediaMissing,
    Rejected,
    Unconfirmed,
    Manual,
    /// A repost waits for its original.
    OriginalNotOut,
    AtScheduler,
    OtherComputer,
    /// It waits behind other deliveries of its account.
    Queued,
    Sending,
}

impl Cause {
    /// No obstacle is known: the delivery is only taking its time.
    pub const fn is_under_way(self) -> bool {
        matches!(self, Self::AtScheduler | Self::OtherComputer | Self::Queued | Self::Sending)
    }
}

/// Lists the deliveries that are past their time and not out, each with its cause.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListOverdue {}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overdue {
    /// Why this computer can publish nothing for the workspace, whether or not something is due.
    pub stopped: Option<Cause>,
    /// First those that can still go out by themselves, oldest first. Then the others by state, newest first.
    pub deliveries: Vec<OverdueDelivery>,
    /// Some were left out.
    pub more: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OverdueDelivery {
    pub line: PostLine,
    pub job: Job,
    pub cause: Cause,
    /// The cause in the user's language.
    pub sentence: String,
}

/// The field `overdue` in the JSON of `get_program`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OverdueSummary {
    pub stopped: Option<Cause>,
    /// How many deliveries have each cause.
    pub causes: BTreeMap<Cause, u32>,
    /// Some weren't counted.
    pub more: bool,
}

impl Overdue {
    pub fn summary(&self) -> OverdueSummary {
        let mut causes = BTreeMap::new();
        for one in &self.deliveries {
            *causes.entry(one.cause).or_default() += 1;
        }
        OverdueSummary { stopped: self.stopped, causes, more: self.more }
    }
}
