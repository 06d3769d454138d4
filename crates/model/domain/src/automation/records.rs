//! What a workspace remembers about its rules. These records are stored as documents, but they aren't in the table of types, so
//! `write_document` can't touch them.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use uuid::Uuid;

use super::Why;
use crate::document::Document;
use crate::hash::ContentHash;
use crate::id::{AccountId, DocumentId, IdeaId, PersonId, PostId};
use crate::language::LanguageCode;
use crate::network::Network;
use crate::record::Record;
use crate::scope::Scope;

/// A record that only `domain::apply` writes.
pub trait Managed: Serialize + DeserializeOwned {
    const TYPE: &'static str;

    /// `None` if the document has another type.
    fn read(document: &Document) -> Option<Self> {
        (document.kind == Self::TYPE).then(|| Self::deserialize(&document.body).ok()).flatten()
    }

    fn body(&self) -> Value {
        serde_json::to_value(self).unwrap_or_default()
    }

    fn record(&self, id: DocumentId, scope: Scope, created_at: Timestamp, updated_at: Timestamp) -> Record {
        let (kind, body) = (Self::TYPE.to_owned(), self.body());
        Record::Document(Document {
            id,
            kind,
            version: 1,
            scope,
            deleted: false,
            body,
            created_at,
            updated_at,
            owners: Default::default(),
        })
    }
}

macro_rules! managed {
    ($($record:ident $wire:literal,)+) => {
        $(impl Managed for $record {
            const TYPE: &'static str = $wire;
        })+
    };
}

managed! {
    State "automation_state",
    Baseline "automation_baseline",
    SeenKey "automation_key",
    AccountUse "automation_account",
    ReplyTo "automation_reply",
}

/// Something that a trigger found: a feed item, a trend, a time or a post.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Item {
    /// One or two keys that are the same on every device. An item is known if any of them is.
    pub keys: Vec<String>,
    pub title: String,
    pub summary: String,
    pub link: String,
    /// When it happened.
    pub at: Timestamp,
    pub language: Option<LanguageCode>,
    pub labels: Vec<String>,
    pub networks: Vec<Network>,
    pub audiences: Vec<DocumentId>,
    pub post: Option<PostId>,
    /// It is, or links to, a post that a rule made.
    pub automated: bool,
    /// The time of an empty queue slot.
    pub slot: Option<Timestamp>,
    /// Engagements, for `{count}`.
    pub count: Option<u64>,
    /// It is a message in the inbox, and its key is that message's id.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_message: bool,
}

impl Item {
    pub const TITLE_MAX: usize = 300;
    pub const SUMMARY_MAX: usize = 2_000;
    pub const LINK_MAX: usize = 2_000;
    pub const KEY_MAX: usize = 200;
    pub const LABELS_MAX: usize = 20;

    pub fn key(&self) -> &str {
        self.keys.first().map_or("", String::as_str)
    }

    /// The title that conditions read. A message's title only names its account.
    pub fn own_title(&self) -> &str {
        if self.is_message { "" } else { &self.title }
    }

    pub(crate) fn is_within_limits(&self) -> bool {
        let fits = |text: &str, limit: usize| text.chars().nth(limit).is_none();
        (1..=2).contains(&self.keys.len())
            && self.keys.iter().all(|key| fits(key, Self::KEY_MAX))
            && fits(&self.title, Self::TITLE_MAX)
            && fits(&self.summary, Self::SUMMARY_MAX)
            && fits(&self.link, Self::LINK_MAX)
            && self.labels.len() <= Self::LABELS_MAX
            && self.labels.iter().all(|label| fits(label, Self::TITLE_MAX))
            && self.networks.len() <= 50
            && self.audiences.len() <= 50
    }
}

/// A person's standing sign-off of the rule as it is. Any edit removes it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Standing {
    pub by: PersonId,
    pub at: Timestamp,
    /// A model's words may go out unseen.
    pub model_words: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recycled {
    pub times: u32,
    pub at: Timestamp,
}

/// The state of one rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct State {
    /// Who last edited, switched on or signed off the rule. Its posts are theirs.
    pub owner: PersonId,
    /// Everyone who edited it. They count as writers of its posts.
    pub writers: BTreeSet<PersonId>,
    /// Grows when the rule is switched on, or gets another trigger or persona.
    pub generation: u32,
    /// When that happened. Earlier events start nothing.
    pub started_at: Timestamp,
    pub sign_off: Option<Standing>,
    /// When it made posts in the last 24 hours.
    pub made: Vec<Timestamp>,
    /// Its posts that may still wait for a sign-off.
    pub waiting: Vec<PostId>,
    pub recycled: BTreeMap<PostId, Recycled>,
}

