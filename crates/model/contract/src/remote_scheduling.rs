//! Who sends a scheduled post, and handing posts to a scheduler that is always on.

use domain::id::{AccountId, JobId, PostId};
use serde::{Deserialize, Serialize};

/// Lets the network or the service send an account's scheduled posts. Turning it off takes them back.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetRemoteScheduling {
    pub account: AccountId,
    pub enabled: bool,
}

/// Who will send each unsent delivery of these posts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListSenders {
    /// At most 1,000.
    pub posts: Vec<PostId>,
}

impl ListSenders {
    pub const POSTS_MAX: usize = 1_000;
}

/// Deliveries that a scheduler has although it shouldn't, or hasn't confirmed long after their time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListRemoteWarnings {}

/// Hands posts over, takes them back and checks on them now. Returns the remaining warnings. A running Sendoff does this by itself.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SyncRemoteSchedule {}

/// Stops asking the scheduler about a delivery, which becomes unconfirmed. The scheduler may still publish it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AbandonRemoteCopy {
    pub job: JobId,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SentBy {
    ThisComputer,
    /// The colleague's computer that connected the account.
    OtherComputer,
    Publisher,
    Manual,
    /// The network's or the service's.
    Scheduler,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RemoteWarning {
    /// The scheduler will publish a version that was edited, held, moved or deleted since, or that lost its approval.
    Outdated,
    /// Taking it back isn't confirmed yet.
    Withdrawing,
    Overdue,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sender {
    pub post: PostId,
    pub title: String,
    pub job: JobId,
    pub account: AccountId,
    pub by: SentBy,
    /// Such as "Buffer" or "This computer".
    pub name: String,
    /// Who sends it, and why.
    pub sentence: String,
    pub warning: Option<RemoteWarning>,
}
