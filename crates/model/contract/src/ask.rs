//! Ask: a chat with the assistant, which reads the workspace through tools and proposes changes.

use domain::assist::Problem;
use domain::document::fact::Passage;
use domain::hash::ContentHash;
use domain::id::{IdeaId, PersonaId, PostId};
use domain::idea::IdeaText;
use domain::post::Draft;
use domain::schedule::Schedule;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::ApiError;

/// Continues this workspace's chat. It changes no post: changes come back as proposals.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct AskAssistant {
    /// At most 8,000 characters. It may also be called `message` or `text`.
    #[serde(alias = "message", alias = "text")]
    pub question: String,
    /// Whom drafts are for, unless the question names another persona.
    pub persona: Option<PersonaId>,
    /// A number of the caller's choice, for `watch_model_job` and `cancel_model_job`.
    pub job: Option<u32>,
}

/// A question and its answer.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ChatTurn {
    /// The persona that the question was limited to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub persona: Option<PersonaId>,
    pub at: Timestamp,
    pub question: String,
    /// The model's words. They are replaced with `outcome` if it tried to change something or claimed to.
    pub answer: String,
    /// What was proposed, or why nothing was. Sendoff writes it, in the user's language.
    pub outcome: String,
    /// Empty for the example in the sample.
    pub model: String,
    pub read: Vec<ToolUse>,
    pub proposals: Vec<Proposal>,
    /// How many numbers were taken out of the answer, because no tool returned them.
    pub removed_numbers: usize,
    /// How many posts, messages or other rows didn't fit into what the model was given.
    pub left_out: usize,
    /// Personas that the model couldn't see, because they allow only local models.
    pub hidden_personas: Vec<PersonaId>,
    /// The model failed or reached a limit before it finished.
    pub incomplete: bool,
    pub tokens: u64,
}

/// A tool call that read something or was refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ToolUse {
    /// `None` if the model asked for a tool that doesn't exist.
    pub tool: Option<Tool>,
    /// The search words, the link or the period.
    pub subject: String,
    pub ok: bool,
    /// Exactly what the model was given. Of the inbox, only the first line is kept.
    pub result: String,
}

/// All that a model can do. No tool signs off, approves, sends, deletes or changes a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Tool {
    ListAccounts,
    ListPersonas,
    GetCalendar,
    FindPosts,
    GetPost,
    ListIdeas,
    ListTrends,
    GetInsights,
    GetBestTimes,
    CheckText,
    CreateIdea,
    CreateDraft,
    SearchFacts,
    ReadPage,
    MovePost,
    GetInbox,
    PlanWeek,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    pub id: String,
    pub state: ProposalState,
    pub change: ProposedChange,
    /// For `undo`, while the accepted change can be undone.
    pub undo: Option<u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProposalState {
    Open,
    Accepted,
    Dismissed,
    /// It can be accepted again, and so can a dismissed one.
    Undone,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum ProposedChange {
    Draft {
        draft: Box<Draft>,
        /// The suggested time.
        time: Option<Schedule>,
        problems: Vec<Problem>,
        /// The persona's facts that it contradicts.
        contradicts: Vec<Passage>,
        /// Set once it is accepted.
        post: Option<PostId>,
    },
    /// A draft with a card, which is drawn when it is accepted. It is never scheduled from the chat.
    DraftWithCard {
        draft: Box<Draft>,
        card: domain::image_cards::Slide,
        problems: Vec<Problem>,
        /// The persona's facts that the text or the card contradicts.
        contradicts: Vec<Passage>,
        /// Set once it is accepted.
        post: Option<PostId>,
    },
    Move {
        post: PostId,
        title: String,
        from: Timestamp,
        to: Schedule,
        /// The post's content and time when the move was proposed.
        seen: ContentHash,
    },
    Idea {
        text: IdeaText,
        /// Set once it is accepted.
        idea: Option<IdeaId>,
    },
    /// Accepting it runs `draft_week`.
    Week {
        persona: PersonaId,
        /// The first day, unless the week starts now.
        from: Option<Date>,
    },
}

impl ProposedChange {
    /// The time of a draft that may be scheduled as it is.
    pub fn schedulable_at(&self) -> Option<&Schedule> {
        let Self::Draft { draft, time, problems, contradicts, .. } = self else { return None };
        time.as_ref().filter(|_| problems.is_empty() && contradicts.is_empty() && !draft.targets.is_empty())
    }
}

/// This workspace's last 20 questions on this computer, oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetAssistantChat {}

/// Deletes the chat with its proposals. Accepted changes stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClearAssistantChat {}

/// Makes a proposed change, in your name and with your rights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptProposal {
    pub proposal: String,
    /// Also schedules a draft for its suggested time, which is your sign-off.
    #[serde(default)]
    pub schedule: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ProposalAccepted {
    pub post: Option<PostId>,
    pub undo: Option<u64>,
    /// Why it stayed a draft although it was to be scheduled.
    pub not_scheduled: Option<ApiError>,
}

/// Dismisses a change that the assistant proposed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DismissProposal {
    pub proposal: String,
}
