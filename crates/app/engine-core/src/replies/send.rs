//! Queues a reply, and carries out the user's decisions about one.

use std::sync::Arc;
use std::time::Duration;

use contract::replies::{DecideReply, Replied, ReplyDecision, ReplyDraft, ReplyState, ReplyToConversation};
use contract::{ApiError, Code};
use domain::account::Account;
use domain::id::{ConversationId, JobId};
use domain::inbox::State;
use domain::job::Decision;
use domain::post::{Draft, Post, Target};
use domain::reject::Field;
use domain::reply::ReplyChange;
use domain::{Key, Mutation, Record, Reject};
use uuid::Uuid;

use super::form::{read_draft, save_draft};
use super::list::refused;
use super::{History, account, history_of, persona, set_state};
use crate::dispatch::{Call, handler};
use crate::engine::{Engine, Note, Shared};
use crate::errors::storage;

/// How long the user waits for the team's server. A later refusal is shown in the conversation.
const SERVER_WAIT: Duration = Duration::from_secs(3);

#[handler]
async fn reply_to_conversation(call: &Call, command: ReplyToConversation) -> Result<Replied, ApiError> {
    let (engine, id) = (&call.engine, command.conversation);
    let account = account(engine, engine.conversation_to_change(id).await?.account).await?;
    if command.text.trim().is_empty() && command.images.is_empty() {
        return Err(Reject::Empty { field: Field::Text }.into());
    }
    let typed = ReplyDraft { text: command.text.clone(), images: command.images.clone() };
    save_draft(engine, id, &typed).await?;
    let history = history_of(engine, id).await?;
    let is_unchecked = command.revision.is_none();
    let change = write(engine, &account, &history, command).await?;
    // a script that repeats its command gets the same reply
    let is_repeat = history.current_reply().is_some_and(|last| is_unchecked && change.draft() == Some(&last.draft));
    let mid = if is_repeat { None } else { engine.mutate(Mutation::Reply(change)).await?.mid };
    save_draft(engine, id, &ReplyDraft::default()).await?;
    if let Some((mid, reject)) = refusal(engine, mid).await? {
        save_draft(engine, id, &typed).await?;
        settle(engine, mid).await?;
        return Err(reject.into());
    }
    // the server may have given it a later turn
    let mut replies = engine.replies_in(id).await?.into_iter();
    let reply = replies.rfind(|one| one.author == engine.person && one.job.is_some()).ok_or(Reject::NotFound)?;
    if matches!(reply.state, ReplyState::Queued | ReplyState::Sending | ReplyState::Sent)
        && history_of(engine, id).await?.current_reply().is_some()
    {
        set_state(engine, id, State::Waiting).await;
    }
    let revision = history.revision(reply.id.turn().saturating_add(1), Some(engine.person));
    Ok(Replied { reply: reply.id, job: JobId::of(reply.id, account.id), state: reply.state, revision })
}

async fn write(
    engine: &Engine,
    account: &Account,
    history: &History,
    command: ReplyToConversation,
) -> Result<ReplyChange, ApiError> {
    let t = engine.texts().replies;
    let to = history.reply_to(command.message).ok_or_else(|| ApiError::new(Code::NotFound, t.message_deleted()))?;
    let outsider = || to.outsider(account, &command.text).map(|name| t.mentions_outsider(name));
    if let Some(sentence) = super::obstacle(engine, history, account, &to).or_else(outsider) {
        return Err(ApiError::new(Code::BadRequest, sentence));
    }
    let turn = history.turn(engine.person, command.revision.as_deref()).ok_or(Reject::ConversationChanged)?;
    let mut draft = Draft {
        persona: persona(engine, account.id).await?,
        base: to.content(account, &command.text, command.images),
        targets: vec![Target { account: account.id, variant: None }],
        reply_to: Some(Box::new(to)),
        ..Draft::default()
    };
    if let Some(model) = &command.model {
        draft.note_model(model);
    }
    Ok(ReplyChange::Write {
        turn,
        after: history.author_before(turn),
        draft: Box::new(draft),
        at: engine.now(),
        keys: engine.fresh_keys(1)?,
    })
}

