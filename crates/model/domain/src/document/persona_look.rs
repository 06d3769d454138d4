//! The look of a persona's cards. It is apart from the brand, so that version 0.5.0 keeps it when it saves a brand.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::id::{DocumentId, PersonaId};
use crate::looks::Look;
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PersonaLook {
    /// Required.
    pub persona: Option<PersonaId>,
    /// `None` until a person or a writer chooses one.
    pub look: Option<Look>,
    /// What Sendoff guessed from a website or a text. It applies until one is chosen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guessed: Option<Look>,
}

impl PersonaLook {
    pub fn blank(persona: PersonaId) -> Self {
        Self { persona: Some(persona), ..Self::default() }
    }

    pub fn current(&self) -> Look {
        self.look.or(self.guessed).unwrap_or_default()
    }

    pub const fn is_guessed(&self) -> bool {
        self.look.is_none() && self.guessed.is_some()
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("persona_look", persona.uuid())
    }
}

impl Body for PersonaLook {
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
