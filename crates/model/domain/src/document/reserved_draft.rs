//! Notes that a person commented on a planned draft or restored it from the trash. Unlike keeping it, this waives no check.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::id::{DocumentId, PersonaId, PostId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ReservedDraft {
    pub persona: Option<PersonaId>,
    /// Required.
    pub post: Option<PostId>,
}

impl ReservedDraft {
    pub fn id_of(post: PostId) -> DocumentId {
        DocumentId::of("reserved_draft", post.uuid())
    }
}

impl Body for ReservedDraft {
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
