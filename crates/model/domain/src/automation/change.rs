//! The mutation of automations.

use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{Item, Outcome, Why};
use crate::hash::ContentHash;
use crate::id::{DocumentId, PostId};
use crate::idea::IdeaText;
use crate::mutation::{PartKeys, When};
use crate::post::Draft;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Automate {
    pub rule: DocumentId,
    pub operation: Operation,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "op", rename_all = "snake_case")]
#[allow(clippy::large_enum_variant, reason = "it carries a draft, as other mutations do, and is short-lived")]
pub enum Operation {
    /// A person's standing sign-off of the version that they saw.
    SignOff { version: ContentHash, model_words: bool },
    /// Ends the standing sign-off.
    Revoke,
    /// Marks keys as seen. The `first` read counts only once.
    Baseline { generation: u32, first: bool, keys: Vec<String> },
    /// Starts the run of an item, unless one of its keys is known.
    Start { generation: u32, item: Item },
    /// Acts on a run, if it is still at this step.
    Advance { run: DocumentId, step: u32, effect: Effect },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "effect", rename_all = "snake_case")]
pub enum Effect {
    /// Takes the lease. For a step that makes a post, the caps must have room.
    Claim {
        device: Uuid,
    },
    /// The step is done, or its wait begins.
    Pass {
        #[serde(default, skip_serializing_if = "String::is_empty")]
        notice: String,
    },
    Idea {
        text: IdeaText,
    },
    Draft {
        draft: Draft,
        /// The post that it recycles or replies to.
        source: Option<PostId>,
        doubt: bool,
    },
    /// Changes the run's draft, which was `seen`.
    Edit {
        seen: ContentHash,
        draft: Draft,
        doubt: bool,
    },
    /// Sets the time. Whether the post is also signed off follows from the level and the standing sign-off.
    Schedule {
        when: When,
        keys: PartKeys,
    },
    /// The step has to wait, or is tried again.
    Defer {
        why: Why,
        detail: String,
        until: Option<Timestamp>,
    },
    /// Ends the run early.
    End {
        outcome: Outcome,
        why: Why,
        detail: String,
    },
}

impl Effect {
    /// Reopens a stopped or failed run at its step. It is a form that a 0.2.0 server can read, and refuses.
    pub const RESUME: Self = Self::Defer { why: Why::Matched, detail: String::new(), until: None };
}

impl Automate {
    /// The name in the logs.
    pub const fn name(&self) -> &'static str {
        match self.operation {
            Operation::SignOff { .. } => "sign_off_automation",
            Operation::Revoke => "revoke_automation",
            Operation::Baseline { .. } | Operation::Start { .. } | Operation::Advance { .. } => "run_automation",
        }
    }

    pub const fn is_by_person(&self) -> bool {
        matches!(self.operation, Operation::SignOff { .. } | Operation::Revoke)
    }

    /// Whether it writes an idea or a post.
    pub const fn writes_content(&self) -> bool {
        matches!(
            self.operation,
            Operation::Advance {
                effect: Effect::Idea { .. } | Effect::Draft { .. } | Effect::Edit { .. } | Effect::Schedule { .. },
                ..
            }
        )
    }

    pub const fn draft(&self) -> Option<&Draft> {
        match &self.operation {
            Operation::Advance { effect: Effect::Draft { draft, .. } | Effect::Edit { draft, .. }, .. } => Some(draft),
            _ => None,
        }
    }
}
