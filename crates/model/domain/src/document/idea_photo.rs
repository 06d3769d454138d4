//! An idea's photo. It is a document of its own, so that older versions can still read and edit the idea.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError};
use crate::id::{DocumentId, IdeaId, MediaId};
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct IdeaPhoto {
    pub idea: Option<IdeaId>,
    /// An image in the library.
    pub media: Option<MediaId>,
}

impl IdeaPhoto {
    pub fn id(idea: IdeaId) -> DocumentId {
        DocumentId::of("idea_photo", idea.uuid())
    }
}

impl Body for IdeaPhoto {
    const RIGHT: Right = Right::Content;

    fn checked(self) -> Result<Self, FieldError> {
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id(self.idea.unwrap_or(IdeaId::new(Uuid::nil()))))
    }
}
