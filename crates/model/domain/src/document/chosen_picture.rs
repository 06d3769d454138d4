//! Notes that the user chose a planned draft's picture. No later plan replaces such a draft, but its words are still unreviewed.

use serde::{Deserialize, Serialize};

use super::planned_draft::Proposal;
use super::{Body, FieldError, Problem};
use crate::hash::ContentHash;
use crate::id::{DocumentId, PersonaId, PostId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChosenPicture {
    pub persona: Option<PersonaId>,
    /// Required.
    pub post: Option<PostId>,
    /// Of the proposed text that it was chosen for. `None` if the choice was undone.
    pub text: Option<ContentHash>,
}

impl ChosenPicture {
    pub fn id_of(post: PostId) -> DocumentId {
        DocumentId::of("chosen_picture", post.uuid())
    }

    pub fn text_of(proposal: &Proposal) -> ContentHash {
        ContentHash::of_request(proposal.text.as_bytes())
    }
}

impl Body for ChosenPicture {
    const RIGHT: Right = Right::Content;
    /// One for each planned post.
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
        self.post.map(Self::id_of)
    }
}
