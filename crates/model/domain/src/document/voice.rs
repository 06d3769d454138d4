//! The structured part of a persona's voice. Its free-text notes are [`PersonaText::voice`](crate::people::PersonaText::voice).

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Voice {
    /// Required.
    pub persona: Option<PersonaId>,
    pub dos: Vec<String>,
    pub donts: Vec<String>,
    /// Posts that sound like the persona.
    pub examples: Vec<String>,
    /// Words and phrases that Compose warns about.
    pub banned: Vec<String>,
}

impl Voice {
    pub const RULES_MAX: usize = 50;
    /// Characters of one do or don't.
    pub const RULE_MAX: usize = 300;
    pub const EXAMPLES_MAX: usize = 20;
    pub const EXAMPLE_MAX: usize = 3_000;
    pub const BANNED_MAX: usize = 200;
    pub const PHRASE_MAX: usize = 100;

    /// A persona's voice before anyone has written it.
    pub fn blank(persona: PersonaId) -> Self {
        Self { persona: Some(persona), ..Self::default() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("voice", persona.uuid())
    }
}

impl Body for Voice {
    const RIGHT: Right = Right::Personas;

    fn checked(self) -> Result<Self, FieldError> {
        Ok(Self {
            persona: Some(self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?),
            dos: field::list("dos", &self.dos, Self::RULES_MAX, Self::RULE_MAX)?,
            donts: field::list("donts", &self.donts, Self::RULES_MAX, Self::RULE_MAX)?,
            examples: field::list("examples", &self.examples, Self::EXAMPLES_MAX, Self::EXAMPLE_MAX)?,
            banned: field::list("banned", &self.banned, Self::BANNED_MAX, Self::PHRASE_MAX)?,
        })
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
