//! Takes copies back, and asks the scheduler what became of the others.

use contract::ApiError;
use contract::program::Publishing;
use domain::Mutation;
use domain::job::{Job, JobState, Remote, RemoteChange, RemoteCopy, RemoteNote, RemoteStep, plus};
use fail::fail_point;
use networks::scheduler::{Cancellation, RemoteScheduler, ScheduledPost, ScheduledStatus};
use networks::{CallError, Credential};

use super::survey::{Delivery, Survey};
use super::watch::{Retries, notify};
use super::{Retry, credential, record, renew_if_refused, scheduler_name};
use crate::engine::Engine;
use crate::publisher::{deliver, look_up, notices, step};

/// A confirmed copy isn't asked about before its time, which spares the services' quotas.
#[boxed::boxed]
pub(super) async fn all(engine: &Engine, retries: &mut Retries) -> Result<(), ApiError> {
    let _guard = engine.remote_locks.following.lock().await;
    let Some((survey, copies)) = Survey::with_copies(engine).await? else { return Ok(()) };
    // the copies still belong to the original
    if crate::publisher::restored::pending(engine).await?.is_some() {
        return Ok(());
    }
    for one in copies.iter().filter(|one| survey.is_here(one.account.id)) {
        let Some(copy) = &one.job.remote_copy else { continue };
        let withdraw = survey.must_withdraw(one, copy);
        let has_work = match copy.id {
            Some(_) => withdraw || engine.now() > copy.due_at,
            None => engine.now() > plus(copy.sent_at, Job::TICKET_S),
        };
        let attempt = format!("{} {withdraw}", copy.key);
        if !has_work || engine.vault.require_open().is_err() || !retries.is_due(engine, &attempt) {
            continue;
        }
        let result = async {
            let credential = credential(engine, &one.account).await?;
            let result = Box::pin(follow(engine, one, copy, &credential, withdraw)).await;
            renew_if_refused(engine, &one.account, &credential, &result).await;
            result
        };
        retries.note(engine, attempt.clone(), one.account.id, result.await);
        retries.hurry(engine, &attempt, copy.due_at);
    }
    Ok(())
}

async fn follow(
    engine: &Engine,
    Delivery { job, account, .. }: &Delivery,
    copy: &RemoteCopy,
    credential: &Credential,
    withdraw: bool,
) -> Result<(), Retry> {
    let adapter = engine.built_in_adapter(account)?;
    let scheduler = adapter.scheduler().ok_or(Retry::Post)?;
    let mut copy = copy.clone();
    if copy.id.is_none() {
        copy.id = check(engine, job, &copy, (scheduler, credential)).await?;
        if copy.id.is_none() || !withdraw {
            return Ok(());
        }
    }
    if let Some(id) = copy.id.as_deref().filter(|_| withdraw) {
        if !copy.withdrawing {
            record(engine, job, &copy.key, RemoteStep::Withdraw).await.ok_or(Retry::Post)?;
        }
        let cancelled = scheduler.cancel(credential, id, engine.now()).await;
        fail_point!("remote-cancelled");
        // after a lost reply or a refusal, the check tells
        if cancelled == Ok(Cancellation::Cancelled) {
            return record(engine, job, &copy.key, RemoteStep::Withdrawn).await.map(drop).ok_or(Retry::Post);
        }
    }
    match check(engine, job, &copy, (scheduler, credential)).await? {
        Some(_) => Err(Retry::Post),
        None => Ok(()),
    }
}

/// Asks the scheduler and records the answer. Returns the copy's id if it still waits there.
pub(super) async fn check(
    engine: &Engine,
    job: &Job,
    copy: &RemoteCopy,
    (scheduler, credential): (&dyn RemoteScheduler, &Credential),
) -> Result<Option<String>, Retry> {
    let RemoteCopy { key, request, sent_at, due_at, .. } = copy;
    let (claims, asked_at) = (look_up::claims(engine, job, *sent_at).await?, engine.now());
    let post =
        ScheduledPost { request, key, id: copy.id.as_deref(), sent_at: *sent_at, due_at: *due_at, claims: &claims };
    let step = match scheduler.status(credential, post, asked_at).await {
        Ok(ScheduledStatus::Waiting { id }) if copy.id.is_some() => return Ok(Some(id)),
        Ok(ScheduledStatus::Waiting { id }) => {
            RemoteStep::Accepted { copy: Box::new(RemoteCopy { id: Some(id), ..copy.clone() }) }
        }
        Ok(ScheduledStatus::Published { remote }) => RemoteStep::Published { remote },
        Ok(ScheduledStatus::Failed { detail }) => RemoteStep::Failed { detail },
        // what absence means depends on the time
        Ok(ScheduledStatus::Absent) if matches!(engine.publishing(), Publishing::ClockJumped { .. }) => {
            return Err(Retry::Post);
        }
        Ok(ScheduledStatus::Absent) => RemoteStep::Absent { asked_at, by_id: copy.id.is_some() },
        Err(CallError::Refused { detail, .. }) if asked_at > plus(*due_at, RemoteCopy::SETTLE_S) => {
            RemoteStep::Unknowable { detail: detail.into_string() }
        }
        Err(error) => return Err(error.into()),
    };
    let after = record(engine, job, key, step).await.ok_or(Retry::Post)?;
    match after.state {
        _ if after.remote_note == Some(RemoteNote::OldVersionPublished) => {
            if let Some((post, account)) = deliver::load(engine, &after).await {
                let t = engine.texts().remote_scheduling;
                notify(engine, &post, t.old_published_title(), t.old_published(scheduler_name(&account)));
            }
        }
        JobState::Published => notices::published(engine, &after).await,
        JobState::Refused => notices::failed(engine, &after).await,
        JobState::Unsure => notices::unsure(engine, &after).await,
        _ => {}
    }
    Ok(after.remote_copy.and_then(|copy| copy.id))
}

/// The server ignored the time. It would do the same to the account's other posts.
pub(super) async fn published_early(engine: &Engine, one: &Delivery, key: &str, remote: Remote) {
    step(engine, Mutation::RemoteScheduling(RemoteChange::Set { account: one.account.id, enabled: false })).await;
    engine.announce(&[contract::Tag::Accounts], contract::Origin::Scheduler);
    record(engine, &one.job, key, RemoteStep::Published { remote }).await;
    let t = engine.texts().remote_scheduling;
    notify(engine, &one.post, t.published_early_title(), t.published_early(scheduler_name(&one.account)));
}
