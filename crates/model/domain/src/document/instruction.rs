//! A wish of the owner's for the writer, such as "no emoji". It is no fact, and is never published.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::owner_note::OwnerNote;
use super::post_languages::PostLanguages;
use super::{Body, FieldError, Problem, field};
use crate::days::Days;
use crate::id::{DocumentId, PersonaId};
use crate::language::LanguageCode;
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
    /// What a writer read in its words. If it [is lasting](Self::is_lasting), the settings were changed when it was stored.
    /// Otherwise this outranks them on its days.
    #[serde(skip_serializing_if = "Settings::is_empty")]
    pub sets: Settings,
}

/// The settings of a persona's plans that an instruction names.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Settings {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub posts_per_week: Option<u8>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub languages: Vec<LanguageCode>,
}

impl Settings {
    pub const POSTS_MAX: u8 = 14;

    pub const fn is_empty(&self) -> bool {
        self.posts_per_week.is_none() && self.languages.is_empty()
    }

    /// # Errors
    /// The number is out of range, or there are too many languages.
    pub fn checked(mut self) -> Result<Self, FieldError> {
        if self.posts_per_week.is_some_and(|count| !(1..=Self::POSTS_MAX).contains(&count)) {
            return Err(FieldError::new("posts_per_week", Problem::Invalid));
        }
        self.languages.dedup();
        if self.languages.len() > PostLanguages::MAX {
            return Err(FieldError::new("languages", Problem::TooMany { limit: PostLanguages::MAX }));
        }
        Ok(self)
    }
}

impl Instruction {
    /// It has no last day, and starts within the week that was being planned.
    pub fn is_lasting(&self) -> bool {
        self.days.until.is_none() && self.days.from.is_none_or(|from| from <= self.written.saturating_add(7.days()))
    }
}

impl Body for Instruction {
    const RIGHT: Right = Right::Personas;
    const COUNT_MAX: usize = 20_000;

    fn checked(self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        if self.days.is_empty() {
            return Err(FieldError::new("days", Problem::Invalid));
        }
        let text = field::required("text", &self.text, OwnerNote::TEXT_MAX)?;
        Ok(Self { text, sets: self.sets.checked()?, ..self })
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
