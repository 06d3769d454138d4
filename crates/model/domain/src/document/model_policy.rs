//! Which AI models may see the texts of a persona or of a whole workspace.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Body, FieldError};
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ModelPolicy {
    /// `None`: the whole workspace.
    pub persona: Option<PersonaId>,
    /// Only models that run on the member's own computer.
    pub local_only: bool,
}

impl ModelPolicy {
    pub fn id_of(persona: Option<PersonaId>) -> DocumentId {
        DocumentId::of("model_policy", persona.map_or(Uuid::nil(), |persona| persona.uuid()))
    }
}

impl Body for ModelPolicy {
    const RIGHT: Right = Right::Personas;

    fn checked(self) -> Result<Self, FieldError> {
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        self.persona.map_or(Scope::Organisation, |persona| Scope::of(Some(persona)))
    }

    fn derived_id(&self) -> Option<DocumentId> {
        Some(Self::id_of(self.persona))
    }
}
