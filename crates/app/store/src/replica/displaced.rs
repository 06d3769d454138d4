//! Keeps a person's planned draft as a draft of its own when a pull gives its slot to a colleague's.

use std::collections::BTreeMap;

use domain::id::{DocumentId, PostId};
use domain::planning::{SlotDraft, posts_changed_by};
use domain::{Key, Mutation, Record};
use jiff::Timestamp;
use sea_orm::{ConnectionTrait, DatabaseTransaction};

use super::pending::{self, Pending, PendingEntry};
use super::statement;
use crate::error::StoreError;
use crate::table;

/// The planned drafts that are worth keeping, as they were before a pull, each with its pending changes.
pub(super) struct Claims(Vec<(SlotDraft, Vec<Pending>)>);

async fn slot_draft(db: &impl ConnectionTrait, post: PostId) -> Result<Option<SlotDraft>, StoreError> {
    let Some(Record::Post(post)) = table::load(db, Key::Post(post)).await? else { return Ok(None) };
    let beside: BTreeMap<_, _> = table::load_all(db, SlotDraft::keys(&post)).await?.into_iter().collect();
    Ok(Some(SlotDraft::read(&post, |key| beside.get(&key)?.as_ref())))
}

impl Claims {
    #[boxed::boxed]
    pub(super) async fn read(db: &DatabaseTransaction) -> Result<Self, StoreError> {
        let mut changed = BTreeMap::<PostId, Vec<Pending>>::new();
        // a doubtful change isn't in the draft, and returns to its author if the server refuses it
        for pending in pending::all(db).await?.into_iter().filter(|pending| !pending.doubtful) {
            for post in pending.mutation().iter().flat_map(posts_changed_by) {
                changed.entry(post).or_default().push(Pending { body: String::new(), ..pending.clone() });
            }
        }
        let mut claims = Vec::new();
        for (post, changes) in changed {
            let draft = slot_draft(db, post).await?.filter(|draft| !draft.post.deleted && draft.is_worth_keeping());
            claims.extend(draft.map(|draft| (draft, changes)));
        }
        Ok(Self(claims))
    }

    /// Queues a new draft for each that has lost its slot, in place of its refused edits. Returns how many of those there were,
    /// or `None` if no draft was displaced.
    #[boxed::boxed]
    pub(super) async fn keep_displaced(
        self,
        db: &DatabaseTransaction,
        now: Timestamp,
    ) -> Result<Option<u32>, StoreError> {
        #[cfg(feature = "planted")]
        if domain::planted::is(domain::planted::Planted::DisplacedIsDropped) {
            return Ok(None);
        }
        let mut settled = None;
        for (draft, changes) in self.0 {
            if !draft.is_displaced_by(slot_draft(db, draft.post.id).await?.as_ref()) {
                continue;
            }
            enqueue_copy(db, draft, &changes, now).await?;
            let count = settled.get_or_insert(0);
            for change in changes {
                let sql = "DELETE FROM attention WHERE mid = ? AND name = 'edit_draft'";
                let done = db.execute_raw(statement(sql, [change.mid.to_string().into()])).await?;
                *count += u32::from(done.rows_affected() > 0);
            }
        }
        Ok(settled)
    }
}

async fn enqueue_copy(
    db: &impl ConnectionTrait,
    draft: SlotDraft,
    changes: &[Pending],
    now: Timestamp,
) -> Result<(), StoreError> {
    let post = draft.displaced_id();
    let Some(newest) = changes.iter().max_by_key(|change| change.v) else { return Ok(()) };
    let mid = DocumentId::of(&post.to_string(), newest.mid).uuid();
    let is_waiting = pending::one(db, "mid", mid.to_string().into()).await?.is_some();
    if is_waiting || table::load(db, Key::Post(post)).await?.is_some() {
        return Ok(());
    }
    let mutation = Mutation::CreatePost { post, draft: draft.post.draft };
    pending::enqueue(db, &PendingEntry { mid, v: newest.v, mutation, post: Some(post), made_at: now }).await
}
