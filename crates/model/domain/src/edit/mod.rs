//! A new text for one part of a published post. It is stored and delivered as a post whose draft has an [`EditOf`] (ADR 130).

mod republished;
mod rules;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

pub use self::rules::{EditRules, Obstacle, obstacle};
use crate::PostKind;
use crate::account::Account;
use crate::document::contact::Contact;
use crate::hash::ContentHash;
use crate::id::{AccountId, DocumentId, PostId};
use crate::mutation::PartKeys;
use crate::post::{Content, Draft, Part, Post};

/// How long an edit waits for an approval or a connection before the user is asked.
pub const GRACE_S: u32 = 7 * 24 * 60 * 60;
/// Per post, including cancelled ones.
pub const EDITS_MAX: u16 = 100;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "snake_case")]
pub enum EditChange {
    /// Signs an edit off and queues it. It replaces earlier edits of the same text that still wait.
    Write(Box<NewEdit>),
    /// It names the revision, because on the server another member's edit may have taken this id.
    Cancel { post: PostId, revision: ContentHash },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewEdit {
    /// The published post.
    pub post: PostId,
    /// The [`revision`] that the writer has seen.
    pub after: ContentHash,
    pub accounts: BTreeSet<AccountId>,
    pub part: u16,
    pub text: String,
    /// Contacts that the text names. The post's own copies take precedence.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<Contact>,
    pub at: Timestamp,
    pub keys: PartKeys,
}

impl EditChange {
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Write(_) => "edit_published_post",
            Self::Cancel { .. } => "cancel_post_edit",
        }
    }

    pub fn text(&self) -> &str {
        match self {
            Self::Write(edit) => &edit.text,
            Self::Cancel { .. } => "",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EditOf {
    pub post: PostId,
    /// Its position in [`Content::outgoing`].
    pub part: u16,
    /// The text that it replaces on each account.
    pub before: BTreeMap<AccountId, String>,
}

/// Identifies the state of a post's edits by the latest one.
pub fn revision(latest: Option<&Post>) -> ContentHash {
    let named = latest.map(|edit| format!("{} {} {}", edit.id, edit.author, edit.draft.base.words()));
    ContentHash::of_request(named.unwrap_or_default().as_bytes())
}

impl Content {
    /// One part as a post of its own.
    pub(crate) fn only_part(&self, part: u16) -> Self {
        let comment = || Part { text: self.first_comment.clone(), ..Part::default() };
        let only = self.parts.get(usize::from(part)).cloned().unwrap_or_else(comment);
        Self { parts: vec![Part { wait_s: 0, ..only }], first_comment: String::new(), ..self.clone() }
    }
}

impl Draft {
    /// The text of a part, as it was typed.
    pub fn text_for(&self, account: AccountId, part: u16) -> Option<&str> {
        Some(self.content_for(account)?.outgoing().nth(part.into())?.text)
    }

    /// Changes a part's text for one account only. If it inherits the base, that changes, and the others keep theirs as variants.
    pub fn set_text_for(&mut self, account: AccountId, part: u16, text: &str) {
        let Some(mut content) = self.text_for(account, part).and(self.content_for(account)).cloned() else { return };
        match content.parts.get_mut(usize::from(part)) {
            Some(part) => text.clone_into(&mut part.text),
            None => text.clone_into(&mut content.first_comment),
        }
        let old_base = self.base.clone();
        if self.targets.iter().any(|target| target.account == account && target.variant.is_none()) {
            self.base = content.clone();
        }
        for target in &mut self.targets {
            let own = if target.account == account { &content } else { target.variant.as_ref().unwrap_or(&old_base) };
            target.variant = (*own != self.base).then(|| own.clone());
        }
    }

    /// Adds those that none of its texts names yet, so nothing that it says changes.
    pub fn add_mentions(&mut self, mentions: &[Contact]) {
        for mention in mentions {
            if self.mentioned(std::slice::from_ref(mention)).is_empty()
                && self.mentions.iter().all(|known| known.name != mention.name)
            {
                self.mentions.push(mention.clone());
            }
        }
    }

    /// Whether replacing a part's text with this one would change a title that the network keeps.
    pub fn changes_fixed_title(&self, account: &Account, part: u16, text: &str) -> bool {
        use crate::text::rulebook::first_line;
        part == 0
            && account.network.edit_rules().is_some_and(|rules| rules.fixed_title)
            && self.text_for(account.id, part).is_some_and(|before| first_line(before).0 != first_line(text).0)
    }
}

/// An edit's id is 80 bits derived from its post, 16 bits for its turn, and its kind's marker.
impl PostId {
    /// The id of this post's edit number `turn`, from 0.
    #[must_use]
    pub fn edit(self, turn: u16) -> Self {
        let prefix = DocumentId::of("edit", self.uuid()).uuid().as_u128() & (u128::MAX << 48);
        PostKind::Edit.id(prefix | (u128::from(turn) << 32))
    }

    /// Contains the ids of all its edits.
    pub fn edits(self) -> RangeInclusive<Self> {
        self.edit(0)..=self.edit(u16::MAX)
    }
}
