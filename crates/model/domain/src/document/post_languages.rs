//! The languages that a persona's planned posts are written in.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem};
use crate::id::{DocumentId, PersonaId};
use crate::language::LanguageCode;
use crate::scope::Scope;
use crate::team::Right;

/// It has two fields, because merging two lists could give three languages.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PostLanguages {
    /// Required.
    pub persona: Option<PersonaId>,
    /// Without it, posts are in the language of the audience or of the facts.
    pub first: Option<LanguageCode>,
    /// Each caption says the same again in this one.
    pub second: Option<LanguageCode>,
}

impl PostLanguages {
    pub const MAX: usize = 2;

    /// The first two of `languages`.
    pub fn new(persona: PersonaId, languages: &[LanguageCode]) -> Self {
        Self { persona: Some(persona), first: languages.first().copied(), second: languages.get(1).copied() }
    }

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("post_languages", persona.uuid())
    }

    pub fn all(&self) -> Vec<LanguageCode> {
        self.first.into_iter().chain(self.second).collect()
    }
}

impl Body for PostLanguages {
    const RIGHT: Right = Right::Content;

    fn checked(self) -> Result<Self, FieldError> {
        let persona = self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        let mut languages = self.all();
        languages.dedup();
        Ok(Self::new(persona, &languages))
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
