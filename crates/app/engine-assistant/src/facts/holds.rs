//! Holds the posts that a change made wrong after their sign-off, and releases them once they are right again.
//!
//! It compares what is stored, so it can run any number of times and on any computer. A post remembers the changes that held it.

use std::collections::{BTreeMap, BTreeSet};

use contract::facts::{Contradiction, HeldPost};
use contract::{ApiError, Origin, Tag};
use domain::document::event_calendar::EventCalendar;
use domain::document::fact::Fact;
use domain::document::news::News;
use domain::document::{Document, Typed};
use domain::hash::ContentHash;
use domain::id::{PersonaId, PostId};
use domain::mutation::PostsChange;
use domain::outdated::{Contradicted, FactChange, OutdatedHold};
use domain::post::Post;
use domain::series::Series;
use domain::team::Right;
use domain::{Mutation, Record, shown};
use engine_core::blocking::blocking;
use engine_core::engine::{Engine, History, Note, Shared};
use engine_core::errors::storage;
use jiff::Timestamp;
use tokio::sync::Mutex;

use super::changes::{Recorded, recorded};
use super::confirmed::Confirmed;
use super::correction::Correction;
use super::progress::array;
use super::{Checked, indexed, news, outdated, stored, today};

/// The setting with the first start of a version that holds posts.
const SINCE: &str = "holds_outdated_since";
/// A mutation names each post's changes, and must fit in one push.
const POSTS_AT_ONCE: usize = 100;
// `NOT IN` repeats the condition of the index.
const ON_HOLD: &str = "SELECT json_group_array(id) FROM post INDEXED BY post_pending \
    WHERE ifnull(persona, owners) = ?1 AND deleted = 0 \
    AND status NOT IN ('draft', 'published') AND status IN ('held', 'in_review') \
    AND data ->> '$.outdated.open' IS NOT NULL";
const DELETED_SOURCES: &str = "SELECT json_group_array(json(data)) FROM document \
    WHERE type IN ('fact', 'event_calendar') AND deleted = 1 AND data ->> '$.body.persona' = ?1";

/// Held during an update, so that two of them don't report the same post.
#[derive(Debug, Default)]
struct Updating(Mutex<()>);

pub async fn note_first_start(engine: &Engine) {
    if let Err(error) = since(engine).await {
        tracing::warn!(error.code = ?error.code, "the first start could not be noted");
    }
}

async fn since(engine: &Engine) -> Result<Timestamp, ApiError> {
    let now = engine.now();
    // a clock that was ahead mustn't turn holds off
    if let Some(since) = engine.keeper().setting::<Timestamp>(SINCE).await?.filter(|since| *since <= now) {
        return Ok(since);
    }
    engine.keeper().put_setting(SINCE, &now).await?;
    Ok(now)
}

/// Makes up for an interrupted update. In a team it also follows sync, which may bring a change and a post together.
pub async fn watch(engine: &Shared) {
    if engine.sample {
        return;
    }
    loop {
        let mut events = engine.events.subscribe();
        if let Err(error) = update_all(engine).await {
            tracing::warn!(error.code = ?error.code, "outdated posts could not be put on hold");
        }
        if engine.team.is_none() {
            return std::future::pending().await;
        }
        engine_core::events::changed(&mut events, &[Tag::Documents]).await;
    }
}

async fn update_all(engine: &Engine) -> Result<(), ApiError> {
    for persona in engine.store.personas().await.map_err(storage)?.iter().filter(|persona| !persona.deleted) {
        update(engine, persona.id).await?;
    }
    Ok(())
}

