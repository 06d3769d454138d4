//! The photos that a persona's plan may use, and those that a writer is offered.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use assistant::week::Photo;
use contract::ApiError;
use domain::document::brand::Brand;
use domain::document::persona_brand::PersonaBrand;
use domain::document::photo_to_take::PhotoToTake;
use domain::document::website::{Website, WebsitePhoto};
use domain::id::MediaId;
use domain::image_cards::Slide;
use domain::job::plus;
use domain::media::{Media, MediaType};
use domain::post::{Image, Post};
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_media::library::notes::described;
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan as _};

use super::slots::Place;
use super::stored::{self, Entry};
use super::{AHEAD_S, WEEK_S, posts_around, reel};

/// The cards' pictures and the Reels' covers. A year has hundreds of these documents, so none is loaded.
const DRAWN: &str = "SELECT picture.value ->> '$.media' FROM document, json_each(document.data, '$.body.pictures') AS picture \
    WHERE document.type = 'image_card' AND document.deleted = 0 \
    UNION ALL SELECT data ->> '$.body.cover' FROM document WHERE type = 'reel' AND deleted = 0";
/// After this, a photo may be posted again.
const REST_S: i64 = 2 * WEEK_S;
/// The newest are looked at.
const PHOTOS_MAX: usize = 500;
/// Pixels of the longer and of the shorter side. A smaller picture is an icon.
const LONG_SIDE_MIN: u32 = 300;
const SHORT_SIDE_MIN: u32 = 200;
/// The longer side of a thin strip is more than so many tenths of its shorter one.
const STRIP_TENTHS: u32 = 35;
/// Pixels of the shorter side. A smaller photo is blurred where it fills a Reel's frame.
const SHARP_SIDE_MIN: u32 = 500;
/// What a contact sheet holds.
pub(super) const OFFERED_MAX: usize = 20;
/// So many of the owner's undescribed photos come before all others, which leaves room for each page of the website.
const UNDESCRIBED_FIRST: usize = 12;

/// The files that posts show, each with the time of the last one.
pub(super) type InUse = BTreeMap<MediaId, Timestamp>;

fn note_use(in_use: &mut InUse, file: MediaId, at: Timestamp) {
    in_use.entry(file).and_modify(|last| *last = at.max(*last)).or_insert(at);
}

/// What the posts and the planned drafts show that are too near to these `times`, which count as a week at least. A draft that is
/// about to be `replaced` gives its photo back, unless it is the owner's.
pub(super) fn in_use(posts: &[Post], history: &[Entry], times: RangeInclusive<Timestamp>, replaced: &[Place]) -> InUse {
    let is_replaced = |entry: &Entry| {
        let mut drafts = replaced.iter().filter_map(|place| place.entry.as_ref());
        entry.own_photos().is_empty() && drafts.any(|one| one.post.id == entry.post.id)
    };
    let (around, last) = times.into_inner();
    let near = plus(around, -REST_S)..plus(last.max(plus(around, WEEK_S)), REST_S);
    let posts = posts.iter().map(|post| (post, post.schedule.as_ref().map_or(around, |time| time.at)));
    let planned = history.iter().filter(|entry| !entry.post.deleted && !is_replaced(entry));
    let planned = planned.map(|entry| (&entry.post, entry.post.schedule.as_ref().unwrap_or(&entry.time).at));
    let mut in_use = InUse::new();
    for (post, at) in posts.chain(planned).filter(|(_, at)| near.contains(at)) {
        for file in post.draft.images() {
            note_use(&mut in_use, file, at);
        }
    }
    in_use
}

/// Adds what its copies, cards and Reels were made from.
#[boxed::boxed]
async fn with_originals(engine: &Engine, shown: InUse) -> Result<InUse, ApiError> {
    let ids = Vec::from_iter(shown.keys().copied());
    let mut in_use = shown.clone();
    let mut add = |file: MediaId, originals: Vec<MediaId>| {
        let Some(at) = shown.get(&file) else { return };
        for original in originals {
            note_use(&mut in_use, original, *at);
        }
    };
    for file in engine.store.media(&ids).await.map_err(storage)? {
        add(file.id, Vec::from_iter(file.made_from.map(|made| made.media)));
    }
    for card in engine.cards_with(&ids).await? {
        for picture in &card.text.pictures {
            add(picture.media, card.text.slides.iter().flat_map(Slide::photos).collect());
        }
    }
    for reel in reel::with_files(engine, &ids).await? {
        if let Some(video) = reel.video {
            add(video, Vec::from_iter(reel.script.sources()));
        }
    }
    Ok(in_use)
}

/// The photos that the call's persona has in recent or coming posts, which a plan wouldn't offer.
#[boxed::boxed]
pub(crate) async fn used_photos(call: &Call) -> Result<BTreeSet<MediaId>, ApiError> {
    let engine = &*call.engine;
    let now = engine.now();
    let posts = posts_around(call, now).await?;
    let history = stored::since(engine, call.persona(), plus(now, -REST_S)).await?;
    let shown = in_use(&posts, &history, now..=plus(now, AHEAD_S), &[]);
    Ok(with_originals(engine, shown).await?.into_keys().collect())
}

