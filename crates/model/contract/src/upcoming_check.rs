//! The fact check of upcoming posts in steps, for callers that can't wait for all of it.

use serde::{Deserialize, Serialize};

use crate::facts::OutdatedPost;

/// Checks the next few hundred posts against the facts, soonest first, and returns what the running program has found so far.
/// Repeat it until `unchecked` is 0. `list_outdated_posts` checks every post in one call.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CheckUpcomingPosts {
    /// The most posts to list. All by default.
    pub limit: Option<u32>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpcomingCheck {
    /// Soonest first.
    pub outdated: Vec<OutdatedPost>,
    /// How many more were found than `limit` allows.
    pub unlisted: usize,
    /// How many posts are still to be checked.
    pub unchecked: usize,
}
