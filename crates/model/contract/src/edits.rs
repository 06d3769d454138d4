//! Editing a post after it was published.

use domain::edit::Obstacle;
use domain::hash::ContentHash;
use domain::id::{AccountId, JobId, PostId};
use domain::metrics::Figures;
use domain::network::Network;
use domain::post::PostStatus;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// Signs off a new text and queues it. Files, polls and other fields stay. Repeating the command gives the same edit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EditPublishedPost {
    pub post: PostId,
    pub text: String,
    /// By default, every account on which the post can be edited. They must have the same text now.
    #[serde(default)]
    pub accounts: Vec<AccountId>,
    /// The position in a thread, from 0. The first comment comes last.
    #[serde(default)]
    pub part: u16,
    /// [`PostEdits::revision`]. Without it, the command is refused while another member's edit is waiting.
    #[serde(default)]
    pub revision: Option<ContentHash>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostEdited {
    /// The approval commands take this as their `post`.
    pub edit: PostId,
    /// Of its least advanced delivery.
    pub state: EditState,
    pub deliveries: Vec<EditDelivery>,
    /// Accounts that keep the old text. `republish_post` can replace the post there.
    pub not_edited: Vec<NotEdited>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotEdited {
    pub account: AccountId,
    pub why: Obstacle,
    pub message: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EditState {
    Unconfirmed,
    Failed,
    /// An approver rejected it or asked for changes.
    Rejected,
    AwaitingApproval,
    Queued,
    Applying,
    Applied,
    /// By a user, or by a later edit.
    Cancelled,
}

impl EditState {
    pub const fn is_finished(self) -> bool {
        matches!(self, Self::Applied | Self::Cancelled)
    }
}

/// Where a post can be edited, and its edits so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPostEdits {
    pub post: PostId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostEdits {
    pub revision: ContentHash,
    pub accounts: Vec<LiveAccount>,
    /// Newest first.
    pub edits: Vec<EditView>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LiveAccount {
    pub account: AccountId,
    pub network: Network,
    pub handle: String,
    pub url: String,
    pub parts: Vec<LivePart>,
    /// The latest figures, which republishing would lose.
    pub figures: Option<Figures>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LivePart {
    pub text: String,
    pub is_comment: bool,
    pub obstacle: Option<Obstacle>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditView {
    pub id: PostId,
    pub version: u32,
    pub author_name: String,
    pub written_at: Timestamp,
    pub part: u16,
    pub text: String,
    /// Of its least advanced delivery.
    pub state: EditState,
    pub deliveries: Vec<EditDelivery>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EditDelivery {
    pub account: AccountId,
    /// `decide_job` retries it or marks it as applied.
    pub job: JobId,
    pub before: String,
    pub state: EditState,
    /// Why it isn't applied, in the user's language.
    pub reason: Option<String>,
}

/// Withdraws an edit from the accounts on which it isn't applied yet.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CancelPostEdit {
    pub edit: PostId,
}

/// Takes a post down from one account and publishes a copy with a new text. Its reactions, replies and link are lost.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RepublishPost {
    pub post: PostId,
    pub text: String,
    /// Needed if the post was published to several.
    #[serde(default)]
    pub account: Option<AccountId>,
    #[serde(default)]
    pub part: u16,
    /// The user has deleted the post in the network's own app.
    #[serde(default)]
    pub already_deleted: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Republished {
    /// The new post.
    pub post: PostId,
    pub status: PostStatus,
}
