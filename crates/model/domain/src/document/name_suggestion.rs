//! The business's name as a week's writer read it, where that differs from the persona's.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, PersonaId};
use crate::people::Persona;
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NameSuggestion {
    /// Required.
    pub persona: Option<PersonaId>,
    pub name: String,
    /// The persona's name when it was suggested. Renaming the persona answers the suggestion.
    pub instead_of: String,
    /// The names that the user didn't want, oldest first.
    pub dismissed: Vec<String>,
    /// The name that Sendoff guessed from a website or a text, if the user accepted it unchanged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub guessed: Option<String>,
}

impl NameSuggestion {
    /// Beyond this many, the oldest are dropped.
    const DISMISSED_MAX: usize = 50;

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("name_suggestion", persona.uuid())
    }

    /// Whether the persona's `current` name is only Sendoff's guess, which nobody typed or corrected.
    pub fn is_guessed(&self, current: &str) -> bool {
        self.guessed.as_deref() == Some(current)
    }

    /// The guess that a writer's name replaced, until the user has answered that.
    pub fn replaced(&self, current: &str) -> Option<&str> {
        let is_open = self.name == current && self.is_guessed(&self.instead_of) && self.dismissed.is_empty();
        is_open.then_some(self.instead_of.as_str())
    }

    /// The name that waits for an answer, if the persona is now called `current`.
    pub fn unanswered(&self, current: &str) -> Option<&str> {
        let is_open = !self.name.is_empty() && self.instead_of == current && !self.dismissed.contains(&self.name);
        is_open.then_some(self.name.as_str())
    }
}

impl Body for NameSuggestion {
    const RIGHT: Right = Right::Content;

    fn checked(mut self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        self.dismissed.drain(..self.dismissed.len().saturating_sub(Self::DISMISSED_MAX));
        field::text("name", &self.name, Persona::NAME_MAX)?;
        field::text("instead_of", &self.instead_of, Persona::NAME_MAX)?;
        field::text("guessed", self.guessed.as_deref().unwrap_or_default(), Persona::NAME_MAX)?;
        for name in &self.dismissed {
            field::text("dismissed", name, Persona::NAME_MAX)?;
        }
        Ok(self)
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.persona.map(Self::id_of)
    }
}
