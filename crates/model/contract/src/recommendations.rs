//! Recommendations: a few things worth doing today, computed without a model.

use domain::id::{AccountId, IdeaId, PersonaId, PostId};
use serde::{Deserialize, Serialize};

use crate::queues::FreeSlot;

/// At most five, the most pressing first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListRecommendations {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recommendations {
    pub recommendations: Vec<Recommendation>,
    /// They are computed from sample data.
    pub sample: bool,
}

/// Its texts are in the user's language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recommendation {
    pub key: String,
    pub title: String,
    /// The evidence.
    pub reason: String,
    /// What `follow_recommendation` does, as a button's label.
    pub action: String,
    #[serde(flatten)]
    pub subject: Subject,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Subject {
    RisingTopic {
        trend: String,
        curve: Vec<Option<u64>>,
    },
    EmptySlot {
        slot: FreeSlot,
    },
    SilentAccount {
        account: AccountId,
    },
    UnusedIdea {
        idea: IdeaId,
    },
    /// An old post that did well. `post` is `None` if it wasn't made in Sendoff.
    PostAgain {
        account: AccountId,
        persona: Option<PersonaId>,
        post: Option<PostId>,
        text: String,
    },
    /// A recent post that did well.
    MoreLikeThis {
        account: AccountId,
        persona: Option<PersonaId>,
        post: Option<PostId>,
        text: String,
    },
    /// Most of a persona's slots in the next seven days are free.
    PlanWeek {
        persona: PersonaId,
    },
}

/// Writes the draft that a recommendation suggests: with the model if there is one, or else from its source's words.
/// For `plan_week` it plans the week and returns the first draft. Nothing is scheduled.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FollowRecommendation {
    pub key: String,
}

impl FollowRecommendation {
    /// The number with which `cancel_model_job` cancels it.
    pub fn job(&self) -> u32 {
        self.key.bytes().fold(1, |hash: u32, byte| hash.wrapping_mul(31).wrapping_add(byte.into()))
    }
}

/// Hides a recommendation on this computer: an empty slot, a week to plan or a topic for a week, anything else for good.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DismissRecommendation {
    pub key: String,
    /// Takes the dismissal back.
    #[serde(default)]
    pub restore: bool,
}
