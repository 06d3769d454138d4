//! The upcoming posts that contradict the facts. The list is computed, so it is right after any edit, undo or sync.

use std::collections::HashSet;

use contract::ApiError;
use contract::facts::{CheckFacts, ListOutdatedPosts, OutdatedPost};
use domain::id::SeriesId;
use domain::post::{Draft, Post};
use domain::series::Series;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;

use super::{Indexed, blocking, indexed};

#[handler]
async fn list_outdated_posts(call: &Call, _: ListOutdatedPosts) -> Result<Vec<OutdatedPost>, ApiError> {
    let (store, mut outdated) = (&call.engine.store, Vec::new());
    for persona in store.personas().await.map_err(|error| storage(&error))? {
        if call.persona().is_some_and(|chosen| chosen != persona.id) {
            continue;
        }
        let indexed = indexed(&call.engine, persona.id).await?;
        if persona.deleted || indexed.facts.is_empty() {
            continue;
        }
        let posts = store.posts_ahead(persona.id).await.map_err(|error| storage(&error))?;
        let mut series = store.all_series().await.map_err(|error| storage(&error))?;
        series.retain(|series| !series.ended && series.draft.persona == Some(persona.id));
        outdated.extend(blocking(move || find(&indexed, &posts, &series)).await?);
    }
    outdated.sort_by_key(|post| (post.due_at.is_none(), post.due_at));
    Ok(outdated)
}

/// `posts` are in the order of their times.
fn find(indexed: &Indexed, posts: &[Post], series: &[Series]) -> Vec<OutdatedPost> {
    let mut checked = indexed.checked.blocking_lock();
    let (mut earlier, mut listed) = (std::mem::take(&mut *checked), HashSet::new());
    let mut check = |draft: &Draft, post: Option<&Post>, series: Option<SeriesId>| {
        let text = CheckFacts::text_of(draft);
        if series.is_some() && !listed.insert((series, text.clone())) {
            return None;
        }
        let found =
            checked.entry(text).or_insert_with_key(|text| earlier.remove(text).unwrap_or_else(|| indexed.check(text)));
        (!found.is_empty()).then(|| OutdatedPost {
            post: post.map(|post| post.id),
            series,
            title: draft.shown_title(),
            due_at: post.and_then(|post| post.schedule.as_ref()).map(|schedule| schedule.at),
            contradictions: found.clone(),
        })
    };
    let posts = posts.iter().map(|post| (&post.draft, Some(post), post.place.as_ref().map(|place| place.series)));
    let templates = series.iter().map(|series| (&series.draft, None, Some(series.id)));
    posts.chain(templates).filter_map(|(draft, post, series)| check(draft, post, series)).collect()
}
