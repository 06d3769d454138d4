//! The photos to take: those that planned posts lack, then a writer's for later weeks, then some that any business can take.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use contract::image_cards::FoundCard;
use contract::library::{DeleteMedia, EditMedia};
use contract::looks::ChangePhoto;
use contract::program::Saved;
use contract::shots::{ListShots, Shot, ShotPost, ShotPostState, ShotTaken, ShotView, SkipShot, TakeShot};
use contract::{ApiError, Code};
use domain::document::Typed;
use domain::document::draft_checks::Finding;
use domain::document::photo_to_take::PhotoToTake;
use domain::id::{DocumentId, MediaId, PersonaId};
use domain::job::{DAY_S, plus};
use domain::media::MediaText;
use domain::post::PostStatus;
use engine_cards::cards_shown_by_each;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::{bad_field, storage};
use engine_media::library::notes::described_only_by;

use super::stored::{self, Entry};
use super::{REST_S, WEEK_S, persona_of};

const EACH_WEEK: usize = 3;
/// A writer's shot that nobody took is out of season after this long.
const FRESH_S: i64 = 42 * DAY_S;
/// A photo that came into the library at most this long before it was given to a shot was taken for it.
const ADDED_FOR_IT_S: i64 = 600;

struct Listed {
    view: ShotView,
    /// As it is stored, or would be before it is settled.
    record: PhotoToTake,
}

impl Listed {
    /// `entry` is its post, if that can still change.
    fn new(record: PhotoToTake, entry: Option<&Entry>, photo: Option<MediaId>) -> Option<Self> {
        let Shot { what, how } = record.shot.clone();
        let title = entry.filter(|_| what.is_empty()).map(|entry| entry.proposal.topic.source.title.clone());
        let view = ShotView { id: record.id()?, what: title.unwrap_or(what), how, post: entry.map(post_of), photo };
        (!view.what.is_empty()).then_some(Self { view, record })
    }

    /// Records that it was taken or skipped.
    async fn settle(&self, engine: &Engine, photo: Option<MediaId>) -> Result<Option<u64>, ApiError> {
        let settled = PhotoToTake { settled_at: Some(engine.now()), photo, ..self.record.clone() };
        Ok(engine.save_document(Some(self.view.id), &settled, Some(&self.record)).await?.1)
    }
}

fn post_of(entry: &Entry) -> ShotPost {
    let post = &entry.post;
    let state = match post.schedule {
        None => ShotPostState::Draft,
        Some(_) if post.is_signed() => ShotPostState::Scheduled,
        Some(_) => ShotPostState::Unconfirmed,
    };
    ShotPost { id: post.id, day: post.schedule.as_ref().unwrap_or(&entry.time).local.date(), state }
}

/// The planned posts that are still to go out, soonest first.
async fn coming(engine: &Engine, persona: PersonaId) -> Result<Vec<Entry>, ApiError> {
    let time = |entry: &Entry| entry.post.schedule.as_ref().unwrap_or(&entry.time).at;
    let mut entries = stored::recent(engine, Some(persona)).await?;
    entries.retain(|entry| {
        let status = entry.post.status;
        let is_review_gone = entry.findings().any(|finding| matches!(finding, Finding::ReviewGone { .. }));
        let may_go_out = !entry.post.deleted && !is_review_gone && (status == PostStatus::Draft || status.is_ahead());
        may_go_out && time(entry) > engine.now()
    });
    entries.sort_by_key(time);
    Ok(entries)
}

/// It has no picture, or only cards without a photo.
fn lacks_photo(files: &BTreeSet<MediaId>, cards: &[FoundCard]) -> bool {
    let plain = cards.iter().filter(|found| found.card.text.slides.iter().all(|slide| slide.photo.is_none()));
    files.is_subset(&plain.flat_map(FoundCard::files).collect::<BTreeSet<_>>())
}

