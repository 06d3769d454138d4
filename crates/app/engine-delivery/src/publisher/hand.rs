//! Deliveries that a person makes by hand: at their time the person is told.

use contract::{Origin, Tag};
use domain::job::{Job, JobState, Reason, WAIT_FOR_ACCOUNT_S, plus};
use domain::{Mutation, Reject};
use engine_core::engine::{Engine, Note, Shared};
use jiff::Timestamp;

use super::steps::step;
use super::{notices, team};

/// The computer that hands a post over shows the notification, so that of the user who scheduled it gets a head start.
const SIGNER_FIRST_S: i64 = 60;

/// A connected account's publisher sends the post unless the team server knows of "Remind me".
async fn may_remind(engine: &Engine, job: &Job, now: Timestamp) -> bool {
    let signer = engine.post(job.post).await.ok().and_then(|post| post.sign_off).map(|sign_off| sign_off.by);
    let has_turn =
        engine.team.is_none() || signer == Some(engine.person) || now >= plus(job.counts_from(), SIGNER_FIRST_S);
    has_turn && team::is_synced(engine).await
}

/// Hands it over if it is time; else answers when to look again. It needs no credential, so the vault may be closed.
pub(super) async fn waiting(engine: &Shared, job: Job, now: Timestamp, paused: bool) -> Option<Timestamp> {
    let is_reminder = engine.account(job.account).await.is_ok_and(|account| !account.is_by_hand());
    if paused || !(job.state == JobState::Scheduled || (is_reminder && job.state == JobState::Claimed)) {
        return None;
    }
    if now < job.due_at {
        return Some(job.due_at);
    }
    if crate::handed_out::mark_if_posted_early(engine, job.id).await.unwrap_or(false) {
        return None;
    }
    if is_reminder && !may_remind(engine, &job, now).await {
        return Some(plus(now, WAIT_FOR_ACCOUNT_S));
    }
    let waits_for = match engine.try_mutate(&Mutation::HandOver { job: job.id }, Note::default()).await {
        Ok(Ok(done)) => {
            engine.announce(&[Tag::Jobs, Tag::Posts], Origin::Scheduler);
            super::outcome::report(engine, &done).await;
            if let Some(handed) = done.job() {
                notices::your_turn(engine, handed).await;
            }
            return None;
        }
        Ok(Err(reject)) => {
            tracing::info!(job.id = %job.id, refusal = %reject, "nobody is asked to post it yet");
            why(&reject)
        }
        Err(error) => {
            tracing::warn!(job.id = %job.id, error.code = ?error.code, "a delivery by hand could not be written");
            None
        }
    };
    // it is handed over however late, but whoever forgot what it waits for is told once the grace time is over
    if let Some(reason) = waits_for.filter(|_| now > job.latest_start())
        && let Some(missed) = step(engine, Mutation::Miss { job: job.id, reason }).await
    {
        notices::missed(engine, &[missed]).await;
        return None;
    }
    Some(plus(now, WAIT_FOR_ACCOUNT_S))
}

/// What a person has to do before it can be handed over; `None` if it is none of their business.
const fn why(reject: &Reject) -> Option<Reason> {
    match reject {
        Reject::NotSignedOff | Reject::ChangedAfterSignOff | Reject::MergeUnread => Some(Reason::ChangedAfterSignOff),
        Reject::NotApproved => Some(Reason::NotApproved),
        Reject::OutsideDays { .. } => Some(Reason::OutsideDays),
        Reject::AccountUnavailable { .. } => Some(Reason::AccountUnavailable),
        _ => None,
    }
}
