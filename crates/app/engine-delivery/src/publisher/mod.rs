//! The publisher: looks at the clock, finds what is due, and takes each delivery through the machine of [`domain::job`].
//!
//! One process publishes for a profile, held by a file lock; the fence in every job protects the database should that
//! lock ever lie. Nothing here decides what may be sent: each step is a mutation, and the rulebook says yes or no.
//!
//! This file is the loop, and `deliver` takes one job through its steps. The other modules use neither.

mod account;
pub mod ask;
pub(crate) mod attachments;
pub mod blocked;
mod commands;
pub mod corrections;
pub mod decide;
mod deliver;
mod edit;
pub mod extras;
pub(crate) mod files;
mod follow_up;
mod gate;
mod hand;
mod input;
pub mod kept_manual;
mod kind;
mod locked;
mod look_up;
pub mod missed_stops;
pub(crate) mod notices;
pub(crate) mod one_post;
pub(crate) mod outcome;
pub mod overdue;
mod pace;
pub mod pause;
mod recheck;
mod records;
pub mod remote_scheduling;
mod replace;
mod repost;
pub mod restored;
pub mod rounds;
mod search;
mod similar;
mod skew;
mod steps;
pub mod take_down;
pub mod team;
mod temporary;
mod ticket;
mod too_early;
mod unconfirmed;
mod watch;

use std::collections::{HashMap, HashSet};
use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use contract::ApiError;
use contract::program::Publishing;
use domain::Mutation;
use domain::account::Account;
use domain::id::{AccountId, JobId, PostId};
use domain::job::{Job, JobState, Reason, plus};
use domain::post::Post;
use engine_core::blocking::spawn;
use engine_core::engine::{Engine, Shared};
use engine_core::errors::storage;
use engine_core::restore::pending;
use engine_core::teams::assigned;
use engine_core::unsent::Unsent;
use futures::FutureExt;
use jiff::Timestamp;
use tokio::sync::Notify;

use self::deliver::Lane;
pub use self::locked::watch_vault;
use self::pace::{BATCH, TICK, until};
use self::skew::Skew;
use self::steps::step;
use self::watch::{Seen, Watch};

/// The shortest between two looks: of many deliveries each is news, and every look goes over all of them.
const SHORTEST: Duration = Duration::from_millis(250);
/// In a burst, that time is this long for each delivery in flight, up to [`SHORTEST_MAX`].
const SHORTEST_EACH: Duration = Duration::from_millis(2);
const SHORTEST_MAX: Duration = Duration::from_secs(1);
/// A delivery is claimed this much before it is due, so that images are there when the minute comes.
pub const LEAD_S: i64 = 40;
/// And so much before if it carries a video: large ones take minutes, and the network works on them.
const VIDEO_LEAD_S: i64 = 10 * 60;
/// Late deliveries of one account keep this distance: a backlog is no burst.
const LATE_DISTANCE_S: i64 = 5 * 60;
/// From then on a delivery counts as late.
const LATE_S: i64 = 60;
/// For so long after [`run_once`] starts, a delivery that failed is tried again or looked up. Work that has begun is always finished.
const RETRY_FOR_S: i64 = 20;
/// Up to this many deliveries in flight take no place in a batch, so that those behind them are prepared ahead too.
const AHEAD_MAX: usize = 1_000;

/// What the publisher of one process keeps in mind between ticks.
#[derive(Debug, Default)]
pub(crate) struct Running {
    /// Each with a bell for whoever waits with it: somebody changed it.
    in_flight: HashMap<JobId, Arc<Notify>>,
    lanes: HashMap<AccountId, Arc<Lane>>,
    /// The late delivery that was taken on last.
    last_late: HashMap<AccountId, (JobId, Timestamp)>,
    /// Accounts whose late deliveries wait for their turn, and whose person was told so.
    told_late: HashSet<AccountId>,
    watch: Watch,
    /// A single command publishes this post and leaves all others alone.
    only: Option<PostId>,
}

impl Running {
    fn between_looks(&self) -> Duration {
        let in_flight = u32::try_from(self.in_flight.len()).unwrap_or(u32::MAX);
        SHORTEST_EACH.saturating_mul(in_flight).clamp(SHORTEST, SHORTEST_MAX)
    }

    fn is_last_late(&self, job: JobId) -> bool {
        self.last_late.values().any(|(last, _)| *last == job)
    }

