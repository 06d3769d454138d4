//! Answering and moderating messages. A reply is a post that lists leave out, and the publisher delivers it (ADR 129).

pub(crate) mod delivery;
mod form;
mod list;
mod moderate;
pub(crate) mod send;

use contract::ApiError;
use contract::inbox::UpdateConversations;
use domain::account::Account;
use domain::hash::ContentHash;
use domain::id::{AccountId, ConversationId, MessageId, PersonId, PersonaId, PostId};
use domain::inbox::{Message, State};
use domain::job::Job;
use domain::post::Post;
use domain::reply::ReplyTo;
use domain::{Key, Record, Reject, Scope};
use jiff::Timestamp;

use crate::engine::Engine;
use crate::errors::storage;

/// A conversation's messages and replies, oldest first.
struct History {
    id: ConversationId,
    messages: Vec<Message>,
    replies: Vec<Post>,
    jobs: Vec<Job>,
}

impl History {
    /// Checks no rights.
    async fn of(engine: &Engine, id: ConversationId) -> Result<Self, ApiError> {
        let replies = engine.store.replies_in(id).await.map_err(|error| storage(&error))?;
        let jobs = jobs_of(engine, &replies).await?;
        Ok(Self { id, messages: engine.messages_of(id).await?, replies, jobs })
    }

    /// The latest message that Sendoff didn't send. It can be the account's own, from another app.
    fn latest(&self) -> Option<&Message> {
        let is_reply = |one: &Message| self.jobs.iter().filter_map(Job::remote).any(|sent| sent.id == one.remote_id);
        self.messages.iter().rfind(|one| one.sent_by.is_none() && !is_reply(one))
    }

    fn received(&self) -> impl DoubleEndedIterator<Item = &Message> {
        self.messages.iter().filter(|message| !message.own && !message.deleted)
    }

    fn next_turn(&self) -> u16 {
        self.replies.last().map_or(0, |reply| reply.id.turn().saturating_add(1))
    }

    fn author_before(&self, turn: u16) -> Option<PersonId> {
        self.replies.iter().rfind(|reply| reply.id.turn() < turn).map(|reply| reply.author)
    }

    /// For someone who has seen these messages and the replies before `turn`, the last of them by `after`.
    fn revision(&self, turn: u16, after: Option<PersonId>) -> String {
        let seen = serde_json::json!((after, self.latest().map(|one| (one.id, one.edits, one.deleted))));
        format!("{turn}-{:.12}", ContentHash::of_request(seen.to_string().as_bytes()).to_string())
    }

    /// The last reply, if no message has arrived since.
    fn current_reply(&self) -> Option<&Post> {
        let last = self.replies.iter().rfind(|reply| !reply.deleted)?;
        (last.draft.reply_to.as_ref()?.seen_until >= self.latest()?.at).then_some(last)
    }

    /// `None` if that message, or every message, was deleted.
    fn reply_to(&self, message: Option<MessageId>) -> Option<ReplyTo> {
        let answered = self.received().rfind(|one| message.is_none_or(|id| one.id == id))?;
        Some(ReplyTo { conversation: self.id, target: answered.target.clone(), seen_until: self.latest()?.at })
    }

    fn closes_at(&self, account: &Account, to: &ReplyTo) -> Option<Timestamp> {
        to.rules(account)?.closes_at(self.received().next_back().map_or(to.seen_until, |message| message.at))
    }

    /// Why the network won't take a reply now.
    fn obstacle(&self, engine: &Engine, account: &Account, to: &ReplyTo) -> Option<String> {
        let (t, network) = (engine.texts().replies, account.network.name());
        let is_connected = account.sample || !(account.removed || account.is_by_hand() || account.service().is_some());
        if !is_connected || to.rules(account).is_none() {
            return Some(t.not_connected(&account.full_handle(), network));
        }
        if self.messages.iter().any(|message| message.deleted && message.remote_id == to.target.id) {
            return Some(t.message_deleted().to_owned());
        }
        self.closes_at(account, to).filter(|at| *at <= engine.now()).map(|_| t.window_closed(network))
    }
}

async fn jobs_of(engine: &Engine, replies: &[Post]) -> Result<Vec<Job>, ApiError> {
    let ids: Vec<PostId> = replies.iter().map(|reply| reply.id).collect();
    engine.store.jobs_of_posts(&ids).await.map_err(|error| storage(&error))
}

async fn account(engine: &Engine, id: AccountId) -> Result<Account, ApiError> {
    match engine.record(Key::Account(id)).await? {
        Record::Account(account) => Ok(account),
        _ => Err(Reject::NotFound.into()),
    }
}

/// The account's oldest persona that the user may write as.
async fn persona(engine: &Engine, account: AccountId) -> Result<Option<PersonaId>, ApiError> {
    let me = engine.store.record(Key::Member(engine.person)).await.map_err(|error| storage(&error))?;
    let may_write = |id: &PersonaId| match &me {
        Some(Record::Member(me)) => me.holds(Scope::Persona(*id)) && !me.only_sees(Scope::Persona(*id)),
        _ => true,
    };
    let all = engine.store.personas().await.map_err(|error| storage(&error))?;
    Ok(all.iter().filter(|one| !one.deleted && one.text.accounts.contains(&account)).map(|one| one.id).find(may_write))
}

/// Never fails the reply that it follows.
async fn set_state(engine: &Engine, conversation: ConversationId, state: State) {
    let update = UpdateConversations { conversations: vec![conversation], state: Some(state), ..Default::default() };
    if let Err(error) = Box::pin(engine.update_conversations(&update, false)).await {
        tracing::info!(error.code = ?error.code, "a conversation's state could not follow its reply");
    }
}

impl Engine {
    /// Changes with every new message and reply.
    pub(crate) async fn reply_revision(&self, conversation: ConversationId) -> Result<String, ApiError> {
        let history = History::of(self, conversation).await?;
        let turn = history.next_turn();
        Ok(history.revision(turn, history.author_before(turn)))
    }
}
