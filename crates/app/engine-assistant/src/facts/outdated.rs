//! The upcoming posts and the cards that contradict the facts. The lists are computed, so they are right after any edit, undo or sync.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use contract::ApiError;
use contract::facts::{ListOutdatedPosts, OutdatedPost};
use contract::image_cards::{ListOutdatedCards, OutdatedCard};
use domain::document::image_card::ImageCard;
use domain::document::{Type, Typed};
use domain::id::{MediaId, PersonaId, PostId, SeriesId};
use domain::post::{Draft, Post};
use domain::series::Series;
use domain::shown::{self, FileTexts};
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;
use tokio::sync::Mutex;

use super::{Indexed, blocking, indexed};

/// A persona's last check. While its facts stay the same, the next one reads only these posts and those that changed.
#[derive(Debug)]
struct LastCheck {
    facts: Arc<Indexed>,
    change: i64,
    found: Vec<PostId>,
}

#[handler]
async fn list_outdated_posts(call: &Call, _: ListOutdatedPosts) -> Result<Vec<OutdatedPost>, ApiError> {
    let (store, mut outdated) = (&call.engine.store, Vec::new());
    let mut checks = call.engine.state::<Mutex<HashMap<PersonaId, LastCheck>>>().lock().await;
    let change = store.last_post_change().await.map_err(storage)?;
    for persona in store.personas().await.map_err(storage)? {
        if call.persona().is_some_and(|chosen| chosen != persona.id) {
            continue;
        }
        let indexed = indexed(&call.engine, persona.id).await?;
        if persona.deleted || indexed.is_empty() {
            continue;
        }
        let posts = match checks.get(&persona.id).filter(|last| Arc::ptr_eq(&last.facts, &indexed)) {
            Some(last) => store.changed_posts_ahead(Some(persona.id), last.change, &last.found).await,
            None => store.posts_ahead(persona.id).await,
        };
        let posts = posts.map_err(storage)?;
        let mut series = store.all_series().await.map_err(storage)?;
        series.retain(|series| !series.ended && series.draft.persona == Some(persona.id));
        let drafts = posts.iter().map(|post| &post.draft).chain(series.iter().map(|series| &series.draft));
        let files = drafts.flat_map(Draft::images).collect();
        let files = call.engine.file_texts(&files).await?;
        let facts = Arc::clone(&indexed);
        let (listed, found) = blocking(move || find(&indexed, &posts, &series, &files)).await?;
        checks.insert(persona.id, LastCheck { facts, change, found });
        outdated.extend(listed);
    }
    outdated.sort_by_key(|post| (post.due_at.is_none(), post.due_at));
    Ok(outdated)
}

/// `posts` are in the order of their times. Returns the list, which has a recurring text once, and every post that was found.
fn find(indexed: &Indexed, posts: &[Post], series: &[Series], files: &FileTexts) -> (Vec<OutdatedPost>, Vec<PostId>) {
    let mut checked = indexed.checked.blocking_lock();
    let (mut earlier, mut listed) = (std::mem::take(&mut *checked), HashSet::new());
    let mut ids = Vec::new();
    let mut check = |draft: &Draft, post: Option<&Post>, series: Option<SeriesId>| {
        let text = shown::statements(draft, files);
        let found = checked
            .entry(text.clone())
            .or_insert_with_key(|text| earlier.remove(text).unwrap_or_else(|| indexed.check(text)));
        let undated = post.filter(|_| found.is_empty()).map(|post| indexed.events.check_undated(&text, post));
        let found = undated.as_ref().unwrap_or(found);
        ids.extend(post.filter(|_| !found.is_empty()).map(|post| post.id));
        (!found.is_empty() && (series.is_none() || listed.insert((series, text)))).then(|| OutdatedPost {
            post: post.map(|post| post.id),
            series,
            title: draft.shown_title(),
            due_at: post.and_then(|post| post.schedule.as_ref()).map(|schedule| schedule.at),
            contradictions: found.clone(),
        })
    };
    let posts = posts.iter().map(|post| (&post.draft, Some(post), post.place.as_ref().map(|place| place.series)));
    let templates = series.iter().map(|series| (&series.draft, None, Some(series.id)));
    let outdated = posts.chain(templates).filter_map(|(draft, post, series)| check(draft, post, series)).collect();
    (outdated, ids)
}

#[handler]
async fn list_outdated_cards(call: &Call, _: ListOutdatedCards) -> Result<Vec<OutdatedCard>, ApiError> {
    let (store, mut outdated) = (&call.engine.store, Vec::new());
    let mut personas = store.personas().await.map_err(storage)?;
    personas.retain(|persona| !persona.deleted && call.persona().is_none_or(|chosen| chosen == persona.id));
    for persona in personas {
        let indexed = indexed(&call.engine, persona.id).await?;
        if indexed.is_empty() {
            continue;
        }
        let stored = store.documents_of(Type::ImageCard.wire(), persona.id).await.map_err(storage)?;
        let cards: Vec<Typed<ImageCard>> = stored.iter().filter_map(|document| document.read()).collect();
        let pictures: Vec<MediaId> = cards.iter().flat_map(|card| &card.text.pictures).map(|one| one.media).collect();
        let in_library = store.names_of_files(&pictures).await.map_err(storage)?;
        let finding = blocking(move || find_cards(&indexed, &cards, |media| in_library.contains_key(&media)));
        outdated.extend(finding.await?);
    }
    // ids are ordered by time
    outdated.sort_by_key(|one| std::cmp::Reverse(one.card));
    Ok(outdated)
}

fn find_cards(
    indexed: &Indexed,
    cards: &[Typed<ImageCard>],
    in_library: impl Fn(MediaId) -> bool,
) -> Vec<OutdatedCard> {
    let (mut checked, mut listed, mut outdated) = (indexed.checked_slides.blocking_lock(), HashSet::new(), Vec::new());
    for card in cards.iter().rev() {
        for (index, slide) in card.text.slides.iter().enumerate() {
            let media = card.text.pictures_of(index).map(|picture| picture.media).find(|media| in_library(*media));
            let Some(media) = media.filter(|media| listed.insert(*media)) else { continue };
            let found = checked.entry(slide.statements()).or_insert_with_key(|text| indexed.check(text));
            if !found.is_empty() {
                let title = slide.title().to_owned();
                outdated.push(OutdatedCard { card: card.id, media, title, contradictions: found.clone() });
            }
        }
    }
    outdated
}