pub async fn update(engine: &Engine, persona: PersonaId) -> Result<(), ApiError> {
    if engine.team.is_some() && !engine.may(Right::Content).await? {
        return Ok(());
    }
    let _alone = engine.state::<Updating>().0.lock().await;
    let mut facts = stored(engine, persona).await?;
    news::drop_expired(&mut facts, today(engine));
    let calendars = engine_planning::dates::calendars_of(engine, persona).await?;
    let business = news::business_name(engine, persona).await?;
    let since = since(engine).await?;
    let changes = blocking(move || recorded(&facts, &calendars, &business, since)).await?;
    let mut found = BTreeMap::new();
    let mut ids: Vec<PostId> = array(engine, ON_HOLD, vec![persona.to_string().into()]).await?;
    if !ids.is_empty() || changes.iter().any(|change| change.at.is_some()) {
        found = outdated::caused_by_changes(engine, persona).await?;
        ids.extend(found.keys());
    }
    if ids.is_empty() {
        return Ok(());
    }
    let posts = engine.store.changed_posts_ahead(Some(persona), i64::MAX, &ids).await.map_err(storage)?;
    let confirmed = Confirmed::read(engine, persona).await?;
    for (post, contradictions) in &mut found {
        confirmed.settle(*post, contradictions);
    }
    found.retain(|_, contradictions| !contradictions.is_empty());
    hold(engine, &posts, &found, &changes).await?;
    let right: Vec<&Post> = posts.iter().filter(|post| !found.contains_key(&post.id)).collect();
    release(engine, persona, &right, &changes).await
}

/// When a person last decided that the post should say this. Sendoff itself signs off a recurring post's later occurrences.
fn decided_at(post: &Post, series: &[Series]) -> Option<Timestamp> {
    let own = series.iter().find(|series| series.takes_along(post) && series.draft == post.draft);
    let signed_at = post.sign_off.as_ref()?.at;
    Some(own.map_or(signed_at, |series| series.created_at.min(signed_at)))
}

/// The changes that were waived for the occurrence before this one, which also count for an occurrence that was made since.
async fn inherited(engine: &Engine, post: &Post, series: &[Series]) -> Result<BTreeSet<FactChange>, ApiError> {
    let Some(own) = series.iter().find(|series| series.takes_along(post)) else { return Ok(BTreeSet::new()) };
    let earlier = own.made.iter().map(|made| made.post).take_while(|id| *id != post.id);
    let earlier = engine.store.posts(&Vec::from_iter(earlier)).await.map_err(storage)?.into_values();
    let marked = earlier.filter(|other| other.outdated.is_some() && other.created_at < post.created_at);
    let last = marked.max_by_key(|other| other.place.as_ref().map(|place| place.local));
    Ok(last.and_then(|other| other.outdated).map(|state| state.waived).unwrap_or_default())
}

/// `posts` are soonest first, so the most urgent are held first.
async fn hold(
    engine: &Engine,
    posts: &[Post],
    found: &BTreeMap<PostId, Vec<Contradiction>>,
    changes: &[Recorded],
) -> Result<(), ApiError> {
    let series = engine.store.all_series().await.map_err(storage)?;
    let mut wanted = Vec::new();
    for post in posts {
        let Some((contradictions, decided_at)) = found.get(&post.id).zip(decided_at(post, &series)) else { continue };
        let state = post.outdated.clone().unwrap_or_default();
        // a team's sign-off has the time at which the server got it, which doesn't say what its signer knew
        let was_unknown = |at: Timestamp| engine.team.is_some() || decided_at <= at;
        let came_later = |change: &FactChange| {
            changes.iter().any(|known| known.old == change.old && known.at.is_some_and(was_unknown))
        };
        let held_before = |change: &FactChange| {
            let open = state.open.iter().flat_map(|open| &open.changes);
            open.chain(&state.resolved).any(|known| known.old == change.old)
        };
        let named = contradictions.iter().filter_map(|one| one.change).filter(|change| !state.is_open(change));
        let mut new: BTreeSet<FactChange> =
            named.filter(|change| came_later(change) || held_before(change)).take(OutdatedHold::CHANGES_MAX).collect();
        if !new.is_empty() && post.outdated.is_none() {
            new = &new - &inherited(engine, post, &series).await?;
        }
        if !new.is_empty() {
            wanted.push((post, contradictions, Contradicted { seen: post.seen(), changes: new }));
        }
    }
    let mut held = Vec::new();
    for batch in wanted.chunks(POSTS_AT_ONCE) {
        let found: BTreeMap<_, _> = batch.iter().map(|(post, _, found)| (post.id, found.clone())).collect();
        let now_held = apply(engine, found.keys().copied().collect(), PostsChange::HoldOutdated { found }).await?;
        let stopped = batch.iter().filter(|(post, ..)| !post.held && now_held.contains(&post.id));
        held.extend(stopped.map(|(post, contradictions, _)| HeldPost {
            post: post.id,
            title: post.draft.shown_title(),
            due_at: post.schedule.as_ref().map(|schedule| schedule.at),
            contradictions: Vec::clone(contradictions),
        }));
    }
    engine.report_held(held);
    Ok(())
}

