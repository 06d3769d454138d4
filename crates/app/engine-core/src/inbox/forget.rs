//! Retention, erasure, and the removal of what a member may no longer see.

use contract::inbox::EraseConversation;
use contract::{ApiError, Code, Origin, Tag};
use domain::Reject;
use domain::id::{AccountId, ConversationId, MessageId};
use domain::inbox::Rights;
use domain::privacy::Cutoffs;
use jiff::Timestamp;
use store::bulk::{Batch, Table};
use uuid::Uuid;
use wire::inbox::Body;

use super::tables::{BY_ID, CONVERSATIONS, MESSAGES, STATES, UNSENT, WORDS, Writer, author_key};
use super::undo::UNDO;
use crate::dispatch::{Call, handler};
use crate::engine::Engine;
use crate::errors::storage;
use crate::metrics::{json, text};

/// The setting that holds the cutoff of an organisation's retention.
pub(super) const KEPT_SINCE: &str = "inbox_kept_since";
const DRAFTS: Table<0> = Table::new("reply_draft", []);
const BY_CONVERSATION: &str = "conversation IN (SELECT value FROM json_each(?))";
const BY_OWNER: &str = "owner IN (SELECT value FROM json_each(?))";

/// Deletes the unsent drafts of these conversations, and the undo history, which can hold their notes.
pub(super) fn local_copies(batch: &mut Batch, owners: &[Uuid]) {
    batch.delete(&DRAFTS, BY_CONVERSATION, vec![json(&owners)]);
    batch.delete(&UNDO, "EXISTS (SELECT 1 FROM json_each(?) WHERE instr(data, value))", vec![json(&owners)]);
}

impl Engine {
    /// Conversations whose last message is older aren't kept.
    pub(super) async fn inbox_kept_since(&self) -> Result<Option<Timestamp>, ApiError> {
        if self.team.is_some() {
            let stored = self.store.setting(KEPT_SINCE).await.map_err(|error| storage(&error))?;
            return Ok(stored.and_then(|since| serde_json::from_value(since).ok()));
        }
        Ok(Cutoffs::of(self.personal_retention().await?, self.now()).messages)
    }

    pub(crate) async fn expired_conversations(&self, kept_since: Option<Timestamp>) -> Result<Vec<Uuid>, ApiError> {
        let Some(since) = kept_since else { return Ok(Vec::new()) };
        let sql = "SELECT conversation FROM bulk_inbox_message GROUP BY conversation HAVING max(at) < ?1";
        self.metric_rows(sql, vec![since.as_second().into()], |row| row.parsed()).await
    }

    #[boxed::boxed]
    pub(crate) async fn forget_expired_conversations(&self) -> Result<(), ApiError> {
        let Some(since) = self.inbox_kept_since().await? else { return Ok(()) };
        let expired = || self.expired_conversations(Some(since));
        for id in expired().await? {
            if let Err(error) = Box::pin(self.forget_replies(ConversationId::new(id))).await {
                tracing::info!(error.code = ?error.code, "the replies of an expired conversation weren't removed here");
            }
        }
        let mut writer = self.inbox_writer().await?;
        let expired = expired().await?;
        writer.batch.delete(&UNSENT, BY_OWNER, vec![json(&expired)]);
        local_copies(&mut writer.batch, &expired);
        self.drop_threads(writer, &expired).await
    }

    pub(super) async fn forget_hidden_conversations(&self, rights: &Rights) -> Result<(), ApiError> {
        let mut writer = self.inbox_writer().await?;
        let sql =
            "SELECT conversation, account FROM bulk_inbox_message UNION SELECT owner, account FROM bulk_inbox_state";
        let mut all =
            self.metric_rows(sql, Vec::new(), |row| Ok((row.parsed::<Uuid>()?, row.parsed::<AccountId>()?))).await?;
        all.retain(|(owner, account)| {
            !rights.sees(*account, (*owner != account.uuid()).then_some(ConversationId::new(*owner)))
        });
        let hidden: Vec<Uuid> = all.into_iter().map(|(owner, _)| owner).collect();
        if !hidden.is_empty() {
            writer.batch.delete(&UNDO, "1", Vec::new());
            crate::teams::compact_later(self).await?;
        }
        self.drop_threads(writer, &hidden).await
    }

    /// On this computer only. Notes and marks that wait for the server stay.
    async fn drop_threads(&self, mut writer: Writer<'_>, owners: &[Uuid]) -> Result<(), ApiError> {
        if owners.is_empty() {
            return Ok(());
        }
        writer.removes_words = true;
        let batch = &mut writer.batch;
        batch.delete(&MESSAGES, BY_CONVERSATION, vec![json(&owners)]);
        let sent = "owner IN (SELECT value FROM json_each(?)) AND (owner, key) NOT IN (SELECT owner, key FROM bulk_inbox_unsent)";
        batch.delete(&STATES, sent, vec![json(&owners)]);
        batch.delete(&CONVERSATIONS, BY_ID, vec![json(&owners)]);
        batch.delete(&WORDS, BY_ID, vec![json(&owners)]);
        Box::pin(writer.commit()).await?;
        self.announce(&[Tag::Inbox], Origin::Scheduler);
        Ok(())
    }

    async fn erase_conversation(&self, id: ConversationId) -> Result<(), ApiError> {
        let thread = self.inbox_thread(id.uuid()).await?;
        let Some(account) = thread.account() else { return Ok(()) };
        let messages: Vec<MessageId> = thread.messages().iter().map(|message| message.id).collect();
        // the conversation goes last, so that an interrupted erasure can be repeated
        Box::pin(self.forget_replies(id)).await?;
        Box::pin(self.remove_stored_replies(account, &messages)).await?;
        let mut writer = self.inbox_writer().await?;
        writer.load(vec![id.uuid()]).await?;
        let keys: Vec<String> = writer.thread(id.uuid()).0.keys().cloned().collect();
        for key in keys {
            writer.set(account, Some(id), Body::Erased { key, at: self.now() });
        }
        writer.commit().await.map(drop)
    }
}

#[handler]
async fn erase_conversation(call: &Call, request: EraseConversation) -> Result<(), ApiError> {
    let (engine, conversation) = (&call.engine, call.engine.conversation(request.conversation).await?);
    if !engine.inbox_access().await?.rights.erase {
        return Err(Reject::NotPermitted.into());
    }
    if engine.team.is_some() && Box::pin(engine.privacy_request("GET", "/privacy", None)).await?.retention.hold {
        return Err(ApiError::new(Code::Forbidden, "Nothing can be erased during a legal hold."));
    }
    super::share(engine).await?;
    let sql = "SELECT id FROM bulk_inbox_conversation WHERE id = ?1 OR (?2 AND author = ?3) ORDER BY id = ?1";
    let values = vec![text(conversation.id), request.all_from_author.into(), author_key(&conversation).into()];
    for id in engine.metric_rows(sql, values, |row| row.parsed()).await? {
        Box::pin(engine.erase_conversation(id)).await?;
    }
    super::share_quietly(engine).await;
    crate::metrics::share_quietly(engine).await;
    Ok(())
}
