//! What "Plan my week" can't count from its drafts: the preferences that a writer read from edits, and why drafts were discarded.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, PersonaId, PostId};
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PlanFeedback {
    /// Required.
    pub persona: Option<PersonaId>,
    /// Oldest first. One applies only while the owner's edits support it.
    pub preferences: Vec<Preference>,
    /// Oldest first. One applies only while its draft is in the trash.
    pub reasons: Vec<(PostId, DiscardReason)>,
}

/// A habit of the owner's, in a writer's words. It is never a fact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Preference {
    pub rule: String,
    /// The two edits that show it, by their numbers in the brief.
    pub edits: [u32; 2],
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DiscardReason {
    WrongTopic,
    NotOurVoice,
    Untrue,
    BadPicture,
}

impl Preference {
    /// Characters of `rule`.
    pub const RULE_MAX: usize = 160;
}

impl DiscardReason {
    pub const ALL: [Self; 4] = [Self::WrongTopic, Self::NotOurVoice, Self::Untrue, Self::BadPicture];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::WrongTopic => "wrong_topic",
            Self::NotOurVoice => "not_our_voice",
            Self::Untrue => "untrue",
            Self::BadPicture => "bad_picture",
        }
    }
}

impl PlanFeedback {
    /// Beyond this many, the oldest are dropped.
    const PREFERENCES_MAX: usize = 8;
    /// As for the preferences.
    const REASONS_MAX: usize = 200;

    pub fn id_of(persona: PersonaId) -> DocumentId {
        DocumentId::of("plan_feedback", persona.uuid())
    }

    /// The latest, if two people gave one.
    pub fn reason_for(&self, post: PostId) -> Option<DiscardReason> {
        self.reasons.iter().rfind(|(explained, _)| *explained == post).map(|(_, reason)| *reason)
    }
}

impl Body for PlanFeedback {
    const RIGHT: Right = Right::Content;

    fn checked(mut self) -> Result<Self, FieldError> {
        self.persona.ok_or_else(|| FieldError::new("persona", Problem::Empty))?;
        self.preferences.drain(..self.preferences.len().saturating_sub(Self::PREFERENCES_MAX));
        self.reasons.drain(..self.reasons.len().saturating_sub(Self::REASONS_MAX));
        for preference in &self.preferences {
            field::text("preferences", &preference.rule, Preference::RULE_MAX)?;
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