/// Why the team's server refused a change, if it says so soon.
pub(crate) async fn refusal(engine: &Shared, mid: Option<Uuid>) -> Result<Option<(Uuid, Reject)>, ApiError> {
    let Some(mid) = mid else { return Ok(None) };
    let shared = Arc::clone(engine);
    // a task, so that the timeout doesn't interrupt the sync
    let sync = tokio::spawn(async move { shared.is_granted(Some(mid)).await });
    tokio::select! {
        _ = sync => {}
        () = engine.ports.clock.sleep(SERVER_WAIT) => {}
    }
    let all = engine.store.attention().await.map_err(|error| storage(&error))?;
    Ok(all.iter().find(|one| one.mid == mid).and_then(|one| Some((mid, serde_json::from_str(&one.reject).ok()?))))
}

pub(crate) async fn settle(engine: &Engine, mid: Uuid) -> Result<(), ApiError> {
    engine.store.settle_attention(mid).await.map_err(|error| storage(&error))?;
    engine.announce(&[contract::Tag::Team], contract::Origin::Scheduler);
    Ok(())
}

#[handler]
async fn decide_reply(call: &Call, DecideReply { reply, decision }: DecideReply) -> Result<(), ApiError> {
    let engine = &call.engine;
    if decision == ReplyDecision::Cancel
        && let Some(view) = refused(engine).await?.into_iter().find(|view| view.id == reply)
    {
        restore_text(engine, view.conversation, ReplyDraft { text: view.text, images: view.images }).await?;
        return settle(engine, reply.uuid()).await;
    }
    let Record::Post(post) = engine.record(Key::Post(reply)).await? else { return Err(Reject::NotFound.into()) };
    let conversation = post.draft.reply_to.as_ref().ok_or(Reject::NotFound)?.conversation;
    let job = JobId::of(reply, *post.deliveries.first().ok_or(Reject::NotFound)?);
    let decision = match decision {
        ReplyDecision::Cancel => return cancel(engine, conversation, post).await,
        ReplyDecision::Retry => Decision::PublishNow,
        ReplyDecision::MarkAsSent => Decision::ItIsThere { url: String::new() },
    };
    crate::publisher::decide::decide(engine, job, decision).await?;
    set_state(engine, conversation, State::Waiting).await;
    Ok(())
}

async fn cancel(engine: &Shared, conversation: ConversationId, post: Post) -> Result<(), ApiError> {
    let done = engine.mutate(Mutation::Reply(ReplyChange::Cancel { post: post.id, author: post.author })).await?;
    let typed = read_draft(engine, conversation).await?;
    let part = post.draft.base.parts.into_iter().next().unwrap_or_default();
    restore_text(engine, conversation, ReplyDraft { text: part.text, images: part.images }).await?;
    if let Some((mid, reject)) = refusal(engine, done.mid).await? {
        save_draft(engine, conversation, &typed).await?;
        settle(engine, mid).await?;
        return Err(reject.into());
    }
    set_state(engine, conversation, State::Open).await;
    Ok(())
}

/// Puts a reply's text before whatever has been typed since.
async fn restore_text(engine: &Engine, conversation: ConversationId, mut draft: ReplyDraft) -> Result<(), ApiError> {
    let typed = read_draft(engine, conversation).await?;
    if !draft.text.contains(typed.text.trim()) {
        draft.text = format!("{}\n\n{}", draft.text, typed.text);
    }
    draft.images.retain(|image| !typed.images.contains(image));
    draft.images.extend(typed.images);
    save_draft(engine, conversation, &draft).await
}

impl Engine {
    /// Removes the texts of a conversation's replies, for retention and erasure. One that is being sent stays.
    pub(crate) async fn forget_replies(&self, conversation: ConversationId) -> Result<(), ApiError> {
        let replies = self.store.replies_in(conversation).await.map_err(|error| storage(&error))?;
        if !replies.is_empty() {
            self.store.forget_reply_history(conversation).await.map_err(|error| storage(&error))?;
        }
        for reply in replies.into_iter().filter(|reply| !reply.deleted) {
            let forget = Mutation::Reply(ReplyChange::Forget { post: reply.id, author: reply.author });
            if let Err(reject) = self.try_mutate(&forget, Note::default()).await? {
                tracing::info!(refusal = %reject, "a reply was not removed with its conversation");
            }
        }
        for view in refused(self).await?.into_iter().filter(|view| view.conversation == conversation) {
            settle(self, view.id.uuid()).await?;
        }
        Ok(())
    }
}