    /// Whether a late delivery is taken on now. One that had to wait for something keeps no distance to itself.
    fn takes_on_late(&mut self, job: &Job, now: Timestamp) -> bool {
        let near = |(other, at): &(JobId, Timestamp)| *other != job.id && plus(*at, LATE_DISTANCE_S) > now;
        if self.last_late.get(&job.account).is_some_and(near) {
            return false;
        }
        self.last_late.insert(job.account, (job.id, now));
        true
    }

    /// The late delivery that `job` waits for has had its try, so `job` waits for the whole distance.
    fn keeps_distance(&self, job: &Job) -> bool {
        self.last_late.get(&job.account).is_some_and(|(last, _)| !self.in_flight.contains_key(last))
    }

    /// A delivery came as far as it gets now. If nothing of it can be out, no other has to keep its distance: it may be tried again
    /// for as long as their grace times last. A limit of the network holds for all of the account.
    fn has_ended(&mut self, job: &Job) {
        let limited = matches!(job.reason, Some(Reason::RateLimited { .. }));
        if self.is_last_late(job.id) && !job.begun() && !limited {
            self.last_late.remove(&job.account);
        }
    }
}

pub(crate) type SharedRunning = Arc<Mutex<Running>>;

/// What outlives a restart of [`run`]. Deliveries continue meanwhile, and a clock jump that the user accepted is no news.
#[derive(Debug)]
pub(crate) struct State {
    running: SharedRunning,
    skew: Skew,
    signal: overdue::Signal,
    rechecks: recheck::Rechecks,
    /// No tick has finished yet.
    first: bool,
}

impl State {
    /// A clock jump is measured from now.
    pub(crate) fn new(engine: &Engine) -> Self {
        let (running, (now, uptime)) = (SharedRunning::default(), engine.ports.clock.both());
        lock(&running).watch.look(now, uptime);
        let signal = overdue::Signal::new(engine);
        Self { running, skew: Skew::default(), signal, rechecks: recheck::Rechecks::default(), first: true }
    }
}

/// Publishes until it is aborted.
pub(crate) async fn run(engine: &Shared, state: &mut State) {
    let State { running, skew, signal, rechecks, first } = state;
    let mut looked = Duration::ZERO;
    let mut is_new_clock = true;
    loop {
        skew.look(engine).await;
        let (now, uptime) = engine.ports.clock.both();
        let seen = lock(running).watch.look(now, uptime);
        match seen {
            Seen::Steady => {}
            Seen::Resumed { slept } => tracing::info!(slept_s = slept.as_secs(), "the machine was asleep"),
            Seen::Jumped { by_s } => {
                skew.jumped(engine, by_s);
                is_new_clock = true;
            }
        }
        signal.update(engine);
        overdue::pauses::observe(engine);
        let early = lock(running).between_looks().saturating_sub(uptime.saturating_sub(looked));
        if !early.is_zero() {
            // with every news at the clock, so that nobody resumes under one that is about to pause it
            sleep_or_news(engine, early).await;
            continue;
        }
        looked = engine.ports.clock.uptime();
        let next = match tick(engine, running, *first).await {
            Ok(next) => {
                *first = false;
                rounds::finished(engine, lock(running).in_flight.is_empty());
                next
            }
            Err(error) => {
                tracing::warn!(error.code = ?error.code, detail = error.detail.as_deref(), "a tick failed");
                overdue::note_failure(engine);
                None
            }
        };
        if is_new_clock && !matches!(engine.publishing(), Publishing::ClockJumped { .. }) {
            is_new_clock = too_early::schedule_again(engine).await.is_err();
        }
        fail::fail_point!("publisher-ticked");
        rechecks.start_due(engine).await;
        let wait = next.map_or(TICK, |at| until(engine.now(), at).min(TICK));
        sleep_or_news(engine, wait).await;
    }
}

/// Publishes one post that is due, and leaves all others alone.
pub(crate) async fn run_once(engine: &Shared, post: PostId) -> Result<(), ApiError> {
    Skew::default().look(engine).await;
    remote_scheduling::follow_now(engine).await?;
    let running = SharedRunning::default();
    lock(&running).only = Some(post);
    let (until, mut first) = (plus(engine.now(), RETRY_FOR_S), true);
    loop {
        let ticked = tick(engine, &running, std::mem::take(&mut first)).await;
        // ending the process now could lose an answer
        while !lock(&running).in_flight.is_empty() {
            engine.ports.clock.sleep(one_post::POLL).await;
        }
        ticked?;
        let has_work_soon =
            one_post::due_here(engine, post).await?.iter().filter_map(Job::wake_at).any(|at| at < until);
        if !has_work_soon || engine.now() >= until || !one_post::can_go_out(engine, post).await? {
            return Ok(());
        }
        engine.ports.clock.sleep(one_post::POLL).await;
    }
}

