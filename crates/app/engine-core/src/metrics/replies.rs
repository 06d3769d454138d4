//! A post's public replies in Insights. The inbox reads them; the copy that is kept with the figures is for members who
//! have no inbox, by their role or their version.

use analytics::merge;
use contract::ApiError;
use domain::account::Account;
use domain::id::{AccountId, MeasuredId, MessageId};
use domain::inbox::{Message, Target};
use domain::metrics::{MeasuredPost, PostReply};
use domain::post::Visibility;
use networks::inbox::Thread;
use wire::metrics::CountedReplies;

use super::tables::{Changes, text};
use crate::engine::Engine;

fn without(mut replies: Vec<PostReply>, others: &[PostReply]) -> Vec<PostReply> {
    replies.retain(|reply| others.iter().all(|other| other.remote_id != reply.remote_id));
    replies
}

impl Engine {
    /// Returns the inbox's messages that have gone from the thread.
    pub(super) async fn store_replies(
        &self,
        account: &Account,
        post: &MeasuredPost,
        thread: Thread,
    ) -> Result<Vec<Target>, ApiError> {
        let public = thread.messages.iter().filter(|message| {
            !message.is_own && !message.target.is_direct() && message.target.visibility != Visibility::Private
        });
        let replies = public.map(|message| PostReply {
            remote_id: message.target.id.clone(),
            handle: message.target.author_handle.clone(),
            name: message.author_name.clone(),
            text: message.text.clone(),
            at: message.at,
            url: message.url.clone(),
        });
        let mut replies: Vec<PostReply> = replies.collect();
        let mut missing = without(self.stored_replies(post.id).await?.unwrap_or_default().replies, &replies);
        if !thread.is_complete {
            replies.append(&mut missing);
        }
        let mut gone = Vec::new();
        for reply in missing {
            // a thread also leaves out what the account has hidden or blocked
            let stored = self.message(MessageId::of(account.id, &reply.remote_id)).await?;
            gone.extend(stored.filter(|message| !message.hidden && !message.blocked).map(|message| message.target));
        }
        Box::pin(self.ingest_thread(account.id, thread.messages, Vec::new())).await?;
        let (counted, replies) =
            (post.figures.replies.unwrap_or(0), self.remaining_replies(account.id, replies).await?);
        let mut changes = Changes::default();
        changes.replies(post, &CountedReplies { counted, replies });
        self.commit_metrics(changes).await.map(|()| gone)
    }

    /// The inbox's messages, and the stored replies that it doesn't have. Oldest first.
    pub(super) async fn replies_to(&self, post: &MeasuredPost) -> Result<Vec<PostReply>, ApiError> {
        let sql = "SELECT data FROM bulk_inbox_message WHERE about = ?1 AND +account = ?2 AND kind = 'reply' \
            AND NOT own AND NOT deleted AND data ->> '$.public' ORDER BY at DESC LIMIT ?3";
        let values = vec![text(&post.remote_id), text(post.account), (PostReply::KEPT_MAX as i64).into()];
        let current = self.metric_rows(sql, values, |row| {
            let Message { remote_id, author, text, at, url, .. } = row.json()?;
            Ok(PostReply { remote_id, handle: author.handle, name: author.name, text, at, url })
        });
        let current = current.await?;
        let stored = without(self.stored_replies(post.id).await?.unwrap_or_default().replies, &current);
        self.remaining_replies(post.account, [stored, current].concat()).await
    }

    /// Without those that were deleted or erased.
    async fn remaining_replies(
        &self,
        account: AccountId,
        mut replies: Vec<PostReply>,
    ) -> Result<Vec<PostReply>, ApiError> {
        let ids: Vec<MessageId> = replies.iter().map(|reply| MessageId::of(account, &reply.remote_id)).collect();
        let gone = self.gone_messages(&ids).await?;
        replies.retain(|reply| !gone.contains(&MessageId::of(account, &reply.remote_id)));
        Ok(merge::clean_replies(&replies))
    }

    pub(crate) async fn remove_stored_replies(&self, account: AccountId, erased: &[MessageId]) -> Result<(), ApiError> {
        let _lock = self.lock_metrics().await?;
        let sql = "SELECT r.id, r.counted, r.data FROM bulk_metric_replies r JOIN bulk_metric_post m ON m.id = r.id \
            WHERE m.account = ?1";
        let stored = self.metric_rows(sql, vec![text(account)], |row| {
            Ok((row.parsed::<MeasuredId>()?, CountedReplies { counted: row.total()?, replies: row.json()? }))
        });
        let mut changes = Changes::default();
        for (id, mut kept) in stored.await? {
            let before = kept.replies.len();
            kept.replies.retain(|reply| !erased.contains(&MessageId::of(account, &reply.remote_id)));
            if kept.replies.len() < before
                && let Some(post) = self.measured_posts(&[id]).await?.pop()
            {
                changes.replies(&post, &kept);
            }
        }
        self.commit_metrics(changes).await
    }
}
