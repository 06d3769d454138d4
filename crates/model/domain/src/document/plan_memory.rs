//! What "Plan my week" was told to forget. What it learned isn't stored: it is counted from the planned drafts (ADR 187).

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::planned_draft::{PictureKind, TopicKind};
use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PlanMemory {
    /// Required.
    pub persona: Option<PersonaId>,
    /// A lesson's key, or an empty one for all. Drafts that were planned until then don't count for it.
    pub forgotten: Vec<(String, Timestamp)>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "lesson", rename_all = "snake_case")]
pub enum Lesson {
    MoreOf { kind: TopicKind },
    LessOf { kind: TopicKind },
    Shorter { characters: u32 },
    Longer { characters: u32 },
    Emoji { wanted: bool },
    Hashtags { wanted: bool },
    AvoidWord { word: String },
    AvoidPicture { kind: PictureKind },
}

impl Lesson {
    /// What it is about. Opposites have the same key.
    pub fn key(&self) -> String {
        match self {
            Self::MoreOf { kind } | Self::LessOf { kind } => format!("topic:{}", kind.wire()),
            Self::Shorter { .. } | Self::Longer { .. } => "length".to_owned(),
            Self::Emoji { .. } => "emoji".to_owned(),
            Self::Hashtags { .. } => "hashtags".to_owned(),
            Self::AvoidWord { word } => format!("word:{word}"),
            Self::AvoidPicture { kind: PictureKind::Photo } => "picture:photo".to_owned(),
            Self::AvoidPicture { kind: PictureKind::Card } => "picture:card".to_owned(),
        }
    }
}

/// What the plan has learned about how a persona's posts should be written.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Preferences {
    /// The length to aim at, in characters.
    pub characters: Option<u32>,
    /// Whether to use emoji. `None` leaves it to the voice.
    pub emoji: Option<bool>,
    pub hashtags: Option<bool>,
    /// Lowercase words that the user keeps removing.
    pub avoid: Vec<String>,
}

impl PlanMemory {
    pub const KEY_MAX: usize = 100;
    /// Beyond this many, the oldest are dropped.
    const FORGOTTEN_MAX: usize = 200;

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("plan_memory", persona.uuid())
    }

    /// Whether a draft that was planned at this time counts for a lesson.
    pub fn counts(&self, key: &str, planned_at: Timestamp) -> bool {
        self.forgotten.iter().all(|(forgotten, at)| planned_at > *at || !(forgotten.is_empty() || forgotten == key))
    }
}

impl Body for PlanMemory {
    const RIGHT: Right = Right::Content;

    fn checked(mut self) -> Result<Self, FieldError> {
        if self.persona.is_none() {
            return Err(FieldError::new("persona", Problem::Empty));
        }
        self.forgotten.drain(..self.forgotten.len().saturating_sub(Self::FORGOTTEN_MAX));
        self.forgotten.iter().try_for_each(|(key, _)| field::text("lesson", key, Self::KEY_MAX).map(drop))?;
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
