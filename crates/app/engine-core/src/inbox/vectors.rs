//! The embeddings of messages, which sorting uses where the model is installed. They stay on this computer.

use contract::ApiError;
use contract::inbox::Conversation;
use uuid::Uuid;

use crate::engine::Engine;
use crate::metrics::json;
use crate::sorting::Vectors;

/// Up to 200 messages without a vector, among the newest open conversations and the corrected ones.
const MISSING: &str = "SELECT conversation, data ->> '$.text' FROM bulk_inbox_message WHERE conversation IN ( \
      SELECT * FROM (SELECT id FROM bulk_inbox_conversation WHERE state = 'open' ORDER BY at DESC LIMIT 500) UNION ALL \
      SELECT * FROM (SELECT owner FROM bulk_inbox_state WHERE key = 'category' ORDER BY version DESC LIMIT 300)) \
    AND vector IS NULL AND NOT own AND data ->> '$.text' <> '' ORDER BY received_at DESC LIMIT 200";

impl Engine {
    pub(crate) async fn stored_vectors(&self, conversations: &[Uuid]) -> Result<Vectors, ApiError> {
        let sql = "SELECT data ->> '$.text', vector FROM bulk_inbox_message \
            WHERE conversation IN (SELECT value FROM json_each(?1)) AND vector IS NOT NULL";
        let rows = self.metric_rows(sql, vec![json(&conversations)], |row| Ok((row.text()?, row.bytes()?)));
        Ok(rows.await?.into_iter().collect())
    }

    /// Adds missing vectors, and returns the conversations that it sorted again. The inbox isn't locked while the model works.
    #[boxed::boxed]
    pub(crate) async fn embed_messages(&self) -> Result<Vec<Conversation>, ApiError> {
        if self.embed(Vec::new()).await.is_none() {
            return Ok(Vec::new());
        }
        let missing = self.metric_rows(MISSING, Vec::new(), |row| Ok((row.parsed::<Uuid>()?, row.text()?))).await?;
        let (conversations, texts): (Vec<Uuid>, Vec<String>) = missing.into_iter().unzip();
        let Some(vectors) = self.embed(texts.clone()).await.filter(|vectors| !vectors.is_empty()) else {
            return Ok(Vec::new());
        };
        let mut writer = self.inbox_writer().await?;
        writer.load(conversations).await?;
        writer.set_vectors(texts.into_iter().zip(vectors).collect());
        Box::pin(writer.commit()).await
    }

    /// Sorts conversations with new messages by meaning too, before anyone is told about them.
    pub(super) async fn sort_by_meaning(&self, news: &mut [Conversation]) -> Result<(), ApiError> {
        for sorted in self.embed_messages().await? {
            if let Some(conversation) = news.iter_mut().find(|conversation| conversation.id == sorted.id) {
                *conversation = sorted;
            }
        }
        Ok(())
    }
}
