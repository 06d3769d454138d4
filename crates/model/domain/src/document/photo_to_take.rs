//! A photo that the plan asks the owner to take, and what became of it.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, MediaId, PersonaId, PostId};
use crate::scope::Scope;
use crate::team::Right;

/// Which photo to take.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Shot {
    /// What it shows, which becomes its alt text. Empty if only its post says so.
    pub what: String,
    /// May be empty.
    pub how: String,
}

impl Shot {
    /// Characters of `what`, and of `how`.
    pub const TEXT_MAX: usize = 160;

    pub(super) fn check(&self, name: &str) -> Result<(), FieldError> {
        [&self.what, &self.how].into_iter().try_for_each(|text| field::text(name, text, Self::TEXT_MAX).map(drop))
    }
}

/// A writer's shot for a later week is stored at once. Any other is stored only when it is taken or skipped.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PhotoToTake {
    /// Required.
    pub persona: Option<PersonaId>,
    /// `None` if the photo is for the library.
    pub post: Option<PostId>,
    pub shot: Shot,
    /// When it was taken or skipped.
    pub settled_at: Option<Timestamp>,
    /// Set once it is taken. This is no use of the file, so the user may delete it.
    pub photo: Option<MediaId>,
}

impl PhotoToTake {
    /// The same on every computer. `None` without a persona.
    pub fn id(&self) -> Option<DocumentId> {
        let owner = self.post.map(|post| post.uuid()).or(self.persona.map(|persona| persona.uuid()))?;
        Some(DocumentId::of(&format!("photo_to_take/{}", self.shot.what.trim().to_lowercase()), owner))
    }
}

impl Body for PhotoToTake {
    const RIGHT: Right = Right::Content;
    /// A few each week.
    const COUNT_MAX: usize = usize::MAX;

    fn checked(self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        self.shot.check("shot")?;
        Ok(self)
    }

    fn title(&self) -> String {
        self.shot.what.clone()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.id()
    }
}