/// No change contradicts these `posts` any more. That alone doesn't make them right: their item may have left the price list.
async fn release(engine: &Engine, persona: PersonaId, posts: &[&Post], changes: &[Recorded]) -> Result<(), ApiError> {
    // one that has missed its time waits for a person
    let ahead = posts.iter().filter(|post| post.schedule.as_ref().is_some_and(|schedule| schedule.at > engine.now()));
    let held: Vec<_> = ahead.filter_map(|post| Some((post, post.outdated.as_ref()?.open.as_ref()?))).collect();
    if held.is_empty() {
        return Ok(());
    }
    let facts = indexed(engine, persona).await?;
    let deleted = in_deleted_sources(engine, persona).await?;
    let stands = |change: &FactChange| {
        let is_restored =
            |known: &Recorded| known.value.as_ref().is_some_and(|(subject, old)| facts.index.restores(subject, old));
        let mut known = changes.iter().filter(|known| known.old == change.old).peekable();
        if known.peek().is_some() { !known.any(is_restored) } else { deleted.contains(&change.old) }
    };
    let right = held.into_iter().filter(|(post, open)| post.seen() != open.seen || !open.changes.iter().any(stands));
    let right: Vec<_> = right.map(|(post, open)| (post.id, open.changes.clone())).collect();
    for batch in right.chunks(POSTS_AT_ONCE) {
        let resolved: BTreeMap<_, _> = batch.iter().cloned().collect();
        apply(engine, resolved.keys().copied().collect(), PostsChange::ReleaseOutdated { resolved }).await?;
    }
    Ok(())
}

/// Deleting a price list or a calendar doesn't take its changes back. Deleting news does.
async fn in_deleted_sources(engine: &Engine, persona: PersonaId) -> Result<BTreeSet<ContentHash>, ApiError> {
    let deleted: Vec<Document> = array(engine, DELETED_SOURCES, vec![persona.to_string().into()]).await?;
    let documents: Vec<_> = deleted.into_iter().map(|document| Document { deleted: false, ..document }).collect();
    let mut facts: Vec<Typed<Fact>> = documents.iter().filter_map(Document::read).collect();
    facts.retain(|fact| News::of(&fact.text).is_none());
    let calendars: Vec<Typed<EventCalendar>> = documents.iter().filter_map(Document::read).collect();
    Ok(recorded(&facts, &calendars, "", Timestamp::MIN).into_iter().map(|change| change.old).collect())
}

/// Returns the posts that are on hold afterwards.
async fn apply(engine: &Engine, posts: Vec<PostId>, change: PostsChange) -> Result<BTreeSet<PostId>, ApiError> {
    let keys = engine.fresh_keys(posts.len())?;
    let mutation = Mutation::ChangePosts { posts, change, seen: BTreeMap::new(), keys };
    let done = match engine.try_mutate(&mutation, Note { history: History::Unlisted, ..Note::default() }).await? {
        Ok(done) => done,
        Err(reject) => {
            tracing::info!(%reject, "outdated posts stay as they are");
            return Ok(BTreeSet::new());
        }
    };
    engine.announce(&[Tag::Posts, Tag::Jobs], Origin::Scheduler);
    let held = done.writes.iter().filter_map(|record| match record {
        Record::Post(post) if post.held => Some(post.id),
        _ => None,
    });
    Ok(held.collect())
}

/// `None` unless the post is on hold for values that can simply be replaced.
pub async fn correction(engine: &Engine, post: &Post) -> Result<Option<Correction>, ApiError> {
    let is_held = post.outdated_hold().is_some() && post.is_signed();
    let Some(persona) = post.persona_of_facts().filter(|_| is_held) else { return Ok(None) };
    let text = shown::statements(&post.draft, &engine.file_texts(&post.draft.images()).await?);
    let day = post.schedule.as_ref().map(|schedule| schedule.local.date());
    let facts = indexed(engine, persona).await?;
    let post = post.clone();
    blocking(move || {
        let check = |text: &str| facts.conflicts(text, day, &mut Checked::default());
        let mut found = check(&text);
        outdated::drop_waived(&post, &mut found);
        Correction::new(&text, &found, check)
    })
    .await
}
