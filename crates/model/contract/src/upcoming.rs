//! Posts that are still to go out, and what keeps them from it.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::posts::PostLine;

/// Why a scheduled post can't go out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BlockedBy {
    /// It was edited, and the changes are not confirmed (`sign_off`).
    Edit,
    /// Two edits were merged, and nobody has checked the result.
    Merge,
    Approval,
    /// One of its accounts is signed out or was removed.
    Account,
    Vault,
    Pause,
    /// One of its accounts needs a plug-in that is missing, disabled or not allowed.
    Plugin,
}

/// A scheduled post that won't go out unless somebody acts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Blocked {
    pub line: PostLine,
    pub by: BlockedBy,
    /// What is wrong and what to do.
    pub sentence: String,
}

/// Counts the scheduled posts that depend on this computer, in all workspaces but the sample.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetUpcoming {}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Upcoming {
    pub posts: u64,
    /// When the first of them is due.
    pub next: Option<Timestamp>,
    /// This computer still has to take a post back from a remote scheduler.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub withdrawing: bool,
}
