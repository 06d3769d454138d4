//! Alerts about a sudden burst of replies to a post.

use domain::id::PostId;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The bursts of the last 24 hours that nobody has dismissed on this computer, largest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListReplyBursts {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplyBurst {
    /// Names it for `dismiss_reply_burst`.
    pub key: String,
    /// `None` if the post wasn't published with Sendoff.
    pub post: Option<PostId>,
    pub title: String,
    pub account: String,
    /// The last reply of its busiest hour.
    pub at: Timestamp,
    /// In that hour.
    pub replies: u32,
    pub complaints: u32,
    /// The scheduled posts of the account and its personas. Pass them to `change_posts` to hold the queue.
    pub queue: Vec<PostId>,
}

/// Hides an alert, unless the burst doubles.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DismissReplyBurst {
    pub key: String,
}
