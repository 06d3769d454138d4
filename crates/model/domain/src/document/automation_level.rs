//! How much rules may do for one persona.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::automation::Level;
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AutomationLevel {
    /// Required.
    pub persona: Option<PersonaId>,
    pub level: Level,
}

impl AutomationLevel {
    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("automation_level", persona.uuid())
    }
}

impl Body for AutomationLevel {
    const RIGHT: Right = Right::Personas;

    fn checked(self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        Ok(self)
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.persona.map(Self::id_of)
    }
}
