//! One thing done to many posts at once.

use std::collections::{BTreeMap, BTreeSet};

use contract::ApiError;
use contract::many::{ChangePosts, Left, PostsChanged};
use domain::id::{PersonaId, PostId};
use domain::mutation::{PartKeys, PostsChange};
use domain::post::Post;
use domain::reject::Field;
use domain::speaker::Speaker;
use domain::{Key, Mutation, Record, Reject, Step, WorkingSet};
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;

#[handler]
async fn change_posts(call: &Call, command: ChangePosts) -> Result<PostsChanged, ApiError> {
    let ChangePosts { posts, change } = command;
    let change = match change {
        PostsChange::Persona { persona } => speak(call, persona).await?,
        change => change,
    };
    self::change(call, posts, change).await
}

/// Another persona speaks, with what it and those before it bring along now.
async fn speak(call: &Call, persona: Option<PersonaId>) -> Result<PostsChange, ApiError> {
    let store = &call.engine.store;
    let mut personas = store.personas().await.map_err(|error| storage(&error))?;
    personas.retain(|known| !known.deleted);
    let snippets = store.snippets().await.map_err(|error| storage(&error))?;
    let accounts = store.accounts().await.map_err(|error| storage(&error))?;
    let speaker = |persona| Speaker::of(persona, &personas, &snippets);
    let before = personas.iter().map(|known| Some(known.id)).filter(|known| *known != persona).map(speaker);
    Ok(PostsChange::Speak { now: speaker(persona).without_removed(&accounts), before: before.collect() })
}

pub(crate) async fn change(call: &Call, posts: Vec<PostId>, change: PostsChange) -> Result<PostsChanged, ApiError> {
    let asked = posts.get(..PostsChange::POSTS_MAX).unwrap_or(&posts);
    let before = match call.engine.organisation_id() {
        Some(_) if change.signs_off() => call.engine.store.statuses(asked).await.map_err(|error| storage(&error))?,
        _ => BTreeMap::new(),
    };
    let keys = call.engine.fresh_keys(posts.len().min(PostsChange::POSTS_MAX))?;
    let mutation = Mutation::ChangePosts { posts: posts.clone(), change: change.clone(), seen: BTreeMap::new(), keys };
    let done = call.engine.mutate(mutation).await?;
    let written = || {
        done.writes.iter().filter_map(|record| match record {
            Record::Post(post) => Some(post),
            _ => None,
        })
    };
    let changed: Vec<PostId> = written().map(|post| post.id).collect();
    let unsigned = written().filter(|post| post.status.is_in_review() && !post.is_signed()).count();
    let newly = |post: &&Post| before.get(&post.id).is_some_and(|status| !status.is_in_review());
    let waits = written().filter(|post| post.status.is_in_review() && post.is_signed()).filter(newly).count();
    let [unsigned, waits] = [unsigned, waits].map(|count| u32::try_from(count).unwrap_or(u32::MAX));
    let written: BTreeSet<PostId> = changed.iter().copied().collect();
    let mut left = Vec::new();
    for post in posts.iter().filter(|post| !written.contains(post)).take(PostsChanged::LEFT_MAX) {
        if let Some(why) = refusal(call, *post, &change).await? {
            left.push(Left { post: *post, title: call.subject(Key::Post(*post)).await, why: why.into() });
        }
    }
    Ok(PostsChanged { changed, left, unsigned, waits, undo: done.undo() })
}

/// Why this cannot be done to a post; nothing is written.
pub async fn refusal(call: &Call, post: PostId, change: &PostsChange) -> Result<Option<Reject>, ApiError> {
    let context = call.engine.context();
    // nothing is made with these
    let keys = PartKeys { micros: 0, clock_id: 0 };
    let mutation = Mutation::ChangePosts { posts: vec![post], change: change.clone(), seen: BTreeMap::new(), keys };
    let mut set = WorkingSet::default();
    loop {
        let decided = match mutation.bound(&context, &set) {
            Step::Need(keys) => Step::Need(keys),
            Step::Done(bound) => domain::apply(&context, &set, &bound),
        };
        match decided {
            Step::Need(keys) => {
                for key in keys {
                    let record = call.engine.store.record(key).await.map_err(|error| storage(&error))?;
                    set.load(key, record);
                }
            }
            // it is as it was asked to be
            Step::Done(Ok(_) | Err(Reject::Empty { field: Field::Posts })) => return Ok(None),
            Step::Done(Err(reject)) => return Ok(Some(reject)),
        }
    }
}
