//! What the plan's tiles show of their posts, in one call.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::FoundCard;
use contract::week_schedule::{GetPostDetails, PostDetails};
use domain::id::MediaId;
use domain::looks::PHOTO_WIDTH_MIN;
use domain::post::Post;
use engine_cards::cards_shown_by_each;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, storage};
use engine_planning::posts::policies::policy_warnings;
use engine_planning::posts::views::post_views;
use futures::future::try_join4;

use super::stories::stories_of;

#[handler]
async fn get_post_details(call: &Call, command: GetPostDetails) -> Result<Vec<PostDetails>, ApiError> {
    if command.posts.len() > GetPostDetails::POSTS_MAX {
        return Err(bad_field("posts", "Ask for at most 200 posts at a time."));
    }
    let engine = &*call.engine;
    let posts = engine.store.posts(&command.posts).await.map_err(storage)?;
    let posts: Vec<Post> = posts.into_values().filter(|post| !post.deleted).collect();
    let files: Vec<BTreeSet<MediaId>> = posts.iter().map(base_files).collect();
    let (views, cards, stories, policies) = try_join4(
        Box::pin(post_views(engine, &posts)),
        cards_shown_by_each(engine, &files),
        stories_of(engine, &posts),
        Box::pin(policy_warnings(engine, &posts)),
    )
    .await?;
    let photos: Vec<MediaId> = cards.iter().flat_map(|cards| photos_of(cards)).collect();
    let photos = engine.store.media(&photos).await.map_err(storage)?;
    let narrow: BTreeSet<MediaId> =
        photos.iter().filter(|photo| photo.width < PHOTO_WIDTH_MIN).map(|photo| photo.id).collect();
    let all = views.into_iter().zip(cards).zip(stories).zip(policies).map(|(((view, cards), story), policies)| {
        let narrow_photos = &photos_of(&cards) & &narrow;
        PostDetails { view, cards, narrow_photos, story, policies }
    });
    Ok(all.collect())
}

fn base_files(post: &Post) -> BTreeSet<MediaId> {
    post.draft.base.parts.iter().flat_map(|part| &part.images).map(|image| image.media).collect()
}

fn photos_of(cards: &[FoundCard]) -> BTreeSet<MediaId> {
    let mut photos = BTreeSet::new();
    for slide in cards.iter().flat_map(|found| &found.card.text.slides) {
        photos.extend(slide.photos());
    }
    photos
}
