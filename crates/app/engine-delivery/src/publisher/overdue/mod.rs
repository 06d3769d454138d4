//! Works out which deliveries are past their time and not out, and why. The answer follows from the records, the
//! clock and the state of the program (ADR 175).
//!
//! A delivery *waits* while the publisher may still send it. It is *parked* in a state that only a person can end.

mod cause;
pub mod commands;
pub(super) mod pauses;
mod stopped;

use std::collections::BTreeSet;
use std::time::Duration;

use contract::overdue::Cause;
use contract::{ApiError, Origin, Tag};
use domain::id::PersonaId;
use domain::job::{Job, JobState, ON_TIME_S, plus};
use domain::post::Post;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use futures::FutureExt;
use jiff::Timestamp;

pub use self::cause::Situation;
pub(super) use self::stopped::{Signal, note_failure};

const CHECK_EVERY: Duration = Duration::from_secs(5);
/// In the order in which Today lists them.
const PARKED: [JobState; 5] = [JobState::Unsure, JobState::Handed, JobState::Refused, JobState::Missed, JobState::Held];

/// How many deliveries are read at most.
#[derive(Debug, Clone, Copy)]
pub struct Limits {
    pub waiting: u32,
    /// Of each state.
    pub parked: u32,
}

impl Limits {
    const LISTED: Self = Self { waiting: 100, parked: 100 };
    const WAITING: Self = Self { parked: 0, ..Self::LISTED };
}

#[derive(Debug)]
pub struct Delivery {
    pub job: Job,
    pub post: Post,
    pub cause: Cause,
    /// How a client keeps it back.
    pub by_client: Option<domain::clearance::Obstacle>,
}

impl Delivery {
    /// It has waited for over a minute, and something is in its way.
    pub fn is_stuck(&self, now: Timestamp) -> bool {
        let proceeds = self.cause.is_under_way() || matches!(self.cause, Cause::Unconfirmed | Cause::Manual);
        !proceeds && now > plus(due_at(&self.job), ON_TIME_S)
    }
}

#[derive(Debug)]
pub struct Found {
    pub situation: Situation,
    pub deliveries: Vec<Delivery>,
    pub more: bool,
}

/// The overdue deliveries of a persona, or of all. The posts of those that aren't `wanted` are never read.
#[boxed::boxed]
pub async fn find(
    engine: &Engine,
    persona: Option<PersonaId>,
    limits: Limits,
    wanted: &mut (dyn FnMut(&Job) -> bool + Send),
) -> Result<Found, ApiError> {
    let now = engine.now();
    let (mut jobs, mut more) = (Vec::new(), false);
    // the sample's scheduled posts aren't meant to go out
    let mut groups = vec![(None, if engine.sample { 0 } else { limits.waiting })];
    groups.extend(PARKED.map(|state| (Some(state), limits.parked)));
    groups.retain(|(_, limit)| *limit > 0);
    for (state, limit) in groups {
        let read = engine.store.overdue_jobs(state, now, persona, u64::from(limit) + 1).await;
        let read = read.map_err(storage)?;
        more |= read.len() > limit as usize;
        jobs.extend(read.into_iter().take(limit as usize));
    }
    // a delivery may change its state between the queries
    let mut seen = BTreeSet::new();
    jobs.retain(|job| seen.insert(job.id) && (!job.state.is_open() || due_at(job) <= now) && wanted(job));
    let situation = Situation::read(engine).await?;
    let mut deliveries = situation.explain(engine, jobs).await?;
    deliveries.retain(|one| !one.cause.is_under_way() || now > plus(due_at(&one.job), ON_TIME_S));
    Ok(Found { situation, deliveries, more })
}

/// When its next part was meant to go out: a thread may have planned pauses.
fn due_at(job: &Job) -> Timestamp {
    job.not_before.filter(|_| job.remote().is_some() && job.reason.is_none()).unwrap_or_else(|| job.counts_from())
}

/// Whether this computer is able to do its share of the workspace's publishing.
pub async fn can_publish(engine: &Engine) -> Result<bool, ApiError> {
    let Found { situation, deliveries, .. } = find(engine, None, Limits::WAITING, &mut |_| true).await?;
    let is_slow = deliveries.iter().any(|one| one.cause == Cause::TeamServerSlow && situation.is_here(one.job.account));
    Ok(!situation.publishes || (situation.stopped().is_none() && !is_slow))
}

/// A hold is the user's own choice, so it doesn't count.
async fn needs_attention(engine: &Engine) -> Result<bool, ApiError> {
    let limits = Limits { parked: 1, ..Limits::LISTED };
    let found = find(engine, None, limits, &mut |job| job.state != JobState::Held).await?;
    Ok(found.deliveries.iter().any(|one| !one.job.state.is_open() || one.is_stuck(engine.now())))
}

/// Tells Today and the tray when their answer has changed, which time alone can cause. Runs until it is aborted.
#[boxed::boxed]
pub async fn watch(engine: &Engine) {
    let mut events = engine.events.subscribe();
    let (mut waiting, mut attention) = (Vec::new(), needs_attention(engine).await.unwrap_or_default());
    loop {
        engine.ports.clock.sleep(CHECK_EVERY).await;
        let Ok(found) = find(engine, None, Limits::WAITING, &mut |_| true).await else { continue };
        let now = engine.now();
        let current: Vec<_> = found.deliveries.iter().map(|one| (one.job.id, one.cause, one.is_stuck(now))).collect();
        if current != waiting {
            waiting = current;
            engine.announce(&[Tag::Jobs], Origin::Scheduler);
        }
        let mut past = std::mem::replace(&mut events, engine.events.subscribe());
        let changed = tokio::task::coop::unconstrained(engine_core::events::changed(&mut past, &[Tag::Jobs]));
        if changed.now_or_never().is_some() && needs_attention(engine).await.is_ok_and(|needs| needs != attention) {
            attention = !attention;
            engine.announce(&[Tag::Program], Origin::Scheduler);
        }
    }
}
