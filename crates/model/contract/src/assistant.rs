//! Suggestions from an AI model, and voice hints that need none. Choosing a model is in [`crate::models`].

pub use domain::assist::{Check, Habit, Hint, Problem, Source, Task, Warning, WarningKind};
use domain::document::fact::Passage;
use domain::id::{AccountId, DocumentId, IdeaId, MediaId, PersonaId, PostId};
use domain::language::LanguageCode;
use domain::link_tags::LinkTags;
use domain::mutation::When;
use domain::network::Network;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::ApiError;
use crate::posts::Written;

/// Asks the chosen model, checks each answer and retries at most twice. It changes no post.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SuggestText {
    pub task: Task,
    /// The post to work on, the notes to draft from, or the facts to summarise. At most 8,000 characters.
    pub text: String,
    /// The brief, the tone or any other wish. At most 2,000 characters.
    pub instruction: String,
    /// What to draft from. If it has only a link, that page is read.
    pub source: Option<Source>,
    /// Whose voice and posts go into the prompt.
    pub persona: Option<PersonaId>,
    pub audience: Option<DocumentId>,
    /// Its brief goes into the prompt of a draft. By default it is the campaign of `post`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub campaign: Option<DocumentId>,
    /// The result must fit these accounts and `networks`. Without either, it must fit the persona's accounts.
    pub accounts: Vec<AccountId>,
    pub networks: Vec<Network>,
    /// Without it, the original's language, or the audience's for a draft or a translation.
    pub language: Option<LanguageCode>,
    pub max_characters: Option<u32>,
    /// The image to describe.
    pub media: Option<MediaId>,
    /// The post being edited, which isn't compared with itself.
    pub post: Option<PostId>,
    /// Counts towards the length on some networks, and so do `link_tags`. Neither is sent.
    pub content_warning: String,
    pub link_tags: Option<LinkTags>,
    /// A number of the caller's choice, for `watch_model_job` and `cancel_model_job`.
    pub job: Option<u32>,
    /// A chat's reply to `get_chat_request`. It is checked like a model's answer, and no model is asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
}

impl SuggestText {
    pub const TEXT_MAX: usize = 8_000;
    pub const INSTRUCTION_MAX: usize = 2_000;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suggestions {
    pub model: String,
    /// Never empty.
    pub suggestions: Vec<Suggestion>,
    /// Of all attempts. Estimated where the server doesn't report them.
    pub tokens: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suggestion {
    pub text: String,
    /// The posts of a thread; empty for other tasks.
    pub parts: Vec<String>,
    /// The network that a variant is for.
    pub network: Option<Network>,
    /// It passed every check.
    pub ok: bool,
    pub problems: Vec<Problem>,
    /// Possible changes of meaning. They leave `ok` true.
    #[serde(default)]
    pub warnings: Vec<Warning>,
    #[serde(default)]
    pub checked: Vec<Check>,
    /// The persona's facts that it draws on.
    #[serde(default)]
    pub citations: Vec<Passage>,
    pub attempts: u8,
}

impl Suggestion {
    /// It has neither a problem nor a warning. Only such a text may be used without a person reading it.
    pub fn is_clean(&self) -> bool {
        self.ok && self.warnings.is_empty()
    }
}

/// The prompt that `suggest_text` would send first. Nothing is sent to a model, and none needs to be chosen.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PreviewPrompt {
    pub request: SuggestText,
}

/// Waits for progress of a running job beyond revision `after`. The reply is `null` if the job isn't running.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct WatchModelJob {
    pub job: u32,
    pub after: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Progress {
    pub revision: u64,
    /// Suggestions that are finished, or bytes that are downloaded.
    pub done: u64,
    pub total: u64,
    /// From 1; 0 until the model is asked.
    pub attempt: u8,
    /// The answer so far. It hasn't been checked.
    pub text: String,
}

/// Cancels a running job of the assistant.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CancelModelJob {
    pub job: u32,
}

/// Proposes a post for each of a persona's free queue slots in the next seven days, and stores nothing.
/// It needs a model, unless you pass `outline_only`. `draft_week` stores the same topics as drafts.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PlanWeek {
    /// May be left out if there is only one.
    pub persona: Option<PersonaId>,
    /// Pairs slots with topics and asks no model. Run each `request` to get its text.
    pub outline_only: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WeekPlan {
    pub persona: PersonaId,
    /// There may be more of them than topics.
    pub free_slots: u32,
    pub posts: Vec<PlannedPost>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedPost {
    pub when: When,
    pub at: Timestamp,
    pub topic: String,
    /// `None` unless the topic is an idea.
    pub idea: Option<IdeaId>,
    pub request: SuggestText,
    pub result: Option<Suggestions>,
}

/// Makes a post of one planned text, and schedules it if `when` is given.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptPlannedPost {
    pub persona: PersonaId,
    pub text: String,
    /// The model that wrote it.
    pub model: String,
    /// The persona's accounts that it goes to; empty for all of them.
    #[serde(default)]
    pub accounts: Vec<AccountId>,
    pub idea: Option<IdeaId>,
    pub when: Option<When>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedPostAccepted {
    pub written: Written,
    /// Why it stayed a draft although a time was given.
    pub not_scheduled: Option<ApiError>,
}

/// Compares a text with the habits of a persona's published and scheduled posts. Needs no model.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CheckVoice {
    /// `None`: the posts without a persona.
    pub persona: Option<PersonaId>,
    pub text: String,
    /// Leaves out `closest`, for which the posts of every persona are read.
    pub hints_only: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VoiceCheck {
    /// How many posts it learned from. Habits need at least ten.
    pub posts: u32,
    pub hints: Vec<Hint>,
    /// The persona whose habits fit best, if at least two have enough posts.
    pub closest: Option<PersonaId>,
}
