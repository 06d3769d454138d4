//! From pictures back to their cards.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::{FileTexts, FindCards, FoundCard, GetFileTexts};
use domain::document::Typed;
use domain::document::image_card::ImageCard;
use domain::id::MediaId;
use domain::media::Media;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::{bad_field, storage};

/// The cards that these files show. Each file is in at most one.
#[boxed::boxed]
pub async fn cards_shown_by(engine: &Engine, files: &BTreeSet<MediaId>) -> Result<Vec<FoundCard>, ApiError> {
    Ok(cards_shown_by_each(engine, std::slice::from_ref(files)).await?.pop().unwrap_or_default())
}

/// As [`cards_shown_by`] for each of these sets, in their order.
#[boxed::boxed]
pub async fn cards_shown_by_each(engine: &Engine, sets: &[BTreeSet<MediaId>]) -> Result<Vec<Vec<FoundCard>>, ApiError> {
    let files: BTreeSet<MediaId> = sets.iter().flatten().copied().collect();
    let mut records = Vec::new();
    for ids in Vec::from_iter(files).chunks(Media::TOGETHER_MAX) {
        records.extend(engine.store.media(ids).await.map_err(storage)?);
    }
    let ids: Vec<MediaId> = records.iter().flat_map(sources).collect();
    let cards = engine.cards_with(&ids).await?;
    Ok(sets.iter().map(|set| shown_by(set, &records, &cards)).collect())
}

fn sources(media: &Media) -> impl Iterator<Item = MediaId> + use<> {
    std::iter::once(media.id).chain(media.made_from.map(|made| made.media))
}

/// `cards` are oldest first.
fn shown_by(files: &BTreeSet<MediaId>, records: &[Media], cards: &[Typed<ImageCard>]) -> Vec<FoundCard> {
    let records: Vec<&Media> = records.iter().filter(|media| files.contains(&media.id)).collect();
    let found = cards.iter().rev().filter_map(|card| {
        let slide = |media: &Media| Some((media.id, sources(media).find_map(|id| card.text.picture(id))?.slide));
        let shown: Vec<_> = records.iter().copied().filter_map(slide).collect();
        (!shown.is_empty()).then(|| FoundCard { shown, card: card.clone() })
    });
    // two cards can have the same picture: the one that has most of the files wins, and then the newer one
    let mut found: Vec<FoundCard> = found.collect();
    found.sort_by_key(|one| std::cmp::Reverse(one.shown.len()));
    let mut taken = BTreeSet::new();
    found.retain_mut(|one| {
        one.shown.retain(|(file, _)| taken.insert(*file));
        !one.shown.is_empty()
    });
    found
}

fn bounded(media: &BTreeSet<MediaId>) -> Result<&BTreeSet<MediaId>, ApiError> {
    if media.len() > Media::TOGETHER_MAX {
        return Err(bad_field("media", "Ask for at most 1,000 files at a time."));
    }
    Ok(media)
}

#[handler]
async fn find_cards(call: &Call, FindCards { media }: FindCards) -> Result<Vec<FoundCard>, ApiError> {
    cards_shown_by(&call.engine, bounded(&media)?).await
}

#[handler]
async fn get_file_texts(call: &Call, GetFileTexts { media }: GetFileTexts) -> Result<FileTexts, ApiError> {
    call.engine.file_texts(bounded(&media)?).await
}
