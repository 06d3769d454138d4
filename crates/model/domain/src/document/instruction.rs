//! A wish of the owner's for the writer, such as "no emoji". It is no fact, and is never published.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::owner_note::OwnerNote;
use super::{Body, FieldError, Problem, field};
use crate::days::Days;
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Instruction {
    /// Required.
    pub persona: Option<PersonaId>,
    /// The owner's words.
    pub text: String,
    /// The day from which words such as "this week" are counted.
    pub written: Date,
    /// Without a last day, it holds until it is deleted.
    pub days: Days,
    /// The note that it was read from.
    pub note: Option<DocumentId>,
    /// A person has corrected it.
    pub is_corrected: bool,
}

impl Body for Instruction {
    const RIGHT: Right = Right::Personas;
    const COUNT_MAX: usize = 20_000;

    fn checked(self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        if self.days.is_empty() {
            return Err(FieldError::new("days", Problem::Invalid));
        }
        Ok(Self { text: field::required("text", &self.text, OwnerNote::TEXT_MAX)?, ..self })
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