async fn sleep_or_news(engine: &Engine, time: Duration) {
    tokio::select! {
        () = engine.ports.clock.sleep(time) => {}
        () = engine.wake.notified() => {}
    }
}

/// One look at everything that is open; answers when to look again.
async fn tick(engine: &Shared, running: &SharedRunning, first: bool) -> Result<Option<Timestamp>, ApiError> {
    if pending::pending(engine).await?.is_some() {
        return Ok(None);
    }
    let doubts = Box::pin(restored::stop_doubts(engine)).await?;
    let now = engine.now();
    // without a credential nothing is sent and nobody is asked; whoever opens the vault wakes the publisher
    let closed = engine.vault.require_open().err().map(|error| match error {
        engine_core::vault::VaultError::Closed(state) => Unsent::Vault(state).to_detail(engine.texts()),
        error => engine_core::errors::vault(error).message,
    });
    let paused = engine.workspace_publishing().await != Publishing::Running;
    // at first also what an ended process had taken on
    let ahead = if first { VIDEO_LEAD_S + Job::LEASE_S } else { VIDEO_LEAD_S };
    let until = plus(now, ahead);
    let accounts = assigned::accounts(engine).await;
    let in_flight: Vec<JobId> = lock(running).in_flight.keys().copied().take(AHEAD_MAX).collect();
    let open = engine.store.unattended_jobs(accounts.as_ref(), &in_flight, until, BATCH).await;
    let mut jobs = open.map_err(storage)?;
    // told of at once: after a night's sleep there may be many
    let mut missed = Vec::new();
    let only = lock(running).only;
    if let Some(post) = only {
        jobs = one_post::narrow(engine, post, jobs).await?;
    } else if let Some(accounts) = &accounts {
        jobs.extend(team::signed_off_here(engine, accounts, until, now, &mut missed).await?);
    }
    jobs.retain(|job| !doubts.contains_key(&job.id));
    // another computer of the team may be at work on what this process did not begin
    let first = first && engine.team.is_none();
    let mut next = jobs.iter().filter_map(|job| next_look(job, now)).min();
    let unchecked = unchecked_accounts(&jobs, now, first);
    lock(running).told_late.retain(|account| jobs.iter().any(|job| job.account == *account && job.is_late(now)));
    for job in jobs {
        if let Some(bell) = lock(running).in_flight.get(&job.id) {
            if job.state == JobState::Scheduled {
                bell.notify_one();
            }
            continue;
        }
        match job.state {
            // nobody of this process is sending it: its answer went with the process that was
            JobState::Sending if first || job.deadline.is_none_or(|deadline| deadline <= now) => {
                let reason = if first {
                    Reason::Interrupted
                } else {
                    Reason::AnswerLost { detail: engine.texts().publisher.timed_out().into() }
                };
                step(engine, Mutation::LoseAnswer { job: job.id, reason }).await;
            }
            JobState::Reconciling if closed.is_none() && job.not_before.is_none_or(|at| at <= now) => {
                start(engine, running, job, Work::LookUp);
            }
            state if state.before_send() => match records::load(engine, &job).await {
                Some((post, account)) if post.is_manual_for(&account) => {
                    next = hand::waiting(engine, job, now, paused).await.into_iter().chain(next).min();
                }
                loaded => {
                    let unchecked = unchecked.contains(&job.account);
                    let moment = Moment { now, paused, first, unchecked, closed: closed.as_deref() };
                    missed.extend(waiting(engine, running, job, loaded.as_ref(), moment).await);
                }
            },
            _ => {}
        }
    }
    notices::missed(engine, &missed).await;
    Ok(next)
}

