//! The photos to offer when a planned draft's photo is changed.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::FoundCard;
use contract::library::{ListMedia, MediaFilter, MediaSort};
use contract::looks::{ListPlanPhotos, PlanPhotos};
use domain::id::{MediaId, PersonaId};
use domain::media::MediaType;
use engine_cards::cards_shown_by;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;

use super::{persona_of, reel, stored};

const OTHERS_MAX: usize = 20;
/// So many files are looked up at once, to leave out the cards.
const BATCH: usize = 200;

#[handler]
async fn list_plan_photos(call: &Call, command: ListPlanPhotos) -> Result<PlanPhotos, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    let mut planned = planned_photos(&call.engine, persona).await?;
    let library = call.run(ListMedia { filter: MediaFilter::default(), sort: MediaSort::Newest }).await?.lines;
    let is_still = |kind| matches!(kind, MediaType::Jpeg | MediaType::Png | MediaType::Webp);
    let mut stills: Vec<MediaId> = library.iter().filter(|line| is_still(line.kind)).map(|line| line.media).collect();
    planned.retain(|photo| stills.contains(photo));
    let logo = engine_media::brand::stored(&call.engine, Some(persona)).await?.logo;
    stills.retain(|file| !planned.contains(file) && Some(*file) != logo);
    let mut others = Vec::new();
    for batch in stills.chunks(BATCH) {
        let cards = cards_shown_by(&call.engine, &batch.iter().copied().collect()).await?;
        let mut drawn: BTreeSet<MediaId> = cards.iter().flat_map(FoundCard::files).collect();
        drawn.extend(reel::with_files(&call.engine, batch).await?.iter().filter_map(|reel| reel.cover));
        others.extend(batch.iter().copied().filter(|file| !drawn.contains(file)));
        if others.len() >= OTHERS_MAX {
            break;
        }
    }
    others.truncate(OTHERS_MAX);
    Ok(PlanPhotos { planned, others })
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
