//! Deleting posts: taking them down from their networks, and the trash.

use domain::id::{AccountId, PostId};
use domain::network::Network;
use serde::{Deserialize, Serialize};

use crate::error::ApiError;
use crate::posts::PostLine;

/// A post that is on a network.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LivePost {
    pub account: AccountId,
    pub network: Network,
    pub handle: String,
    /// Empty if it is not known.
    pub url: String,
    /// It may be live: the network never confirmed it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unconfirmed: bool,
}

/// The post is in the trash. Deleting it here removes nothing from a network; `take_down_post` does.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostDeleted {
    pub undo: Option<u64>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub still_live: Vec<LivePost>,
}

/// Deletes a published post on its networks, with every part of its thread. This cannot be undone. The post stays in Sendoff, and
/// may be in the trash. A thread that is still going out is stopped first. Fails if it could be taken down nowhere.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TakeDownPost {
    pub post: PostId,
    /// Empty: every account that it is live on.
    #[serde(default)]
    pub accounts: Vec<AccountId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakenDown {
    /// Where it is gone, also if it was gone before.
    pub taken_down: Vec<AccountId>,
    /// Where it is still live. The command may be repeated for these.
    pub failed: Vec<NotTakenDown>,
    /// Those of `taken_down` where one more part was sent and can't be found. It may be live.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unconfirmed: Vec<AccountId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotTakenDown {
    pub account: AccountId,
    pub why: ApiError,
}

/// Deleted posts, the last deleted first.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListTrash {
    /// Words to find in titles and texts.
    pub text: String,
    /// From the last page's `next`.
    pub after: Option<String>,
    /// 1 to 200; 50 if left out.
    pub limit: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trash {
    pub posts: Vec<TrashedPost>,
    pub next: Option<String>,
    pub total: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrashedPost {
    /// Its `updated_at` is when it was deleted.
    pub line: PostLine,
    pub still_live: Vec<LivePost>,
}

/// Brings a post back from the trash. Nothing is sent: a post that was scheduled comes back as a draft.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RestorePost {
    pub post: PostId,
}
