//! How often a persona posts, and in which languages its plans are written.

use domain::id::{PersonaId, PostId};
use domain::language::LanguageCode;
use serde::{Deserialize, Serialize};

/// How many posts a week a persona's plans have, and their languages.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct GetPlanSettings {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanSettings {
    /// The times in a week of the queues that take its posts.
    pub posts_per_week: usize,
    /// The lowest number that can be set. Shared queues keep their times, and each of its own keeps one.
    pub fewest_posts: usize,
    /// One or two. Until somebody chooses, it is that of the audience or the facts.
    pub languages: Vec<LanguageCode>,
}

/// Sets a persona's posts a week or its languages. What is left out stays.
///
/// The number adds times to its own queues or removes some, and removes the untouched planned drafts beyond it. Scheduled posts stay.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SetPlanSettings {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
    /// From 1 to 14.
    pub posts_per_week: Option<u8>,
    /// One or two ISO 639-1 codes. With two, each caption has both, in this order.
    pub languages: Vec<LanguageCode>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanSettingsChanged {
    /// The drafts that were moved to the trash.
    pub removed: Vec<PostId>,
    /// To take it all back, pass each to `undo`, in this order.
    pub undo: Vec<u64>,
}