fn for_any_business(engine: &Engine) -> [Shot; 12] {
    let t = engine.texts().shots;
    let shots = [
        (t.work(), t.work_how()),
        (t.favourite(), t.favourite_how()),
        (t.person(), t.person_how()),
        (t.place(), t.place_how()),
        (t.tools(), t.tools_how()),
        (t.finished(), t.finished_how()),
        (t.detail(), t.detail_how()),
        (t.preparing(), t.preparing_how()),
        (t.season(), t.season_how()),
        (t.materials(), t.materials_how()),
        (t.view(), t.view_how()),
        (t.pause(), t.pause_how()),
    ];
    shots.map(|(what, how)| Shot { what: what.to_owned(), how: how.to_owned() })
}

type Stored = BTreeMap<DocumentId, Typed<PhotoToTake>>;

fn stored_or(stored: &Stored, blank: PhotoToTake) -> PhotoToTake {
    blank.id().and_then(|id| stored.get(&id)).map_or(blank, |known| known.text.clone())
}

/// The open shots without a post: a writer's newest first. One that any business can take returns after a rest, unless it was skipped.
fn for_later(engine: &Engine, persona: PersonaId, stored: &Stored) -> Vec<PhotoToTake> {
    let now = engine.now();
    let is_open = |one: &&Typed<PhotoToTake>| {
        one.text.post.is_none() && one.text.settled_at.is_none() && one.created_at > plus(now, -FRESH_S)
    };
    let mut by_writer = Vec::from_iter(stored.values().filter(is_open));
    by_writer.sort_by_key(|one| Reverse(one.created_at));
    let record = |shot| stored_or(stored, PhotoToTake { persona: Some(persona), shot, ..PhotoToTake::default() });
    let mut general = Vec::from(for_any_business(engine).map(record));
    general.retain(|one| {
        let has_rested = one.settled_at.is_none_or(|at| one.photo.is_some() && at < plus(now, -REST_S));
        has_rested && by_writer.iter().all(|listed| listed.text != *one)
    });
    general.sort_by_key(|one| one.settled_at);
    by_writer.into_iter().map(|one| one.text.clone()).chain(general).collect()
}

/// Every shot that may be taken or taken again.
struct Shots {
    of_posts: Vec<Listed>,
    for_later: Vec<Listed>,
    /// In the past seven days, oldest first.
    taken: Vec<Listed>,
}

impl Shots {
    #[boxed::boxed]
    async fn read(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let all = engine.documents::<PhotoToTake>().await?.into_iter();
        let stored: Stored = all.filter(|one| one.text.persona == Some(persona)).map(|one| (one.id, one)).collect();
        let entries = coming(engine, persona).await?;
        let mut unsettled = Vec::new();
        for entry in &entries {
            let Some(shot) = entry.proposal.topic.shot.clone() else { continue };
            let blank =
                PhotoToTake { persona: Some(persona), post: Some(entry.post.id), shot, ..PhotoToTake::default() };
            let record = stored_or(&stored, blank);
            if record.settled_at.is_none() {
                unsettled.push((entry, record));
            }
        }
        let files = Vec::from_iter(unsettled.iter().map(|(entry, _)| entry.post.draft.images()));
        let cards = cards_shown_by_each(engine, &files).await?;
        let mut of_posts = Vec::new();
        for ((entry, record), (files, cards)) in unsettled.into_iter().zip(files.iter().zip(&cards)) {
            if lacks_photo(files, cards) {
                of_posts.extend(Listed::new(record, Some(entry), None));
            }
        }
        let for_later = for_later(engine, persona, &stored).into_iter().filter_map(|one| Listed::new(one, None, None));
        let since = Some(plus(engine.now(), -WEEK_S));
        let mut taken = Vec::new();
        for record in stored.values().map(|one| &one.text).filter(|one| one.photo.is_some() && one.settled_at > since) {
            let entry = entries.iter().find(|entry| Some(entry.post.id) == record.post);
            taken.extend(Listed::new(record.clone(), entry, record.photo));
        }
        taken.sort_by_key(|one| one.record.settled_at);
        Ok(Self { of_posts, for_later: for_later.collect(), taken })
    }

