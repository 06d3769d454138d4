//! A post's Story: an upright picture or video without a caption, for Instagram and Facebook.

use domain::id::{AccountId, PostId};
use domain::mutation::When;
use domain::post::{Image, PostStatus};
use serde::{Deserialize, Serialize};

/// Adds a Story to a post, for all of its accounts that take Stories, with one undo. A post never gets a second one.
///
/// The Story is a post of its own, later on the same day. It is scheduled, corrected, moved, held and discarded with its post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AddStory {
    pub post: PostId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoryAdded {
    pub story: PostId,
    /// `None` if the post had its Story already.
    pub undo: Option<u64>,
}

/// A post's Story, and the accounts that `add_story` would make one for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetStory {
    pub post: PostId,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct StoryOfPost {
    /// Empty if none takes Stories, or the post is one.
    pub accounts: Vec<AccountId>,
    pub story: Option<StoryView>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoryView {
    pub post: PostId,
    pub status: PostStatus,
    /// Scheduled or planned. `None` until its post has a time.
    pub when: Option<When>,
    pub image: Option<Image>,
}
