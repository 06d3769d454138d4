//! The photos to offer when a planned draft's photo is changed.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::FoundCard;
use contract::looks::{ListPlanPhotos, PlanPhotos};
use domain::id::{MediaId, PersonaId};
use domain::media::{Media, MediaType};
use engine_cards::cards_shown_by;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;

use super::{persona_of, reel, stored};

const OTHERS_MAX: usize = 20;
/// So many files of the library are read at once.
const BATCH: u32 = 100;

#[handler]
async fn list_plan_photos(call: &Call, command: ListPlanPhotos) -> Result<PlanPhotos, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let store = &call.engine.store;
    let planned = planned_photos(&call.engine, persona).await?;
    let planned = stills(call, store.media(&planned).await.map_err(storage)?).await?;
    let logo = engine_media::brand::stored(&call.engine, Some(persona)).await?.logo;
    let mut others = Vec::new();
    let mut offset = 0;
    while others.len() < OTHERS_MAX {
        let page = store.library_page(offset, BATCH).await.map_err(storage)?;
        if page.is_empty() {
            break;
        }
        offset += BATCH;
        let mut batch = stills(call, page).await?;
        // an import meanwhile moves files to the next page
        batch.retain(|file| !planned.contains(file) && !others.contains(file) && Some(*file) != logo);
        let cards = cards_shown_by(&call.engine, &batch.iter().copied().collect()).await?;
        let mut drawn: BTreeSet<MediaId> = cards.iter().flat_map(FoundCard::files).collect();
        drawn.extend(reel::with_files(&call.engine, &batch).await?.iter().filter_map(|reel| reel.cover));
        others.extend(batch.iter().copied().filter(|file| !drawn.contains(file)));
    }
    others.truncate(OTHERS_MAX);
    Ok(PlanPhotos { planned, others })
}

/// The still pictures among `files` that the persona's library lists. It leaves out a copy whose original it has.
#[boxed::boxed]
async fn stills(call: &Call, mut files: Vec<Media>) -> Result<Vec<MediaId>, ApiError> {
    let is_there = |file: &Media| !file.deleted && call.shows(None, &file.owners);
    files.retain(|file| is_there(file) && matches!(file.kind, MediaType::Jpeg | MediaType::Png | MediaType::Webp));
    let sources = Vec::from_iter(files.iter().filter_map(|file| file.made_from).map(|made| made.media));
    let mut originals = call.engine.store.media(&sources).await.map_err(storage)?;
    originals.retain(is_there);
    files.retain(|file| file.made_from.is_none_or(|made| originals.iter().all(|original| original.id != made.media)));
    Ok(files.iter().map(|file| file.id).collect())
}

/// Each once. A crop stands for its original.
#[boxed::boxed]
async fn planned_photos(engine: &Engine, persona: PersonaId) -> Result<Vec<MediaId>, ApiError> {
    let mut files = Vec::new();
    for entry in stored::listed(engine, Some(persona)).await? {
        match entry.reel {
            Some(reel) => files.extend(reel.script.sources()),
            None => files.extend(entry.post.draft.images()),
        }
    }
    let cards = cards_shown_by(engine, &files.iter().copied().collect()).await?;
    let records = engine.store.media(&files).await.map_err(storage)?;
    let photos = |file: MediaId| match cards.iter().find_map(|found| Some((found, found.slide_of(file)?))) {
        Some((found, slide)) => Some(Vec::from_iter(found.card.text.slides.get(slide)?.photos())),
        None => Some(vec![records.iter().find(|record| record.id == file)?.made_from.map_or(file, |made| made.media)]),
    };
    let mut seen = BTreeSet::new();
    Ok(files.iter().copied().filter_map(photos).flatten().filter(|photo| seen.insert(*photo)).collect())
}
