//! What a reply depends on. The app and the server both ask here.

use jiff::Timestamp;

use super::Message;
use crate::account::Account;
use crate::hash::ContentHash;
use crate::id::{ConversationId, MessageId, PersonId};
use crate::job::Job;
use crate::post::Post;
use crate::reply::ReplyTo;

/// A conversation's messages and replies, oldest first.
#[derive(Debug)]
pub struct History {
    pub id: ConversationId,
    pub messages: Vec<Message>,
    pub replies: Vec<Post>,
    pub jobs: Vec<Job>,
}

/// Why the network won't take a reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    NotConnected,
    MessageDeleted,
    WindowClosed,
}

impl History {
    /// The latest message that Sendoff didn't send. It can be the account's own, from another app.
    pub fn latest(&self) -> Option<&Message> {
        let is_reply = |one: &Message| self.jobs.iter().filter_map(Job::remote).any(|sent| sent.id == one.remote_id);
        self.messages.iter().rfind(|one| one.sent_by.is_none() && !is_reply(one))
    }

    pub fn received(&self) -> impl DoubleEndedIterator<Item = &Message> {
        self.messages.iter().filter(|message| !message.own && !message.deleted)
    }

    pub fn next_turn(&self) -> u16 {
        self.replies.last().map_or(0, |reply| reply.id.turn().saturating_add(1))
    }

    pub fn author_before(&self, turn: u16) -> Option<PersonId> {
        self.replies.iter().rfind(|reply| reply.id.turn() < turn).map(|reply| reply.author)
    }

    /// For someone who has seen these messages and the replies before `turn`, the last of them by `after`.
    pub fn revision(&self, turn: u16, after: Option<PersonId>) -> String {
        let seen = serde_json::json!((after, self.latest().map(|one| (one.id, one.edits, one.deleted))));
        format!("{turn}-{:.12}", ContentHash::of_request(seen.to_string().as_bytes()).to_string())
    }

    /// The last reply, if no message has arrived since.
    pub fn current_reply(&self) -> Option<&Post> {
        let last = self.replies.iter().rfind(|reply| !reply.deleted)?;
        (last.draft.reply_to.as_ref()?.seen_until >= self.latest()?.at).then_some(last)
    }

    /// `None` if that message, or every message, was deleted.
    pub fn reply_to(&self, message: Option<MessageId>) -> Option<ReplyTo> {
        let answered = self.received().rfind(|one| message.is_none_or(|id| one.id == id))?;
        Some(ReplyTo { conversation: self.id, target: answered.target.clone(), seen_until: self.latest()?.at })
    }

    pub fn closes_at(&self, account: &Account, to: &ReplyTo) -> Option<Timestamp> {
        to.rules(account)?.closes_at(self.received().next_back().map_or(to.seen_until, |message| message.at))
    }

    /// Changes with every new message and reply.
    pub fn current_revision(&self) -> String {
        let turn = self.next_turn();
        self.revision(turn, self.author_before(turn))
    }

    /// The turn after the last reply that the writer has seen. `None` if they have missed something.
    pub fn turn(&self, writer: PersonId, revision: Option<&str>) -> Option<u16> {
        let Some(revision) = revision else {
            return self.current_reply().is_none_or(|reply| reply.author == writer).then(|| self.next_turn());
        };
        let turn = revision.split_once('-')?.0.parse().ok()?;
        (revision == self.revision(turn, self.author_before(turn))).then_some(turn)
    }

    pub fn obstacle(&self, account: &Account, to: &ReplyTo, now: Timestamp) -> Option<Obstacle> {
        let is_connected = account.sample || !(account.removed || account.is_by_hand() || account.service().is_some());
        if !is_connected || to.rules(account).is_none() {
            return Some(Obstacle::NotConnected);
        }
        if self.messages.iter().any(|message| message.deleted && message.remote_id == to.target.id) {
            return Some(Obstacle::MessageDeleted);
        }
        self.closes_at(account, to).filter(|at| *at <= now).map(|_| Obstacle::WindowClosed)
    }
}