#[derive(Debug)]
pub(super) struct Usable {
    pub file: Media,
    /// Where the persona's website shows it.
    found: Option<WebsitePhoto>,
    /// Set if a post of these weeks shows it, a copy of it or a card with it.
    free_from: Option<Date>,
    /// The owner took it for a later post in the past weeks, because the plan asked for it.
    was_asked_for: bool,
}

/// What a writer's photos are chosen from.
pub(super) struct Library {
    pub usable: Vec<Usable>,
    pub set_aside: BTreeSet<MediaId>,
}

impl Usable {
    /// Nothing says what it shows.
    fn is_undescribed(&self) -> bool {
        self.file.alt.trim().is_empty() && self.found.is_none()
    }

    fn is_strip(&self) -> bool {
        let Media { width, height, .. } = self.file;
        10 * width.max(height) > STRIP_TENTHS * width.min(height)
    }

    fn numbered(&self) -> Photo {
        let mut photo = Photo::new(self.file.id, self.file.alt.clone());
        photo.free_from = self.free_from;
        photo.is_small = self.file.width.min(self.file.height) < SHARP_SIDE_MIN;
        if let Some(found) = &self.found {
            photo.page.clone_from(&found.page);
            photo.context.clone_from(&found.context);
        }
        photo
    }
}

/// The persona's photos, the least used first.
pub(super) async fn usable(call: &Call, website: &Website, in_use: InUse) -> Result<Vec<Usable>, ApiError> {
    usable_among(call, call.engine.store.library().await.map_err(storage)?, website, in_use).await
}

/// `files` are the newest first.
#[boxed::boxed]
async fn usable_among(
    call: &Call,
    mut files: Vec<Media>,
    website: &Website,
    in_use: InUse,
) -> Result<Vec<Usable>, ApiError> {
    let engine = &*call.engine;
    files.retain(|file| call.shows(None, &file.owners) && is_photo(file));
    if files.is_empty() {
        return Ok(Vec::new());
    }
    let rows = engine.store.bulk_query(DRAWN, Vec::new()).await.map_err(storage)?;
    let mut others: BTreeSet<MediaId> = rows.iter().filter_map(|row| row.get::<String>(0).ok()?.parse().ok()).collect();
    others.extend(engine.documents::<PersonaBrand>().await?.iter().filter_map(|brand| brand.text.logo));
    others.extend(engine.documents::<Brand>().await?.iter().filter_map(|brand| brand.text.logo));
    files.retain(|file| !others.contains(&file.id));
    files.truncate(PHOTOS_MAX);
    let mut files = described(engine, call.persona(), files).await?;
    let uses = engine.store.media_uses().await.map_err(storage)?;
    files.sort_by_cached_key(|file| uses.get(&file.id).copied());
    let in_use = with_originals(engine, in_use).await?;
    let zone = engine.time_zone();
    let mut shots = engine.documents::<PhotoToTake>().await?;
    shots.retain(|shot| shot.text.post.is_none() && shot.text.settled_at > Some(plus(engine.now(), -2 * REST_S)));
    let usable = |file: Media| Usable {
        was_asked_for: shots.iter().any(|shot| shot.text.photo == Some(file.id)),
        found: website.photos.iter().find(|photo| photo.media == file.id).cloned(),
        free_from: in_use.get(&file.id).map(|at| zone.to_datetime(plus(*at, REST_S)).date()),
        file,
    };
    Ok(files.into_iter().map(usable).collect())
}

fn is_photo(file: &Media) -> bool {
    matches!(file.kind, MediaType::Jpeg | MediaType::Png | MediaType::Webp)
        && file.frames <= 1
        && file.width.max(file.height) >= LONG_SIDE_MIN
        && file.width.min(file.height) >= SHORT_SIDE_MIN
        && file.made_from.is_none()
        && file.owners.privacy.is_none()
}

/// What a passage's photo is chosen from: the website's free photos.
#[boxed::boxed]
pub(super) async fn for_rules(call: &Call, website: &Website, in_use: InUse) -> Result<Vec<WebsitePhoto>, ApiError> {
    let ids = BTreeSet::from_iter(website.photos.iter().map(|photo| photo.media));
    let mut files = call.engine.store.media(&Vec::from_iter(ids)).await.map_err(storage)?;
    files.retain(|file| !file.deleted);
    files.sort_by_key(|file| std::cmp::Reverse(file.created_at));
    let usable = usable_among(call, files, website, in_use).await?;
    Ok(usable.into_iter().filter(|one| one.free_from.is_none()).filter_map(|one| one.found).collect())
}

/// All photos with their numbers. Of two with one number, the older one keeps it.
pub(super) fn numbered(usable: &[Usable]) -> Vec<Photo> {
    let mut oldest_first: Vec<&Usable> = usable.iter().collect();
    oldest_first.sort_by_key(|one| (one.file.created_at, one.file.id));
    let mut all = BTreeMap::new();
    for photo in oldest_first.into_iter().map(Usable::numbered) {
        all.entry(photo.number).or_insert(photo);
    }
    all.into_values().collect()
}

