//! Reads and writes a persona's wishes. A client's comment counts as one, and is stored only once something has become of it.

use std::collections::BTreeSet;

use assistant::week::changes::{Label, Planned};
use contract::ApiError;
use domain::clearance::Obstacle;
use domain::document::client_rejections::{ClientRejections, Rejection};
use domain::document::client_review::ShownPost;
use domain::document::post_wish::{Asker, PostWish, State, Wish};
use domain::document::{Change, Write};
use domain::id::{DocumentId, PersonaId, PostId};
use domain::{Key, Mutation, Record};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_delivery::clearance::obstacles;
use jiff::Timestamp;

use crate::planner::news_items::documents;
use crate::planner::stored::{self, Entry};

/// Two posts a day. Later ones can still be changed from their own menus.
const NAMED_MAX: usize = 14;

#[derive(Debug, Clone)]
pub(super) struct Stored {
    pub id: DocumentId,
    pub body: PostWish,
    pub updated_at: Timestamp,
}

impl Stored {
    pub(super) fn is_waiting(&self) -> bool {
        self.body.state == State::Waiting
    }

    pub(super) fn is_users(&self, engine: &Engine) -> bool {
        self.body.asker == Some(Asker::Member { person: engine.person })
    }

    /// Returns the undo, newest first.
    pub(super) async fn set(&self, engine: &Engine, state: State) -> Result<Vec<u64>, ApiError> {
        save(engine, self.id, &PostWish { state, ..self.body.clone() }).await
    }
}

/// A post that can still be changed, with its wishes, oldest first.
#[derive(Debug, Clone)]
pub(super) struct Wished {
    pub entry: Entry,
    pub wishes: Vec<Stored>,
}

/// Adds or replaces a wish. Returns the undo, newest first.
#[boxed::boxed]
pub(in crate::planner) async fn save(engine: &Engine, id: DocumentId, body: &PostWish) -> Result<Vec<u64>, ApiError> {
    let writes = match engine.store.record(Key::Document(id)).await.map_err(storage)? {
        // after an undo
        Some(Record::Document(old)) if old.deleted => {
            vec![Write { change: Change::Restore, ..Write::delete::<PostWish>(id) }, Write::edit(id, body, None)]
        }
        Some(_) => vec![Write::edit(id, body, None)],
        None => vec![Write::add(id, body)],
    };
    let mut undo = Vec::new();
    for write in writes {
        undo.splice(0..0, engine.mutate(Mutation::WriteDocument(write)).await?.undo());
    }
    Ok(undo)
}

/// The entry with the time at which it goes out. `None` if it is discarded, or has begun to go out.
pub(super) fn changeable(mut entry: Entry) -> Option<Entry> {
    if entry.is_open() {
        return Some(entry);
    }
    entry.time = entry.post.schedule.clone().filter(|_| !entry.post.deleted && entry.post.status.is_ahead())?;
    Some(entry)
}

/// The persona's planned posts that can be changed.
#[boxed::boxed]
pub(in crate::planner) async fn post_ids(engine: &Engine, persona: PersonaId) -> Result<Vec<PostId>, ApiError> {
    let entries = stored::recent(engine, Some(persona)).await?;
    Ok(entries.into_iter().filter_map(changeable).map(|entry| entry.post.id).collect())
}

/// The posts with a wish that nobody has dropped. Like touched drafts, they stay when the week gets shorter.
#[boxed::boxed]
pub(in crate::planner) async fn wished_posts(
    engine: &Engine,
    persona: PersonaId,
) -> Result<BTreeSet<PostId>, ApiError> {
    let wishes = documents::<PostWish>(engine, persona).await?.into_iter().map(|wish| wish.text);
    Ok(wishes.filter(|wish| wish.state != State::Dropped).filter_map(|wish| wish.post).collect())
}

/// The posts that a note may be about, by time.
pub(in crate::planner) fn coming(engine: &Engine, entries: impl Iterator<Item = Entry>) -> Vec<Entry> {
    let mut coming = Vec::from_iter(entries.filter_map(changeable).filter(|entry| entry.time.at > engine.now()));
    coming.sort_by_key(|entry| entry.time.at);
    coming.truncate(NAMED_MAX);
    coming
}

pub(in crate::planner) fn planned(entry: &Entry, wishes: impl IntoIterator<Item = DocumentId>) -> Planned {
    let label = Label::new(entry.post.id, &entry.post.draft, wishes);
    Planned { label, local: entry.time.local, title: entry.post.draft.shown_title() }
}

/// All of the persona's planned posts that can be changed, by time.
#[boxed::boxed]
pub(super) async fn all(engine: &Engine, persona: PersonaId) -> Result<Vec<Wished>, ApiError> {
    let stored = documents::<PostWish>(engine, persona).await?;
    let rejections = engine.document::<ClientRejections>(ClientRejections::id_of(persona)).await?;
    let rejections = rejections.map(|stored| stored.text.rejections).unwrap_or_default();
    let mut all = Vec::new();
    for entry in stored::recent(engine, Some(persona)).await?.into_iter().filter_map(changeable) {
        let own = stored.iter().filter(|wish| wish.text.post == Some(entry.post.id));
        let mut wishes = Vec::from_iter(own.map(|wish| Stored {
            id: wish.id,
            body: wish.text.clone(),
            updated_at: wish.updated_at,
        }));
        let mut comments = comments(engine, &entry, &rejections).await?;
        comments.retain(|comment| wishes.iter().all(|wish| wish.id != comment.id));
        wishes.extend(comments);
        all.push(Wished { entry, wishes });
    }
    all.sort_by_key(|one| one.entry.time.at);
    Ok(all)
}

/// What the client wrote about the post as it is now, while that stops it.
#[boxed::boxed]
async fn comments(engine: &Engine, entry: &Entry, rejections: &[Rejection]) -> Result<Vec<Stored>, ApiError> {
    let post = &entry.post;
    let is_about_it = |rejection: &&Rejection| {
        rejection.of.post == post.id
            && !rejection.comment.is_empty()
            && rejection.of.hash == ShownPost::of(post).map(|shown| shown.hash)
    };
    let wish = |rejection: &Rejection| Stored {
        id: DocumentId::of(&format!("post_wish/{}", rejection.id), post.id.uuid()),
        body: PostWish {
            persona: Some(entry.persona),
            post: Some(post.id),
            wish: Some(Wish::Words(rejection.comment.clone())),
            asker: Some(Asker::Client { rejection: rejection.id }),
            ..PostWish::default()
        },
        updated_at: rejection.at,
    };
    let comments = Vec::from_iter(rejections.iter().filter(is_about_it).map(wish));
    if comments.is_empty() {
        return Ok(comments);
    }
    let obstacle = obstacles(engine, &[post]).await?.of_post(post.id);
    Ok(if matches!(obstacle, Some(Obstacle::ClientRejected { .. })) { comments } else { Vec::new() })
}