/// Accounts with a lost answer that nobody has asked the network about yet. That comes before their next post, which would hide
/// whether the lost one came and went. A look-up that gets nowhere holds the account up for a minute at most.
fn unchecked_accounts(jobs: &[Job], now: Timestamp, first: bool) -> HashSet<AccountId> {
    let unchecked = |job: &&Job| match job.state {
        JobState::Sending => first || job.deadline.is_none_or(|deadline| deadline <= now),
        JobState::Reconciling => {
            job.lookups == 0 && job.not_before.is_some_and(|at| at <= now && now < plus(at, LATE_S))
        }
        _ => false,
    };
    jobs.iter().filter(unchecked).map(|job| job.account).collect()
}

/// When there will be something to do, as far as the clock says it: what waits for a word, a turn or an answer is woken by that.
fn next_look(job: &Job, now: Timestamp) -> Option<Timestamp> {
    let at = job.wake_at()?;
    [plus(at, -LEAD_S), at].into_iter().find(|at| *at > now)
}

/// What one tick finds.
#[derive(Debug, Clone, Copy)]
struct Moment<'a> {
    now: Timestamp,
    paused: bool,
    /// Nobody looked before in this process.
    first: bool,
    /// The account has a lost answer that is looked up first.
    unchecked: bool,
    /// The vault is, and this is why.
    closed: Option<&'a str>,
}

