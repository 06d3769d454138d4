//! The guests of an organisation whose decisions count as those of a persona's client.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::id::{DocumentId, PersonId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ClientGuests {
    pub persona: Option<PersonaId>,
    pub guests: Vec<PersonId>,
}

impl ClientGuests {
    pub const GUESTS_MAX: usize = 20;

    pub const fn new(persona: PersonaId, guests: Vec<PersonId>) -> Self {
        Self { persona: Some(persona), guests }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("client_guests", persona.uuid())
    }
}

impl Body for ClientGuests {
    const RIGHT: Right = Right::Personas;

    fn checked(mut self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        self.guests.sort_unstable();
        self.guests.dedup();
        if self.guests.len() > Self::GUESTS_MAX {
            return Err(FieldError::new("guests", Problem::TooMany { limit: Self::GUESTS_MAX }));
        }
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