/// Gives each photo that is alone on the card of one of these `posts` what its alt text says of it. Of two posts, the later counts.
#[boxed::boxed]
pub(super) async fn add_descriptions(engine: &Engine, photos: &mut [Photo], posts: &[&Entry]) -> Result<(), ApiError> {
    let images = Vec::from_iter(posts.iter().filter_map(|entry| entry.images().first().cloned()));
    let cards = engine_cards::cards_shown_by(engine, &images.iter().map(|image| image.media).collect()).await?;
    let described = |image: &Image| {
        let slide = cards.iter().find_map(|found| found.card.text.slides.get(found.slide_of(image.media)?))?;
        let description = image.alt.strip_prefix(&engine_cards::described_alt_text(slide, "").ok()?)?;
        Some((slide.photo.filter(|_| slide.more_photos.is_empty())?, description.to_owned()))
    };
    let mut descriptions = BTreeMap::from_iter(images.iter().filter_map(described));
    for photo in photos {
        photo.seen_as = descriptions.remove(&photo.media).unwrap_or_default();
    }
    Ok(())
}

fn suitable<'a>(
    usable: &'a [Usable],
    numbered: &'a [Photo],
    set_aside: &'a BTreeSet<MediaId>,
) -> impl Iterator<Item = (&'a Usable, &'a Photo)> {
    let by_file = BTreeMap::from_iter(numbered.iter().map(|photo| (photo.media, photo)));
    let good = usable.iter().filter(|one| !one.is_strip() && !set_aside.contains(&one.file.id));
    good.filter_map(move |one| Some((one, *by_file.get(&one.file.id)?)))
}

/// Those of the `numbered` photos that would be [`offered`] if they had rested, the longest rested first.
pub(super) fn resting(usable: &[Usable], numbered: &[Photo], set_aside: &BTreeSet<MediaId>) -> Vec<Photo> {
    let photos = suitable(usable, numbered, set_aside).map(|(_, photo)| photo);
    let mut resting = Vec::from_iter(photos.filter(|photo| photo.free_from.is_some()).cloned());
    resting.sort_by_key(|photo| (photo.free_from, photo.number));
    resting
}

/// Those of the `numbered` photos that a writer is offered: those that the plan asked for, the owner's undescribed ones, and then
/// one from each page in turn. The owner's other photos count as one more page.
pub(super) fn offered(usable: &[Usable], numbered: &[Photo], set_aside: &BTreeSet<MediaId>) -> Vec<Photo> {
    one_sheet(suitable(usable, numbered, set_aside).filter(|(one, _)| one.free_from.is_none()))
}

/// The photos for all weeks of the plan that begins on `first`, including those that rest. A chat sees only its first week's sheet,
/// so the plan's own drafts must not change the choice.
#[boxed::boxed]
pub(super) async fn for_weeks(
    engine: &Engine,
    library: &Library,
    numbered: &[Photo],
    history: &[Entry],
    first: Date,
) -> Result<Vec<Photo>, ApiError> {
    let earlier = first.saturating_sub(56.days())..first;
    let mut shown = InUse::new();
    for entry in history.iter().filter(|entry| !entry.post.deleted && earlier.contains(&entry.time.local.date())) {
        for file in entry.post.draft.images() {
            note_use(&mut shown, file, entry.time.at);
        }
    }
    let shown = with_originals(engine, shown).await?;
    let mut all = Vec::from_iter(suitable(&library.usable, numbered, &library.set_aside));
    all.sort_by_key(|(one, _)| (shown.get(&one.file.id).copied(), std::cmp::Reverse(one.file.created_at), one.file.id));
    Ok(one_sheet(all.into_iter()))
}

fn one_sheet<'a>(photos: impl Iterator<Item = (&'a Usable, &'a Photo)>) -> Vec<Photo> {
    let mut asked_for = Vec::new();
    let mut first = Vec::new();
    let mut in_turn = Vec::new();
    let mut turns: BTreeMap<&str, usize> = BTreeMap::new();
    for (one, photo) in photos {
        if one.was_asked_for && asked_for.len() < OFFERED_MAX - UNDESCRIBED_FIRST {
            asked_for.push(photo);
        } else if one.is_undescribed() && first.len() < UNDESCRIBED_FIRST {
            first.push(photo);
        } else {
            let turn = turns.entry(&photo.page).or_default();
            in_turn.push((*turn, photo));
            *turn += 1;
        }
    }
    in_turn.sort_by_key(|(turn, _)| *turn);
    let room = OFFERED_MAX - asked_for.len() - first.len();
    let mut others: Vec<&Photo> = in_turn.into_iter().map(|(_, photo)| photo).take(room).collect();
    // in the order of their numbers they are easier to find on the sheet, and drafts that come and go don't reorder them
    asked_for.sort_by_key(|photo| photo.number);
    first.sort_by_key(|photo| photo.number);
    others.sort_by_key(|photo| photo.number);
    asked_for.into_iter().chain(first).chain(others).cloned().collect()
}
