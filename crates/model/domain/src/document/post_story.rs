//! Ties a Story to the post that it was made from, and remembers how far it has followed that post.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::hash::ContentHash;
use crate::id::{DocumentId, PersonaId, PostId};
use crate::scope::Scope;
use crate::team::Right;

/// A Story follows only what changes in its post, so a person's own changes to it stay until then.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PostStory {
    pub persona: Option<PersonaId>,
    /// Required.
    pub post: Option<PostId>,
    /// [`PostId::story`] of `post`, for queries.
    pub story: Option<PostId>,
    /// Of the post's whole draft. While it stays, so do the next two.
    pub seen: Option<ContentHash>,
    /// Of what the Story's picture was drawn from.
    pub picture: Option<ContentHash>,
    /// Of the post's persona, accounts, labels and days.
    pub reach: Option<ContentHash>,
    /// The post's time, be it only a planned one.
    pub at: Option<Timestamp>,
    pub state: Followed,
}

/// What its post was when the Story last followed it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Followed {
    /// Not signed off as it is, on hold, missed, or stopped by a client or an approver.
    #[default]
    Draft,
    Signed,
    /// It went to the trash or lost its last account with Stories, and took the Story along.
    Discarded,
}

impl PostStory {
    pub fn id_of(story: PostId) -> DocumentId {
        DocumentId::of("post_story", story.uuid())
    }
}

impl Body for PostStory {
    const RIGHT: Right = Right::Content;
    /// One for each Story.
    const COUNT_MAX: usize = usize::MAX;

    fn checked(self) -> Result<Self, FieldError> {
        self.post.ok_or_else(|| FieldError::new("post", Problem::Empty))?;
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.post.map(|post| Self::id_of(post.story()))
    }
}
