//! What the plan's tiles show of their posts, in one call.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::posts::{CheckPolicies, GetPost};
use contract::stories::GetStory;
use contract::week_schedule::{GetPostDetails, PostDetails};
use domain::id::MediaId;
use domain::looks::PHOTO_WIDTH_MIN;
use domain::post::Post;
use engine_cards::cards_shown_by;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, storage};
use futures::future::try_join_all;

#[handler]
async fn get_post_details(call: &Call, command: GetPostDetails) -> Result<Vec<PostDetails>, ApiError> {
    if command.posts.len() > GetPostDetails::POSTS_MAX {
        return Err(bad_field("posts", "Ask for at most 200 posts at a time."));
    }
    let posts = call.engine.store.posts(&command.posts).await.map_err(storage)?;
    let accounts = call.engine.accounts().await?;
    let mut reading = Vec::new();
    for post in posts.values().filter(|post| !post.deleted) {
        let has_policy = post
            .draft
            .targets
            .iter()
            .filter_map(|target| accounts.get(&target.account))
            .any(|account| account.network.forbids_duplicates() || account.network.closing_notice().is_some());
        reading.push(details(call, post, has_policy));
    }
    try_join_all(reading).await
}

async fn details(call: &Call, post: &Post, has_policy: bool) -> Result<PostDetails, ApiError> {
    let view = call.run(GetPost { post: post.id }).await?;
    let files: BTreeSet<MediaId> =
        view.post.draft.base.parts.iter().flat_map(|part| &part.images).map(|image| image.media).collect();
    let cards = cards_shown_by(&call.engine, &files).await?;
    let mut photos: Vec<MediaId> = Vec::new();
    for slide in cards.iter().flat_map(|found| &found.card.text.slides) {
        photos.extend(slide.photos());
    }
    let photos = call.engine.store.media(&photos).await.map_err(storage)?;
    let narrow_photos = photos.iter().filter(|photo| photo.width < PHOTO_WIDTH_MIN).map(|photo| photo.id).collect();
    let story = call.run(GetStory { post: post.id }).await?;
    let policies =
        if has_policy { call.run(CheckPolicies { post: Some(post.id), repost: None }).await? } else { Vec::new() };
    Ok(PostDetails { view, cards, narrow_photos, story, policies })
}