    /// Also one that a newer post has pushed off the list while the owner was taking it.
    async fn find(engine: &Engine, persona: PersonaId, id: DocumentId) -> Result<Listed, ApiError> {
        let Self { of_posts, for_later, taken } = Self::read(engine, persona).await?;
        let found = of_posts.into_iter().chain(for_later).chain(taken).find(|one| one.view.id == id);
        found.ok_or_else(|| ApiError::new(Code::NotFound, engine.texts().shots.gone()))
    }
}

#[handler]
async fn list_shots(call: &Call, command: ListShots) -> Result<Vec<ShotView>, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let Shots { of_posts, for_later, taken } = Shots::read(&call.engine, persona).await?;
    let room = EACH_WEEK.saturating_sub(of_posts.len() + taken.len());
    let open = of_posts.into_iter().take(EACH_WEEK).chain(for_later.into_iter().take(room));
    Ok(open.chain(taken).map(|one| one.view).collect())
}

/// Gives the photo the shot's words as its alt text, unless it has one.
async fn describe(call: &Call, photo: MediaId, what: &str) -> Result<Option<u64>, ApiError> {
    let file = call.engine.store.media(&[photo]).await.map_err(storage)?.pop();
    let file =
        file.filter(|file| !file.deleted && call.shows(None, &file.owners) && file.kind.mime().starts_with("image/"));
    let file = file.ok_or_else(|| bad_field("photo", "This photo isn’t in the library. Choose another one."))?;
    let base = described_only_by(&call.engine, call.persona(), file).await?.text();
    if !base.alt.trim().is_empty() {
        return Ok(None);
    }
    let text = MediaText { alt: what.to_owned(), ..base.clone() };
    Ok(call.run(EditMedia { media: photo, text, base: Some(base) }).await?.undo)
}

/// Takes the shot's earlier photo out of the library, if it was added for this shot.
async fn retire_earlier(call: &Call, shot: &Listed, photo: MediaId) -> Result<Option<u64>, ApiError> {
    let earlier = shot.view.photo.filter(|earlier| *earlier != photo);
    let Some((earlier, taken_at)) = earlier.zip(shot.record.settled_at) else { return Ok(None) };
    let file = call.engine.store.media(&[earlier]).await.map_err(storage)?.pop();
    if file.is_none_or(|file| file.deleted || file.created_at < plus(taken_at, -ADDED_FOR_IT_S)) {
        return Ok(None);
    }
    Ok(call.run(DeleteMedia { media: vec![earlier] }).await?.undo)
}

#[handler]
async fn take_shot(call: &Call, command: TakeShot) -> Result<ShotTaken, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let engine = &*call.engine;
    let photo = command.photo;
    let shot = Shots::find(engine, persona, command.shot).await?;
    let mut undo = Vec::from_iter(describe(call, photo, &shot.view.what).await?);
    let mut post = None;
    if let Some(ShotPost { id, .. }) = shot.view.post {
        undo.extend(call.run(ChangePhoto { post: id, photo: Some(photo), slide: 0, place: 0 }).await?.undo);
        post = stored::find(engine, id).await?.as_ref().map(post_of);
    }
    undo.extend(shot.settle(engine, Some(photo)).await?);
    undo.extend(retire_earlier(call, &shot, photo).await?);
    Ok(ShotTaken { post, undo: engine.store.group_changes(&undo).await.map_err(storage)? })
}

#[handler]
async fn skip_shot(call: &Call, command: SkipShot) -> Result<Saved, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let shot = Shots::find(&call.engine, persona, command.shot).await?;
    Ok(Saved { undo: shot.settle(&call.engine, None).await? })
}

/// Stores the shots that a writer wants for later weeks, each once.
#[boxed::boxed]
pub(super) async fn keep(engine: &Engine, persona: PersonaId, shots: &[Shot]) -> Result<(), ApiError> {
    for shot in shots {
        let record = PhotoToTake { persona: Some(persona), shot: shot.clone(), ..PhotoToTake::default() };
        let Some(id) = record.id() else { continue };
        if engine.document::<PhotoToTake>(id).await?.is_none() {
            // without a base it has no undo, so undo still takes back the plan
            engine.save_document(Some(id), &record, None).await?;
        }
    }
    Ok(())
}
