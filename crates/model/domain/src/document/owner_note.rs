//! What the owner told Sendoff, as it was typed. It is no fact, so nothing publishes it or answers from it.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::PersonaId;
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OwnerNote {
    /// Required.
    pub persona: Option<PersonaId>,
    pub text: String,
    /// The day from which words such as "on Thursday" are counted.
    pub written: Date,
    /// A writer has split it into items.
    pub is_read: bool,
    /// Once it is read: its words that are in no item, a line for each run of them.
    pub left_over: String,
}

impl OwnerNote {
    /// Characters.
    pub const TEXT_MAX: usize = 4_000;

    /// The words that no item has. Empty if there are none.
    pub fn open_words(&self) -> &str {
        if self.is_read { &self.left_over } else { &self.text }
    }
}

impl Body for OwnerNote {
    /// Its items become facts.
    const RIGHT: Right = Right::Personas;
    const COUNT_MAX: usize = 20_000;

    fn checked(self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        let text = field::required("text", &self.text, Self::TEXT_MAX)?;
        let left_over = field::text("left_over", &self.left_over, Self::TEXT_MAX)?;
        Ok(Self { text, left_over, ..self })
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
