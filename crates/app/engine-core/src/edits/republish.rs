//! Replaces a post where it can't be edited: takes it down and publishes a corrected copy.

use contract::edits::{RepublishPost, Republished};
use contract::{ApiError, Code};
use domain::id::{DocumentId, PostId};
use domain::job::Decision;
use domain::mutation::{ImportedPost, When};
use domain::post::{Draft, Target};
use domain::schedule::Schedule;
use domain::{Mutation, Reject};

use super::{Published, mentioned};
use crate::dispatch::{Call, handler};
use crate::engine::Engine;
use crate::publisher::take_down::take_down;
use crate::publisher::would_be_allowed;

#[handler]
async fn republish_post(call: &Call, command: RepublishPost) -> Result<Republished, ApiError> {
    let (engine, refuse) = (&call.engine, |sentence: &str| ApiError::new(Code::BadRequest, sentence));
    engine.not_sample()?;
    let Published { post, mut places, .. } = Published::load(engine, command.post).await?;
    places.retain(|(account, _)| command.account.is_none_or(|id| id == account.id));
    let (account, job) = match places.as_slice() {
        [] => return Err(refuse("This post wasn't published there.")),
        [place] => place,
        _ => return Err(refuse("This post was published to several accounts. Name one in account.")),
    };
    if post.id.is_follow_up() {
        return Err(refuse(engine.texts().edits.follow_up()));
    }
    let base = post.draft.text_for(account.id, command.part).and(post.draft.content_for(account.id)).cloned();
    let base = base.ok_or_else(|| refuse("This post has no such part. The first is 0."))?;
    let mut draft = Draft { base, targets: vec![Target { account: account.id, variant: None }], ..post.draft };
    let mentions = mentioned(engine, &command.text).await?;
    draft.add_mentions(&mentions);
    draft.set_text_for(account.id, command.part, &command.text);
    // derived, so that a repeated command can't publish a second copy
    let id = PostId::new(DocumentId::of("republished", job.id.uuid()).uuid());
    // nothing is deleted for a copy that would be refused
    would_be_allowed(engine, &publication(engine, id, &draft)?).await?;
    if !command.already_deleted {
        take_down(engine, job.id, account).await?;
    } else if job.is_live() {
        let keys = engine.fresh_keys(1)?;
        engine.mutate(Mutation::Decide { job: job.id, decision: Decision::TakenDown, seen: None, keys }).await?;
    }
    let done = engine.mutate(publication(engine, id, &draft)?).await?;
    Ok(Republished { post: id, status: done.post(id).ok_or(Reject::NotFound)?.status })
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
