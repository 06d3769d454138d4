//! What the publisher does about a delivery's [`Verdict`]: before it claims the job, before it prepares it and before the ticket.

use domain::Mutation;
use domain::clearance::Obstacle;
use domain::job::{Job, Reason, WAIT_FOR_ACCOUNT_S, plus};
use domain::post::Post;
use engine_core::engine::Engine;

use super::steps::{release, retry_later, step, stop};
use super::{repost, restored};
use crate::clearance::{self, Verdict};

/// Whether the job may be claimed. One that lacks a sign-off may, so that [`lets_prepare`] can record that.
#[boxed::boxed]
pub(super) async fn lets_claim(engine: &Engine, job: &Job) -> bool {
    let mut is_kept_manual = false;
    if !job.begun() {
        let Ok(post) = engine.post(job.post).await else { return false };
        let Ok(verdict) = clearance::verdict(engine, &post, job).await else { return false };
        let is_outside_days = matches!(verdict.obstacle, Some(Obstacle::OutsideDays(_)));
        if lacks_approval(engine, &post, verdict).await || is_outside_days || repost::is_early(engine, job).await {
            return false;
        }
        is_kept_manual = verdict.is_kept_manual;
    }
    if restored::stop_if_repeated(engine, job).await.unwrap_or(true) {
        return false;
    }
    if is_kept_manual {
        stop_kept_manual(engine, job).await;
    }
    !is_kept_manual
}

/// Gives the job back if it lacks a sign-off or an approval. The ticket asks once more.
#[boxed::boxed]
pub(super) async fn lets_prepare(engine: &Engine, post: &Post, job: &Job) -> bool {
    match clearance::verdict(engine, post, job).await.map(|verdict| verdict.obstacle) {
        Ok(None) => return true,
        Ok(Some(obstacle)) if obstacle.needs_approval() => wait_for_approval(engine, job).await,
        Ok(Some(obstacle)) if obstacle.needs_sign_off() => wait_for_sign_off(engine, job).await,
        Ok(Some(Obstacle::OutsideDays(_))) => wait_for_days(engine, job).await,
        // a hold takes the job back by itself
        Ok(Some(_)) => {}
        Err(error) => retry_later(engine, job, Reason::NeverSent { detail: error.message }, String::new()).await,
    }
    false
}

/// A colleague's note may have arrived while the job waited for its minute.
#[boxed::boxed]
pub(super) async fn lets_ask_for_ticket(engine: &Engine, job: &Job) -> bool {
    if job.begun() {
        return true;
    }
    let Ok(is_kept_manual) = clearance::is_kept_manual(engine, job).await else { return false };
    if is_kept_manual {
        stop_kept_manual(engine, job).await;
    }
    !is_kept_manual
}

/// Once it is due, it fails with the reason.
async fn stop_kept_manual(engine: &Engine, job: &Job) {
    if job.due_at <= engine.now() {
        let detail = engine.texts().services.maybe_posted().to_owned();
        stop(engine, job, Reason::BreaksRules { detail }, String::new()).await;
    }
}

/// Whether the team or a client hasn't agreed, as far as this computer knows.
#[boxed::boxed]
pub(super) async fn waits_for_approval(engine: &Engine, job: &Job) -> bool {
    let Ok(post) = engine.post(job.post).await else { return false };
    let Ok(verdict) = clearance::verdict(engine, &post, job).await else { return true };
    lacks_approval(engine, &post, verdict).await
}

/// Also corrects the post's status if it says otherwise.
async fn lacks_approval(engine: &Engine, post: &Post, verdict: Verdict) -> bool {
    if verdict.of_client.is_some() {
        return true;
    }
    let waits = match verdict.obstacle {
        Some(Obstacle::Team(_)) => true,
        Some(_) => return false,
        None => false,
    };
    if waits != post.status.is_in_review() {
        engine.recount_some(&[post.id]).await;
    }
    waits
}

pub(super) async fn wait_for_approval(engine: &Engine, job: &Job) {
    // the post's status may be older than the list of its approvers
    engine.recount_some(&[job.post]).await;
    release(engine, job, WAIT_FOR_ACCOUNT_S, Reason::NotApproved, String::new()).await;
}

/// Whether the post isn't true today, for a job whose time has passed.
#[boxed::boxed]
pub(super) async fn is_outside_days(engine: &Engine, job: &Job) -> bool {
    engine.post(job.post).await.is_ok_and(|post| !post.is_true_at(engine.now()))
}

/// It goes out if somebody changes its days within the grace time, and is missed otherwise.
pub(super) async fn wait_for_days(engine: &Engine, job: &Job) {
    release(engine, job, WAIT_FOR_ACCOUNT_S, Reason::OutsideDays, String::new()).await;
}

/// Waits for a new sign-off. When it is due it is looked at in any case: by then the change may have been taken back.
pub(super) async fn wait_for_sign_off(engine: &Engine, job: &Job) {
    let now = engine.now();
    let again = plus(now, WAIT_FOR_ACCOUNT_S);
    let not_before = if now < job.due_at { again.min(job.due_at) } else { again };
    let (job, fence) = (job.id, job.fence);
    step(engine, Mutation::Release { job, fence, not_before, reason: Reason::ChangedAfterSignOff }).await;
}