/// A delivery that has not been sent. Gives it back if it is missed.
async fn waiting(
    engine: &Shared,
    running: &SharedRunning,
    mut job: Job,
    loaded: Option<&(Post, Account)>,
    moment: Moment<'_>,
) -> Option<Job> {
    let Moment { now, paused, first, unchecked, closed } = moment;
    // a clock that nobody trusts makes nothing late
    if matches!(engine.publishing(), Publishing::ClockJumped { .. }) {
        return None;
    }
    let begun = job.begun();
    if !begun && now > job.latest_start() {
        // a restored server may have forgotten that this computer sent it
        if restored::stop_if_repeated(engine, &job).await.unwrap_or(false) {
            return None;
        }
        let unapproved = gate::waits_for_approval(engine, &job).await;
        let is_early = Box::pin(repost::is_early(engine, &job)).await;
        let is_outside_days = gate::is_outside_days(engine, &job).await;
        let reason = match (closed, &job.reason) {
            _ if unapproved => Reason::NotApproved,
            _ if is_outside_days => Reason::OutsideDays,
            _ if is_early => Reason::BreaksRules { detail: engine.texts().reposts.waits().to_owned() },
            // at first the vault is closed because nobody asked for it yet
            (Some(why), _) if !first => Reason::NeverSent { detail: why.to_owned() },
            (_, Some(reason)) => reason.clone(),
            (_, None) => Reason::NobodyPublishing,
        };
        if overdue::pauses::note_miss(engine, &job).await.is_err() {
            overdue::note_failure(engine);
        }
        return step(engine, Mutation::Miss { job: job.id, reason }).await;
    }
    let leased = |job: &Job| job.state != JobState::Scheduled && job.lease_until.is_some_and(|until| until > now);
    if first && leased(&job) {
        // the lock says that nobody else publishes this profile: whoever took the delivery on is gone
        let (id, fence) = (job.id, job.fence);
        let release = Mutation::Release { job: id, fence, not_before: now, reason: Reason::Interrupted };
        job = step(engine, release).await?;
    }
    let held = leased(&job);
    let backing_off = job.not_before.is_some_and(|at| at > now);
    if paused || closed.is_some() || held || backing_off || unchecked {
        return None;
    }
    let early = deliver::carries_video(engine, &job, loaded).await;
    if plus(now, LEAD_S) < job.due_at && !early {
        return None;
    }
    if !gate::lets_claim(engine, &job).await {
        return None;
    }
    if !job.post.is_listed() {
        // someone is waiting for each reply or edit, so late ones aren't spaced out
        if !begun && self::kind::waits_for_earlier(engine, &job).await {
            return None;
        }
    } else if !begun && now > plus(job.counts_from(), LATE_S) && !lock(running).takes_on_late(&job, now) {
        // one that is only being tried holds up nobody
        let waits = lock(running).keeps_distance(&job);
        if waits && lock(running).told_late.insert(job.account) {
            notices::late(engine, &job).await;
        }
        return None;
    }
    start(engine, running, job, Work::Deliver { early });
    None
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Work {
    Deliver { early: bool },
    LookUp,
}

/// Takes a job on, once.
fn start(engine: &Shared, running: &SharedRunning, job: Job, work: Work) {
    // an update is being installed: the job is left to a later tick, or to the restarted app
    let Ok(in_progress) = Arc::clone(&engine.pause.deliveries).try_read_owned() else { return };
    let bell = Arc::new(Notify::new());
    let lane = {
        let mut running = lock(running);
        if running.in_flight.contains_key(&job.id) {
            return;
        }
        running.in_flight.insert(job.id, Arc::clone(&bell));
        Arc::clone(running.lanes.entry(job.account).or_default())
    };
    let place = Place { running: Arc::clone(running), job: job.id, engine: Arc::clone(engine) };
    let job = Box::new(job);
    spawn(async move {
        let outcome = AssertUnwindSafe(attend(&place, &lane, &bell, job, work)).catch_unwind().await;
        drop(in_progress);
        if outcome.is_err() {
            // Its lease or ticket expires, as after a crash. A look-up has neither, and would be repeated at once.
            tracing::error!(job.id = %place.job, "a delivery panicked");
            place.engine.ports.clock.sleep(TICK).await;
        }
    });
}

async fn attend(place: &Place, lane: &Lane, bell: &Notify, job: Box<Job>, work: Work) {
    let steady_for = |time| {
        let (now, uptime) = place.engine.ports.clock.both();
        lock(&place.running).watch.is_steady_for(time, now, uptime)
    };
    match work {
        Work::Deliver { early } => {
            deliver::deliver(&place.engine, (lane, bell), job, early, steady_for).await;
            let was_late = lock(&place.running).is_last_late(place.job);
            if was_late && let Ok(job) = Box::pin(place.engine.job(place.job)).await {
                lock(&place.running).has_ended(&job);
            }
        }
        Work::LookUp => {
            let _one_at_a_time = lane.making.lock().await;
            Box::pin(look_up::look_up(&place.engine, *job, steady_for)).await;
        }
    }
}

/// Frees the job when the work ends, however it ends.
struct Place {
    running: SharedRunning,
    job: JobId,
    engine: Shared,
}

impl Drop for Place {
    fn drop(&mut self) {
        lock(&self.running).in_flight.remove(&self.job);
        self.engine.wake.notify_one();
    }
}

fn lock(running: &SharedRunning) -> std::sync::MutexGuard<'_, Running> {
    running.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use domain::hash::ContentHash;
    use domain::id::PostId;
    use domain::job::{JobPart, Plan};
    use uuid::Uuid;

    use super::*;

    /// A delivery to the one account there is.
    fn job(number: u128) -> Job {
        let parts = vec![JobPart::new(number.to_string())];
        let plan = Plan { due_at: at(0), grace_s: 1_800, hash: ContentHash::of_request(b""), parts };
        Job::new(PostId::new(Uuid::from_u128(number)), AccountId::new(Uuid::nil()), plan)
    }

    fn at(second: i64) -> Timestamp {
        Timestamp::from_second(second).unwrap()
    }

    #[test]
    fn a_waiting_delivery_takes_little_memory() {
        fn size<F>(_: impl Fn(&'static Place, &'static Lane, &'static Notify, Box<Job>, Work) -> F) -> usize {
            size_of::<F>()
        }
        assert!(size(attend) <= 2_048, "{} bytes", size(attend));
    }

    #[test]
    fn a_late_delivery_that_does_not_get_out_holds_up_no_other() {
        let mut running = Running::default();
        let [stuck, mut other] = [1, 2].map(job);
        assert!(running.takes_on_late(&stuck, at(100)));
        assert!(!running.takes_on_late(&other, at(101)), "it may be out in a moment");
        running.has_ended(&stuck);
        assert!(running.takes_on_late(&other, at(102)));
        other.parts[0].first_ticket_at = Some(at(102));
        running.has_ended(&other);
        assert!(!running.takes_on_late(&stuck, at(102 + LATE_DISTANCE_S - 1)), "a backlog is no burst");
        assert!(running.takes_on_late(&stuck, at(102 + LATE_DISTANCE_S)));
    }

    #[test]
    fn a_limit_of_the_network_is_not_tried_with_one_late_delivery_after_the_other() {
        let mut running = Running::default();
        let [mut limited, other] = [1, 2].map(job);
        assert!(running.takes_on_late(&limited, at(100)));
        limited.reason = Some(Reason::RateLimited { until: at(1_000) });
        running.has_ended(&limited);
        assert!(!running.takes_on_late(&other, at(101)));
        assert!(running.takes_on_late(&other, at(100 + LATE_DISTANCE_S)));
    }
}
