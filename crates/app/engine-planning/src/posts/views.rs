//! A post with its deliveries, files, series and idea.

use std::collections::{BTreeMap, BTreeSet};

use contract::ApiError;
use contract::posts::{GetPost, PostView};
use domain::id::{MediaId, PersonaId, PostId};
use domain::media::Media;
use domain::post::Post;
use domain::{Key, Record, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_delivery::series::commands::series_view;
use engine_media::library::notes::described;

#[handler]
async fn get_post(call: &Call, command: GetPost) -> Result<PostView, ApiError> {
    let posts = [call.engine.post(command.post).await?];
    post_views(&call.engine, &posts).await?.pop().ok_or_else(|| Reject::NotFound.into())
}

/// One for each of up to 1,000 different posts, in their order.
pub async fn post_views(engine: &Engine, posts: &[Post]) -> Result<Vec<PostView>, ApiError> {
    let store = &engine.store;
    let ids: Vec<PostId> = posts.iter().map(|post| post.id).collect();
    let mut all_jobs = store.jobs_of_posts(&ids).await.map_err(storage)?;
    all_jobs.sort_by_key(|job| job.account);
    let files = described_files(engine, posts).await?;
    let mut views = Vec::new();
    for post in posts {
        let series = match &post.place {
            Some(place) => match store.record(Key::Series(place.series)).await.map_err(storage)? {
                Some(Record::Series(series)) => Some(series_view(engine, &series).await?),
                _ => None,
            },
            None => None,
        };
        let idea = store.idea_of(post.id).await.map_err(storage)?.map(|idea| idea.text);
        let jobs = all_jobs.extract_if(.., |job| job.post == post.id).collect();
        let persona = persona_of(post);
        let media = post.draft.images().into_iter().filter_map(|id| files.get(&(persona, id))).cloned().collect();
        views.push(PostView { post: post.clone(), jobs, media, signed: post.is_signed(), series, idea });
    }
    Ok(views)
}

fn persona_of(post: &Post) -> Option<PersonaId> {
    post.scope().personas().first().copied()
}

/// Two personas may describe the same file differently.
type DescribedFiles = BTreeMap<(Option<PersonaId>, MediaId), Media>;

async fn described_files(engine: &Engine, posts: &[Post]) -> Result<DescribedFiles, ApiError> {
    let mut wanted = BTreeMap::<Option<PersonaId>, BTreeSet<MediaId>>::new();
    for post in posts {
        wanted.entry(persona_of(post)).or_default().extend(post.draft.images());
    }
    let mut found = DescribedFiles::new();
    for (persona, ids) in wanted {
        let files = engine.store.media(&Vec::from_iter(ids)).await.map_err(storage)?;
        for file in described(engine, persona, files).await? {
            found.insert((persona, file.id), file);
        }
    }
    Ok(found)
}
