//! Automations: rules that act on events, within a persona's level and the workspace's caps (ADR 89 and 90).
//!
//! A rule is a document ([`crate::document::automation`]). Everything that a rule does goes through [`Automate`], so the server
//! checks it and several devices do it once.

mod change;
mod parts;
mod records;
mod why;

use serde::{Deserialize, Serialize};

pub use change::{Automate, Effect, Operation};
pub use parts::{Caps, Condition, Step, Timing, Trigger};
pub use records::{
    AccountUse, Baseline, Item, Lease, Managed, Outcome, Recycled, ReplyTo, Run, SeenKey, Standing, State,
};
pub use why::Why;

pub use crate::job::DAY_S;

/// A rule schedules a post at least this far ahead, so that it can be stopped.
pub const NOTICE_S: i64 = 60 * 60;
/// The least distance between two posts that rules schedule for one account.
pub const GAP_S: i64 = 15 * 60;

/// The most that rules may do for a persona.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    Off,
    /// Ideas and notifications.
    #[default]
    Suggest,
    /// Drafts without a time.
    Draft,
    /// Posts with a time, which wait for a sign-off.
    Prepare,
    /// Posts from the user's own material are scheduled under a standing sign-off.
    Autopilot,
}

impl Level {
    pub const ALL: [Self; 5] = [Self::Off, Self::Suggest, Self::Draft, Self::Prepare, Self::Autopilot];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::Suggest => "suggest",
            Self::Draft => "draft",
            Self::Prepare => "prepare",
            Self::Autopilot => "autopilot",
        }
    }
}
