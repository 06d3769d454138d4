//! Asks the rules whether posts may go out. The publisher does before it prepares anything; the ticket asks them again.

use std::collections::BTreeSet;

use contract::ApiError;
use domain::clearance::{Obstacle, Obstacles};
use domain::id::PostId;
use domain::job::Job;
use domain::post::Post;
use domain::{Key, Record, Step, WorkingSet};
use engine_core::engine::Engine;
use engine_core::errors::storage;

/// Ids in one query.
const CHUNK: usize = 1_000;

/// What keeps these posts from their accounts now.
#[boxed::boxed]
pub async fn obstacles(engine: &Engine, posts: &[&Post]) -> Result<Obstacles, ApiError> {
    let context = engine.context();
    let mut set = WorkingSet::default();
    let ids: Vec<PostId> = posts.iter().map(|post| post.id).collect();
    for ids in ids.chunks(CHUNK) {
        for job in engine.store.jobs_of_posts(ids).await.map_err(storage)? {
            set.load(Key::Job(job.id), Some(Record::Job(job)));
        }
    }
    loop {
        match domain::clearance::obstacles(&context, &set, posts) {
            Step::Done(obstacles) => return Ok(obstacles),
            Step::Need(keys) => load(engine, &mut set, keys).await?,
        }
    }
}

/// The gravest obstacle of one of the post's deliveries.
pub(crate) async fn obstacle(engine: &Engine, post: &Post, job: &Job) -> Result<Option<Obstacle>, ApiError> {
    Ok(obstacles(engine, &[post]).await?.of(post.id, job.account))
}

/// The posts' jobs are loaded already, so one that is asked for doesn't exist.
async fn load(engine: &Engine, set: &mut WorkingSet, keys: BTreeSet<Key>) -> Result<(), ApiError> {
    let mut documents = Vec::new();
    for key in keys {
        set.load(key, None);
        match key {
            Key::Job(_) => {}
            Key::Document(id) => documents.push(id),
            _ => set.load(key, engine.store.record(key).await.map_err(storage)?),
        }
    }
    for ids in documents.chunks(CHUNK) {
        for document in engine.store.documents_by_id(ids).await.map_err(storage)? {
            set.load(Key::Document(document.id), Some(Record::Document(document)));
        }
    }
    Ok(())
}
