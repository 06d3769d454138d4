//! Replaces a post where it can't be edited: queues a corrected copy. The publisher takes the post down before it sends that.

use contract::edits::{RepublishPost, Republished};
use contract::{ApiError, Code};
use domain::id::{DocumentId, PostId};
use domain::job::{Decision, Job};
use domain::mutation::{ImportedPost, When};
use domain::post::{Draft, Target};
use domain::schedule::Schedule;
use domain::{Mutation, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;

use super::{Published, mentioned};
use crate::clearance::would_be_allowed;
use crate::publisher::ask;
use crate::publisher::take_down::ensure_possible;

#[handler]
async fn republish_post(call: &Call, command: RepublishPost) -> Result<Republished, ApiError> {
    let (engine, refuse) = (&call.engine, |sentence: &str| ApiError::new(Code::BadRequest, sentence));
    engine.not_sample()?;
    ask::about_post(engine, command.post, true).await?;
    let Published { post, mut places, .. } = Published::load(engine, command.post).await?;
    places.retain(|(account, _)| command.account.is_none_or(|id| id == account.id));
    let (account, job) = match places.as_slice() {
        [] => return Err(refuse("This post wasn't published there.")),
        [place] => place,
        _ => return Err(refuse("This post was published to several accounts. Name one in account.")),
    };
    if !post.id.is_standalone() {
        return Err(refuse(engine.texts().edits.follow_up()));
    }
    let base = post.draft.text_for(account.id, command.part).and(post.draft.content_for(account.id)).cloned();
    let base = base.ok_or_else(|| refuse("This post has no such part. The first is 0."))?;
    let mentions = mentioned(engine, &post, &command.text).await?;
    let mut draft = Draft { base, targets: vec![Target { account: account.id, variant: None }], ..post.draft };
    // it replaces a post that is online, so it can go out on any day
    draft.days = domain::days::Days::ALL;
    draft.add_mentions(&mentions);
    draft.set_text_for(account.id, command.part, &command.text);
    let (id, failed) = free_id(engine, job).await?;
    let publication = publication(engine, id, &draft)?;
    would_be_allowed(engine, &publication).await?;
    if job.is_live() {
        let keys = engine.fresh_keys(1)?;
        let taken_down = Mutation::Decide { job: job.id, decision: Decision::TakenDown, seen: None, keys };
        if command.already_deleted {
            engine.mutate(taken_down).await?;
        } else {
            ensure_possible(engine, job, account).await?;
        }
    }
    if let Some(post) = failed {
        engine.mutate(Mutation::DeletePost { post }).await?;
    }
    let done = engine.mutate(publication).await?;
    Ok(Republished { post: id, status: done.post(id).ok_or(Reject::NotFound)?.status })
}

/// The id for a new copy, and an earlier copy that failed and must make way for it.
async fn free_id(engine: &Engine, replaced: &Job) -> Result<(PostId, Option<PostId>), ApiError> {
    let exists = || ApiError::new(Code::BadRequest, engine.texts().edits.already_republished());
    let of_version_0_3 = PostId::new(DocumentId::of("republished", replaced.id.uuid()).uuid());
    let rounds: Vec<PostId> = (0..=u8::MAX).map(|round| PostId::republished(replaced.id, round)).collect();
    let ids = [rounds.as_slice(), &[of_version_0_3]].concat();
    let copies = engine.store.posts(&ids).await.map_err(storage)?;
    let mut failed = None;
    for job in engine.store.jobs_of_posts(&ids).await.map_err(storage)? {
        if job.remote().is_some() || job.may_be_live() || job.may_still_go_out() {
            return Err(exists());
        }
        failed = copies.get(&job.post).filter(|copy| !copy.deleted).map(|copy| copy.id).or(failed);
    }
    Ok((rounds.into_iter().find(|id| !copies.contains_key(id)).ok_or_else(exists)?, failed))
}

/// Creates the post and signs it off for now, in one step.
fn publication(engine: &Engine, post: PostId, draft: &Draft) -> Result<Mutation, ApiError> {
    let now = analytics::merge::whole_second(engine.now());
    let now = Schedule::at_instant(now, &engine.zone()).map_err(|error| Reject::Schedule { error })?;
    let when = Some(When { local: now.local, zone: now.zone, fold: now.fold });
    Ok(Mutation::ImportPosts {
        posts: vec![ImportedPost { post, draft: draft.clone(), when }],
        keys: engine.fresh_keys(1)?,
    })
}
