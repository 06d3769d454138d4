//! Publishing for an organisation: the server decides which computer begins, and grants every ticket, before anything leaves.
//!
//! A step that the server has not taken within the exchange that follows it counts as not taken: the delivery is given back, the
//! ticket unused. Should the server take both later, it finds them in this order, and nothing was sent in between.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::teams::Sync;
use domain::Mutation;
use domain::id::AccountId;
use domain::job::{Job, JobState, Outcome, Reason, plus};
use domain::team::Right;
use engine_core::engine::{Done, Engine};
use engine_core::errors::storage;
use engine_core::unsent::Unsent;
use jiff::Timestamp;

use super::gate::waits_for_approval;
use super::records::is_by_hand;
use super::steps::{release, retry_later, step, step_noting};
use super::ticket::{LIFE, Timer};

/// Deliveries of one person's posts that are looked at in one tick, beside those of this computer's own accounts.
const SIGNED: u64 = 2_000;

/// What whoever signed a post off has to do with its other deliveries: those to accounts by hand are theirs, and answered; of the
/// others they are told if nobody makes them. Those who manage members stand in for whoever is no member any more.
pub(super) async fn signed_off_here(
    engine: &Engine,
    accounts: &BTreeSet<AccountId>,
    until: Timestamp,
    now: Timestamp,
    missed: &mut Vec<Job>,
) -> Result<Vec<Job>, ApiError> {
    let manages = engine.may(Right::Members).await.unwrap_or_default();
    let signed = engine.store.signed_jobs_to_look_at(engine.person, manages, accounts, until, SIGNED).await;
    let known = engine.accounts().await?;
    let mut by_hand = Vec::new();
    for job in signed.map_err(storage)? {
        match known.get(&job.account) {
            Some(account) if account.is_by_hand() => by_hand.push(job),
            Some(_) if job.due_at <= now && is_by_hand(engine, &job).await => by_hand.push(job),
            _ => missed.extend(miss_if_nobody_did(engine, &job, now).await),
        }
    }
    Ok(by_hand)
}

/// Whether the team server, if there is one, and this computer have each other's changes.
pub async fn is_synced(engine: &Engine) -> bool {
    let Some(team) = &engine.team else { return true };
    matches!(team.sync(), Sync::UpToDate { .. }) && engine.store.pending_count().await.is_ok_and(|count| count == 0)
}

/// After the last moment at which a delivery could have gone on its computer gets so long to say that it did not.
const SILENT_S: i64 = 60;

/// The computer that looks after a delivery may be off: then whoever signed the post off learns from their own that it did not go out,
/// or that nobody knows how far it came. Gives it back then.
async fn miss_if_nobody_did(engine: &Engine, job: &Job, now: Timestamp) -> Option<Job> {
    let silent_since = plus(job.given_up_at()?, SILENT_S);
    // only whoever has heard from the server since then knows that nobody else did it
    let heard =
        matches!(engine.team.as_ref().map(|team| team.sync()), Some(Sync::UpToDate { at }) if at > silent_since);
    if !heard || now <= silent_since {
        return None;
    }
    let reason = match job.begun() {
        true if job.has_ticket() => Reason::Interrupted,
        false if waits_for_approval(engine, job).await => Reason::NotApproved,
        false if super::gate::is_outside_days(engine, job).await => Reason::OutsideDays,
        _ => Reason::NobodyPublishing,
    };
    step(engine, Mutation::Miss { job: job.id, reason }).await
}

/// Takes a delivery on.
pub(super) async fn claim(engine: &Engine, job: &Job) -> Option<Job> {
    let claim = Mutation::Claim { job: job.id };
    if engine.team.is_none() {
        return step(engine, claim).await;
    }
    let done = engine.try_mutate(&claim, engine_core::engine::Note::default()).await.ok()?.ok()?;
    let asked = engine.ports.clock.uptime();
    let is_granted = engine.is_granted(done.mid).await;
    let claimed = current(engine, job).await.filter(|job| job.state == JobState::Claimed)?;
    if !is_granted {
        blame_server(engine, &claimed, why_no_answer(engine)).await;
    } else if Some(claimed.fence) != done.job().map(|expected| expected.fence) {
        // It was changed meanwhile, so the next round starts over. Should the claim be another computer's by now, the server refuses
        // this (ADR 155). The time is in the past even by a server's clock that is behind.
        let reason = claimed.reason.clone().unwrap_or(Reason::NobodyPublishing);
        release(engine, &claimed, -Job::LEASE_S, reason, String::new()).await;
    } else if engine.ports.clock.uptime().saturating_sub(asked) > LIFE {
        // a ticket would expire on its way here
        blame_server(engine, &claimed, Unsent::TeamServerSlow).await;
    } else {
        return Some(claimed);
    }
    None
}

fn why_no_answer(engine: &Engine) -> Unsent {
    match &engine.team {
        Some(team) if team.timed_out() => Unsent::TeamServerSlow,
        _ => Unsent::TeamServerAbsent,
    }
}

async fn blame_server(engine: &Engine, job: &Job, why: Unsent) {
    retry_later(engine, job, Reason::NeverSent { detail: why.to_detail(engine.texts()) }, String::new()).await;
}

/// The delivery with its ticket, if it counts. One that the server refused is as it was, and there is nothing to report.
pub(super) async fn ticket(engine: &Engine, done: &Done, timer: &mut Timer) -> Option<Job> {
    let granted = done.job()?;
    let is_ours =
        |job: &Job| job.state == JobState::Sending && job.fence == granted.fence && job.attempt == granted.attempt;
    if timer.is_granted(engine, done.mid).await {
        let job = if engine.team.is_some() { current(engine, granted).await? } else { granted.clone() };
        return Some(job).filter(is_ours);
    }
    // after a refusal, another computer may hold a ticket with the same number (ADR 147)
    let _suspended = engine.suspend_sync().await?;
    let job = current(engine, granted).await?;
    if !is_ours(&job) {
        // the grace time may have ended while the request was on its way
        if timer.server_was_slow() && job.state == JobState::Prepared && job.fence == granted.fence {
            blame_server(engine, &job, Unsent::TeamServerSlow).await;
        }
        return None;
    }
    let outcome = Outcome::NeverSent { detail: why_no_answer(engine).to_detail(engine.texts()) };
    let report = Mutation::Report { job: granted.id, attempt: granted.attempt, outcome };
    step_noting(engine, report, String::new()).await;
    None
}

/// The server refused the ticket and left the delivery as it was. Most often its clock is a moment behind; for any other reason the
/// rules refuse it here too by now.
pub(super) async fn is_still_ready(engine: &Engine, prepared: &Job) -> bool {
    let Some(job) = current(engine, prepared).await else { return false };
    let in_time = job.begun() || engine.now() <= job.latest_start();
    engine.team.is_some() && in_time && job.state == JobState::Prepared && job.fence == prepared.fence
}

async fn current(engine: &Engine, job: &Job) -> Option<Job> {
    engine.job(job.id).await.ok()
}
