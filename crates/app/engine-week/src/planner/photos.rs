//! The photos that a persona's plan may use, and those that a writer is offered.

use std::collections::{BTreeMap, BTreeSet};

use assistant::week::Photo;
use contract::ApiError;
use domain::document::brand::Brand;
use domain::document::image_card::ImageCard;
use domain::document::persona_brand::PersonaBrand;
use domain::document::website::{Website, WebsitePhoto};
use domain::id::MediaId;
use domain::job::plus;
use domain::media::{Media, MediaType};
use domain::post::Post;
use engine_core::dispatch::Call;
use engine_core::errors::storage;
use engine_media::library::notes::described;
use jiff::Timestamp;

use super::slots::Place;
use super::stored::Entry;
use super::{WEEK_S, reel};

/// After this, a photo may be posted again.
const REST_S: i64 = 2 * WEEK_S;
/// The newest are looked at.
const PHOTOS_MAX: usize = 500;
/// Pixels of the longer and of the shorter side. A smaller picture is an icon.
const LONG_SIDE_MIN: u32 = 300;
const SHORT_SIDE_MIN: u32 = 200;
/// The longer side of a thin strip is more than so many tenths of its shorter one.
const STRIP_TENTHS: u32 = 35;
/// What a contact sheet holds.
const OFFERED_MAX: usize = 24;
/// So many of the owner's undescribed photos come before all others, which leaves room for each page of the website.
const UNDESCRIBED_FIRST: usize = 14;

/// The files that the posts and the open drafts around a time show. A draft that is about to be `replaced` gives its photo back,
/// unless it is the owner's.
pub(super) fn in_use(posts: &[Post], history: &[Entry], around: Timestamp, replaced: &[&Place]) -> BTreeSet<MediaId> {
    let is_replaced = |entry: &Entry| {
        let mut drafts = replaced.iter().filter_map(|place| place.entry.as_ref());
        entry.own_photos().is_empty() && drafts.any(|one| one.post.id == entry.post.id)
    };
    let since = plus(around, -REST_S);
    let posts = posts.iter().filter(|post| post.schedule.as_ref().is_none_or(|time| time.at >= since));
    let open = history.iter().filter(|entry| entry.is_open() && entry.time.at >= since);
    let staying = open.filter(|entry| !is_replaced(entry)).map(|entry| &entry.post);
    posts.chain(staying).flat_map(|post| post.draft.images()).collect()
}

#[derive(Debug)]
pub(super) struct Usable {
    pub file: Media,
    /// Where the persona's website shows it.
    found: Option<WebsitePhoto>,
    /// No post of these weeks shows it, a copy of it or a card with it.
    pub is_free: bool,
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
        if let Some(found) = &self.found {
            photo.page.clone_from(&found.page);
            photo.context.clone_from(&found.context);
        }
        photo
    }
}

/// The persona's photos, the least used first.
#[boxed::boxed]
pub(super) async fn usable(
    call: &Call,
    website: &Website,
    mut in_use: BTreeSet<MediaId>,
) -> Result<Vec<Usable>, ApiError> {
    let engine = &*call.engine;
    let files = engine.store.library().await.map_err(storage)?;
    let mut files = described(engine, call.persona(), files).await?;
    let copied = files.iter().filter(|file| in_use.contains(&file.id)).filter_map(|file| file.made_from);
    let mut originals: Vec<MediaId> = copied.map(|made| made.media).collect();
    let cards = engine.cards_with(&Vec::from_iter(in_use.iter().copied())).await?;
    let is_shown = |card: &&ImageCard| card.pictures.iter().any(|picture| in_use.contains(&picture.media));
    let shown = cards.iter().map(|card| &card.text).filter(is_shown);
    originals.extend(shown.flat_map(|card| &card.slides).flat_map(domain::image_cards::Slide::photos));
    let reels = reel::with_files(engine, &Vec::from_iter(files.iter().map(|file| file.id))).await?;
    let played = reels.iter().filter(|reel| reel.video.is_some_and(|video| in_use.contains(&video)));
    originals.extend(played.flat_map(|reel| reel.script.sources()));
    in_use.extend(originals);
    files.retain(|file| reels.iter().all(|reel| reel.cover != Some(file.id)));
    let mut logos: Vec<_> = engine.documents::<PersonaBrand>().await?.iter().map(|brand| brand.text.logo).collect();
    logos.extend(engine.documents::<Brand>().await?.iter().map(|brand| brand.text.logo));
    files.retain(|file| call.shows(None, &file.owners) && is_photo(file) && !logos.contains(&Some(file.id)));
    files.truncate(4 * PHOTOS_MAX);
    let cards = engine.cards_with(&Vec::from_iter(files.iter().map(|file| file.id))).await?;
    let drawn: BTreeSet<MediaId> = cards.iter().flat_map(|one| &one.text.pictures).map(|one| one.media).collect();
    files.retain(|file| !drawn.contains(&file.id));
    files.truncate(PHOTOS_MAX);
    let uses = engine.store.media_uses().await.map_err(storage)?;
    files.sort_by_key(|file| uses.get(&file.id).copied());
    let usable = |file: Media| Usable {
        found: website.photos.iter().find(|photo| photo.media == file.id).cloned(),
        is_free: !in_use.contains(&file.id),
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
pub(super) fn for_rules(usable: Vec<Usable>) -> Vec<WebsitePhoto> {
    usable.into_iter().filter(|one| one.is_free).filter_map(|one| one.found).collect()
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

/// Those of the `numbered` photos that a writer is offered: the owner's undescribed ones, and then one from each page in turn.
/// The owner's other photos count as one more page.
pub(super) fn offered(usable: &[Usable], numbered: &[Photo], set_aside: &BTreeSet<MediaId>) -> Vec<Photo> {
    let mut first = Vec::new();
    let mut in_turn = Vec::new();
    let mut turns: BTreeMap<&str, usize> = BTreeMap::new();
    for one in usable.iter().filter(|one| one.is_free && !one.is_strip() && !set_aside.contains(&one.file.id)) {
        let Some(photo) = numbered.iter().find(|photo| photo.media == one.file.id) else { continue };
        if one.is_undescribed() && first.len() < UNDESCRIBED_FIRST {
            first.push(photo);
        } else {
            let turn = turns.entry(&photo.page).or_default();
            in_turn.push((*turn, photo));
            *turn += 1;
        }
    }
    in_turn.sort_by_key(|(turn, _)| *turn);
    let mut others: Vec<&Photo> = in_turn.into_iter().map(|(_, photo)| photo).take(OFFERED_MAX - first.len()).collect();
    // in the order of their numbers they are easier to find on the sheet, and drafts that come and go don't reorder them
    first.sort_by_key(|photo| photo.number);
    others.sort_by_key(|photo| photo.number);
    first.into_iter().chain(others).cloned().collect()
}
