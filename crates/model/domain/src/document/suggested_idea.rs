//! Marks an idea whose title a writer or a customer worded. Such a title is no fact, so no post may rest on it.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::id::{DocumentId, IdeaId, PersonaId};
use crate::scope::Scope;
use crate::team::Right;

/// It is written before its idea and outlasts it, so that a dropped idea isn't added again.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SuggestedIdea {
    /// Required, like `idea`.
    pub persona: Option<PersonaId>,
    pub idea: Option<IdeaId>,
    /// `None` once the suggestion was undone.
    pub kind: Option<IdeaKind>,
    /// The photo that would show it. May be empty.
    pub shot: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum IdeaKind {
    /// What the trade knows and a customer doesn't.
    KnowHow,
    /// What a customer wonders before buying.
    Doubt,
    /// Something worth noticing in a photo.
    Look,
    Season,
    /// An offer or the way to book, from a new angle.
    Again,
    /// A question that only the owner can answer.
    Ask,
    /// A question from the inbox.
    Customer,
}

impl IdeaKind {
    /// Those that a writer may give.
    pub const OF_WRITERS: [Self; 6] = [Self::KnowHow, Self::Doubt, Self::Look, Self::Season, Self::Again, Self::Ask];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::KnowHow => "know_how",
            Self::Doubt => "doubt",
            Self::Look => "look",
            Self::Season => "season",
            Self::Again => "again",
            Self::Ask => "ask",
            Self::Customer => "customer",
        }
    }
}

impl SuggestedIdea {
    pub const SHOT_MAX: usize = 200;

    pub fn id(idea: IdeaId) -> DocumentId {
        DocumentId::of("suggested_idea", idea.uuid())
    }

    /// The id that every computer gives an idea with this title, whatever its case and punctuation.
    pub fn idea_id(persona: PersonaId, title: &str) -> IdeaId {
        let letters: String = title.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect();
        IdeaId::new(DocumentId::of(&format!("idea/{letters}"), persona.uuid()).uuid())
    }
}

impl Body for SuggestedIdea {
    const RIGHT: Right = Right::Content;
    const COUNT_MAX: usize = usize::MAX;

    fn checked(self) -> Result<Self, FieldError> {
        for (name, is_set) in [("persona", self.persona.is_some()), ("idea", self.idea.is_some())] {
            if !is_set {
                return Err(FieldError::new(name, Problem::Empty));
            }
        }
        Ok(Self { shot: field::text("shot", &self.shot, Self::SHOT_MAX)?, ..self })
    }

    fn title(&self) -> String {
        String::new()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }

    fn derived_id(&self) -> Option<DocumentId> {
        self.idea.map(Self::id)
    }
}
