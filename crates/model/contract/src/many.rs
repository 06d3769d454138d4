//! One thing done to many posts at once.

use domain::id::PostId;
use domain::mutation::PostsChange;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::error::ApiError;

/// Applies one change to many posts, with one undo. It skips posts that don't allow it, and fails only if none does.
/// The limit is 1,000 posts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChangePosts {
    pub posts: Vec<PostId>,
    pub change: PostsChange,
}

/// What `change_posts` would answer. Nothing is changed, and it isn't an error if no post would be.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviewPostsChange {
    pub posts: Vec<PostId>,
    pub change: PostsChange,
}

/// Finds the posts whose words name a day that would be wrong after this move, such as "tomorrow". The window asks before it
/// moves them. `change` is `shift`, `move_to` or `move_each`, and a planned draft counts from its planned time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckMove {
    pub posts: Vec<PostId>,
    pub change: PostsChange,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamesDay {
    pub post: PostId,
    pub title: String,
    /// Its words about days, as they are written.
    pub words: Vec<String>,
    /// The day that it would move to.
    pub to: Date,
}

/// The scheduled posts that can't go out because they aren't true at their time or, if that has passed, now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListPostsOutsideDays {}

/// Copies posts, at most 1,000, with one undo. The result's `changed` lists the copies.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DuplicatePosts {
    pub posts: Vec<PostId>,
    /// Schedules each copy this many days after its original, and skips posts that aren't signed off. Without it they are drafts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub days: Option<i32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostsChanged {
    pub changed: Vec<PostId>,
    /// What could not be changed and stays as it is; of many the first [`PostsChanged::LEFT_MAX`].
    pub left: Vec<Left>,
    /// So many of the changed ones have a time and do not go out: what they say now has to be signed off first.
    pub unsigned: u32,
    /// So many of the moved ones wait from now on for those who have to agree.
    #[serde(default)]
    pub waits: u32,
    pub undo: Option<u64>,
}

impl PostsChanged {
    pub const LEFT_MAX: usize = 20;
}

/// A post that stays as it is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Left {
    pub post: PostId,
    /// Empty if it has neither a name nor words, or is gone.
    pub title: String,
    pub why: ApiError,
}