impl State {
    pub fn id_of(rule: DocumentId) -> DocumentId {
        DocumentId::of(Self::TYPE, rule.uuid())
    }
}

/// The keys of items that start nothing: those of the first read, and floods that a person skipped.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Baseline {
    pub keys: Vec<String>,
}

impl Baseline {
    pub const KEYS_MAX: usize = 4_000;

    pub fn id_of(rule: DocumentId, generation: u32) -> DocumentId {
        DocumentId::of(&format!("{}/{generation}", Self::TYPE), rule.uuid())
    }
}

/// What has become of an item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// It has steps left, and none has had a result yet.
    Waiting,
    /// Its steps made neither an idea nor a post.
    Done,
    Idea,
    Drafted,
    /// The post has a time and waits for a sign-off.
    Prepared,
    /// The post is signed off by Autopilot. Approval chains still apply.
    Scheduled,
    Skipped,
    Stopped,
    Failed,
}

/// One device works on a step that has an effect outside: a model, a webhook or an email.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lease {
    pub device: Uuid,
    pub until: Timestamp,
}

impl Lease {
    pub const SECONDS: i64 = 10 * 60;
}

/// One item on its way through a rule's steps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    pub rule: DocumentId,
    #[serde(alias = "message")]
    pub item: Item,
    /// [`Automation::plan`](crate::document::automation::Automation::plan) when it started.
    pub plan: ContentHash,
    pub generation: u32,
    /// The next step, from 0.
    pub step: u32,
    /// When it reached that step.
    pub since: Timestamp,
    /// It has steps left.
    pub open: bool,
    pub outcome: Outcome,
    pub why: Why,
    /// What a failed step reported.
    pub detail: String,
    pub not_before: Option<Timestamp>,
    /// Failures of the current step.
    pub attempts: u32,
    pub lease: Option<Lease>,
    pub idea: Option<IdeaId>,
    /// The last post that it made.
    pub post: Option<PostId>,
    /// That post as the rule left it.
    pub seen: Option<ContentHash>,
    /// A model wrote in that post.
    pub by_model: bool,
    /// That post's text failed a check.
    pub doubt: bool,
    /// The last notification for the rule's owner, and its step.
    pub notice: String,
    pub notice_step: u32,
}

impl Managed for Run {
    const TYPE: &'static str = "automation_run";

    /// Version 0.2.0 can't read a message rule, and would stop its runs as orphans. It ignores a run that has no `item`.
    fn body(&self) -> Value {
        let mut body = serde_json::to_value(self).unwrap_or_default();
        if let Some(fields) = body.as_object_mut().filter(|_| self.item.is_message)
            && let Some(item) = fields.remove("item")
        {
            fields.insert("message".to_owned(), item);
        }
        body
    }
}

impl Run {
    /// The post that a follow-up replies to: the run's own, or else the one that started it.
    pub fn parent(&self) -> Option<PostId> {
        self.post.filter(|post| post.is_original()).or(self.item.post)
    }

    /// Characters of `detail` and `notice`.
    pub const TEXT_MAX: usize = 500;

    pub const fn ended_early(&self) -> bool {
        !self.open && matches!(self.outcome, Outcome::Stopped | Outcome::Failed)
    }

    /// The id of the run of the item with this key, or of the [`SeenKey`] that points to it.
    pub fn id_of(rule: DocumentId, key: &str) -> DocumentId {
        DocumentId::of(&format!("{}/{key}", Self::TYPE), rule.uuid())
    }
}

/// An item's second key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeenKey {
    pub run: DocumentId,
}

/// What all rules together did with one account.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct AccountUse {
    /// When they made posts in the last 24 hours.
    pub made: Vec<Timestamp>,
    /// The times that they gave to posts that are still to come.
    pub planned: BTreeMap<PostId, Timestamp>,
}

impl AccountUse {
    pub fn id_of(account: AccountId) -> DocumentId {
        DocumentId::of(Self::TYPE, account.uuid())
    }
}

/// The post that a follow-up replies to. It is written with the follow-up and never changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplyTo {
    pub post: PostId,
}

impl ReplyTo {
    pub fn id_of(follow_up: PostId) -> DocumentId {
        DocumentId::of(Self::TYPE, follow_up.uuid())
    }
}
