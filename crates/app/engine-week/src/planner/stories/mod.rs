//! "Also as a Story". A post's Story is a post of its own, with a [`picture`] drawn from it, and [`follow`]s it from then on.

mod follow;
mod picture;

use contract::ApiError;
use contract::stories::{AddStory, GetStory, StoryAdded, StoryOfPost, StoryView};
use domain::account::Account;
use domain::document::planned_draft::PlannedDraft;
use domain::document::post_story::{Followed, PostStory};
use domain::id::PostId;
use domain::mutation::When;
use domain::network::Network;
use domain::network::options::Options;
use domain::post::{Content, Draft, Post, Target};
use domain::{Mutation, Reject};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, in_background};
use engine_core::errors::storage;
use engine_core::lines::Accounts;
use tokio::sync::Mutex;

use self::follow::{Pair, Signer, state_of};
pub use self::follow::{follow_after, watch};
use self::picture::Face;
use super::stored::Entry;

/// Held while a Story is added or follows its post.
#[derive(Debug, Default)]
struct Changing(Mutex<()>);

async fn find(engine: &Engine, post: PostId) -> Result<Option<Post>, ApiError> {
    Ok(engine.store.posts(&[post]).await.map_err(storage)?.remove(&post))
}

async fn accounts_of(engine: &Engine, post: &Post) -> Result<Vec<Account>, ApiError> {
    let known = engine.accounts().await?;
    Ok(open_accounts(&known, post).into_iter().cloned().collect())
}

/// The post's accounts that take Stories, and don't get it as one.
fn open_accounts<'a>(known: &'a Accounts, post: &Post) -> Vec<&'a Account> {
    let accounts = post.draft.targets.iter().filter_map(|target| known.get(&target.account));
    let is_open = |account: &Account| account.takes_stories() && !post.draft.is_story_for(account);
    accounts.filter(|account| post.id.is_standalone() && is_open(account)).collect()
}

/// The time that it is scheduled or planned for.
async fn time_of(engine: &Engine, post: &Post) -> Result<Option<When>, ApiError> {
    if let Some(time) = &post.schedule {
        return Ok(Some(When { local: time.local, zone: time.zone.clone(), fold: time.fold }));
    }
    Ok(engine.document::<PlannedDraft>(PlannedDraft::id(post.id)).await?.and_then(|planned| planned.text.when))
}

/// The Story without its picture.
fn blank_story(post: &Draft, accounts: &[Account]) -> Draft {
    let mut options = Options::of_story();
    options.set(Network::Instagram, "ai", post.base.options.get(Network::Instagram, "ai").cloned());
    Draft {
        persona: post.persona,
        base: Content { options, ..Content::text("") },
        targets: accounts.iter().map(|account| Target { account: account.id, variant: None }).collect(),
        labels: post.labels.clone(),
        audience: post.audience,
        days: post.days,
        assisted_by: post.assisted_by.clone(),
        ..Draft::default()
    }
}

/// Keeps the work's changes out of undo and redo. Undoing a post's change makes its Story follow again.
async fn unlisted<T>(work: impl Future<Output = Result<T, ApiError>>) -> Result<T, ApiError> {
    let mut result = None;
    in_background(async { result = Some(work.await) }).await;
    result.unwrap_or_else(|| Err(Reject::NotFound.into()))
}

#[handler]
async fn add_story(call: &Call, AddStory { post }: AddStory) -> Result<StoryAdded, ApiError> {
    let engine = &*call.engine;
    let _alone = engine.state::<Changing>().0.lock().await;
    let post = engine.live_post(post).await?;
    let id = post.id.story();
    let earlier = find(engine, id).await?;
    if earlier.as_ref().is_some_and(|story| !story.deleted) {
        return Ok(StoryAdded { story: id, undo: None });
    }
    let accounts = accounts_of(engine, &post).await?;
    if accounts.is_empty() {
        return Err(bad_request(engine.texts().week_plan.story_no_accounts()));
    }
    let mut link = follow::blank_link(&post);
    let adding = if earlier.is_some() {
        Mutation::RestorePost { post: id, as_draft: true, keys: engine.fresh_keys(1)? }
    } else {
        let face = Face::of(engine, &post.draft, &accounts).await?;
        let mut draft = Draft { title: post.draft.shown_title(), ..blank_story(&post.draft, &accounts) };
        unlisted(face.show(call, &mut draft)).await?;
        link.picture = Some(follow::hash_of(&face));
        Mutation::CreatePost { post: id, draft }
    };
    let undo = engine.mutate(adding).await?.undo();
    let state = state_of(engine, &post).await?;
    let pair = Pair { link, story: engine.live_post(id).await?, post };
    unlisted(pair.follow(call, state, Signer::Caller)).await?;
    Ok(StoryAdded { story: id, undo })
}

#[handler]
async fn get_story(call: &Call, GetStory { post }: GetStory) -> Result<StoryOfPost, ApiError> {
    let posts = [call.engine.live_post(post).await?];
    stories_of(&call.engine, &posts).await?.pop().ok_or_else(|| Reject::NotFound.into())
}

/// One for each of the posts, in their order.
#[boxed::boxed]
pub(super) async fn stories_of(engine: &Engine, posts: &[Post]) -> Result<Vec<StoryOfPost>, ApiError> {
    let known = engine.accounts().await?;
    let ids: Vec<PostId> = posts.iter().map(|post| post.id.story()).collect();
    let mut stories = engine.store.posts(&ids).await.map_err(storage)?;
    stories.retain(|_, story| !story.deleted);
    let mut found = Vec::new();
    for post in posts {
        let accounts = open_accounts(&known, post).iter().map(|account| account.id).collect();
        let Some(story) = stories.get(&post.id.story()) else {
            found.push(StoryOfPost { accounts, story: None });
            continue;
        };
        let when = time_of(engine, story).await?;
        let image = story.draft.base.parts.first().and_then(|part| part.images.first()).cloned();
        let view = StoryView { post: story.id, status: story.status, when, image };
        found.push(StoryOfPost { accounts, story: Some(view) });
    }
    Ok(found)
}

/// Whether this Story can't be scheduled with the `others`: it is behind its post, or that post would stay a draft.
#[boxed::boxed]
pub(super) async fn waits_for_post(engine: &Engine, story: &Entry, others: &[Entry]) -> Result<bool, ApiError> {
    let Some(post) = story.story_of else { return Ok(false) };
    let link = engine.document::<PostStory>(PostStory::id_of(story.post.id)).await?;
    let Some((post, link)) = find(engine, post).await?.zip(link) else { return Ok(true) };
    let goes_out =
        others.iter().any(|other| other.post.id == post.id) || state_of(engine, &post).await? == Followed::Signed;
    Ok(!goes_out || link.text.seen != Some(follow::hash_of(&post.draft)))
}
