//! One delivery: claim, make ready, wait for the minute, take the ticket, send once, write down what came back.

use std::time::Duration;

use contract::program::Publishing;
use domain::account::Account;
use domain::job::{Job, JobState, Lookup, Outcome, Reason, WAIT_FOR_ACCOUNT_S};
use domain::network::descriptor::MediaTransport;
use domain::post::{Image, Post};
use domain::{Key, Mutation, Record, Reject};
use engine_core::engine::{Engine, Note, Shared};
use engine_core::sessions::NoSession;
use fail::fail_point;
use jiff::Timestamp;
use networks::{Adapter, CallError, Credential, ImageFile, PrepareError};
use tokio::sync::Notify;

use super::kind::{self, NotPrepared};
use super::pace::until;
use super::records::load;
use super::steps::{give_up, release, retry_later, step, step_noting, stop, was_out};
use super::ticket::Timer;
use super::{account, ask, files, gate, look_up, notices, team, temporary, unconfirmed};

/// The longest that a wait for the minute sleeps at once. Timers stand still while the machine sleeps, and the clock may be
/// set: looking again is what keeps the minute.
const NAP: Duration = Duration::from_secs(1);

/// How often a ticket is asked for, a [`NAP`] apart, while the clock of a team's server is behind that of this computer.
const TICKETS_ASKED: u32 = 10;

/// Where the deliveries of one account take turns. One that is ready and waits for its minute is in nobody's way.
#[derive(Debug, Default)]
pub(super) struct Lane {
    /// Images are loaded and uploaded for one delivery at a time.
    pub making: tokio::sync::Mutex<()>,
    /// Videos, apart: what is due meanwhile does not wait for one that takes minutes.
    filming: tokio::sync::Mutex<()>,
    /// A thread goes out whole before the next delivery begins.
    sending: tokio::sync::Mutex<()>,
    /// The due time of the last post that was announced as live. Posts that are due together get one notification.
    announced: tokio::sync::Mutex<Option<Timestamp>>,
}

/// A delivery whose next request is frozen.
struct Ready {
    prepared: Job,
    account: Account,
    credential: Credential,
    files: Vec<ImageFile>,
}

/// Takes a waiting job as far as it gets now. It is `early` if it [`carries_video`].
///
/// A thousand of these may wait at once, so the steps are boxed and take memory only while they run.
pub(super) async fn deliver(
    engine: &Shared,
    (lane, bell): (&Lane, &Notify),
    mut job: Box<Job>,
    early: bool,
    steady_for: impl Fn(Duration) -> bool + Copy,
) {
    let making = if early { &lane.filming } else { &lane.making };
    let mut making = Some(making.lock().await);
    let mut turn = None;
    loop {
        let Some(ready) = Box::pin(make_ready(engine, job)).await else { return };
        drop(making.take());
        if !wait_for_minute(engine, bell, &ready.prepared).await {
            return;
        }
        if turn.is_none() {
            turn = Some(lane.sending.lock().await);
            // of a thread that has begun the rest follows
            if !running(engine) || !steady_for(Duration::ZERO) {
                return Box::pin(stand_down(engine, &ready.prepared)).await;
            }
        }
        let Some(rest) = Box::pin(publish(engine, lane, ready, early, steady_for)).await else { return };
        job = rest;
    }
}

/// Claims the job, and prepares its next part.
async fn make_ready(engine: &Shared, job: Box<Job>) -> Option<Box<Ready>> {
    let job = team::claim(engine, &job).await?;
    fail_point!("publisher-claimed");
    let (post, account) = load(engine, &job).await?;
    // not even an image leaves this computer of what nobody signed off; what may be out already is made ready
    if !was_out(&job) && !gate::lets_prepare(engine, &post, &job).await {
        return None;
    }
    let credential = session(engine, &job, &account).await?;
    let checked = Box::pin(look_first(engine, job, &account)).await?;
    let prepared = prepare(engine, &checked, &post, &account, &credential).await?;
    let files = files_of_request(engine, &prepared, &post, &account).await;
    fail_point!("publisher-prepared");
    Some(Box::new(Ready { prepared, account, credential, files }))
}

/// Sends the part that is ready. Returns the job if its next part goes out at once.
async fn publish(
    engine: &Shared,
    lane: &Lane,
    ready: Box<Ready>,
    early: bool,
    steady_for: impl Fn(Duration) -> bool,
) -> Option<Box<Job>> {
    let Ready { prepared, account, mut credential, files } = *ready;
    // a film is made ready long before its minute: its sign-in may have to be renewed by now, and a plug-in may have been disabled
    if early || account.network.is_plugin() {
        credential = session(engine, &prepared, &account).await?;
    }
    if !gate::lets_ask_for_ticket(engine, &prepared).await || !kind::make_way(engine, &prepared, &account).await {
        return None;
    }
    let adapter = engine.adapter_of(&account).await.ok()?;
    let (sending, timer) = ticket(engine, &prepared, &account).await?;
    fail_point!("publisher-ticket");
    let after = send(engine, &sending, &timer, &account, (&*adapter, &credential), &files).await?;
    fail_point!("publisher-reported");
    match after.state {
        JobState::Published => {
            let is_news =
                after.post.is_listed() && lane.announced.lock().await.replace(after.due_at) != Some(after.due_at);
            if is_news {
                notices::published(engine, &after).await;
            }
        }
        JobState::Scheduled if after.not_before.is_none() => return Some(Box::new(after)),
        JobState::Refused => refused(engine, &after, &account).await,
        // before the account's next post goes out, which would hide whether this one came and went
        JobState::Reconciling if after.not_before.is_none_or(|at| at <= engine.now()) => {
            look_up::look_up(engine, after, steady_for).await;
        }
        _ => {}
    }
    None
}

/// Looks for the request that the user chose to send again, and for the ids of parts that they marked as posted. Returns the job if
/// its next part is to be sent now.
async fn look_first(engine: &Engine, mut job: Job, account: &Account) -> Option<Job> {
    let unidentified = unconfirmed::identify(engine, &mut job, account).await;
    let lookup = ask::before_sending(engine, &job, account).await;
    let reason = || Reason::NeverSent { detail: engine.texts().publisher.not_checked().to_owned() };
    match (lookup, unidentified, job.wait_for_look_s(engine.now())) {
        (Lookup::Found { .. }, ..) => {}
        (Lookup::Unknown { detail }, _, None) => stop(engine, &job, reason(), detail).await,
        (Lookup::Unknown { detail }, _, Some(wait_s)) | (_, Some(detail), Some(wait_s)) => {
            release(engine, &job, wait_s, reason(), detail).await;
        }
        _ => return Some(job),
    }
    None
}

async fn refused(engine: &Engine, job: &Job, account: &Account) {
    notices::failed(engine, job).await;
    if let Some(Reason::RefusedByNetwork { status, .. }) = job.reason {
        account::check_after(engine, account, status).await;
    }
}

/// Until it is time, or until somebody pauses. Not for a delivery that was taken back meanwhile: it may be due earlier now.
async fn wait_for_minute(engine: &Engine, bell: &Notify, prepared: &Job) -> bool {
    while running(engine) {
        let left = until(engine.now(), prepared.due_at);
        if left.is_zero() {
            break;
        }
        tokio::select! {
            () = engine.ports.clock.sleep(left.min(NAP)) => {}
            () = bell.notified() => {
                let stored = Box::pin(engine.record(Key::Job(prepared.id))).await;
                if matches!(stored, Ok(Record::Job(job)) if job.fence != prepared.fence) {
                    return false;
                }
            }
        }
    }
    true
}

/// Gives the job back because publishing is paused or the clock was just set. It must not wait for a time read from that clock.
async fn stand_down(engine: &Engine, job: &Job) {
    let (not_before, reason) = (engine.now().min(job.due_at), Reason::NobodyPublishing);
    step(engine, Mutation::Release { job: job.id, fence: job.fence, not_before, reason }).await;
}

fn running(engine: &Engine) -> bool {
    matches!(engine.publishing(), Publishing::Running)
}

/// What goes out next needs more time than images do.
pub(super) async fn carries_video(engine: &Engine, job: &Job, loaded: Option<&(Post, Account)>) -> bool {
    let Some((post, account)) = loaded.filter(|_| kind::sends_files(job)) else { return false };
    let content = post.draft.content_for(job.account);
    if !job.begun() && content.is_some_and(|content| content.options.has_document(account.network)) {
        return true;
    }
    let Some((content, next)) = content.zip(job.next_part()) else { return false };
    let images: Vec<_> =
        files::parts_of_request(content, account, next).into_iter().flat_map(|part| part.images).collect();
    for image in images {
        if let Ok(media) = engine.media(image.media).await
            && media.kind.is_video()
        {
            return true;
        }
    }
    false
}

/// A credential, or the job goes back to wait for one.
async fn session(engine: &Engine, job: &Job, account: &Account) -> Option<Credential> {
    if !account::is_available(engine, account).await {
        wait_for_account(engine, job, account::why_unavailable(engine, account).await, String::new()).await;
        return None;
    }
    if let Some(detail) = engine.plugin_problem(account).await {
        wait_for_account(engine, job, Reason::Plugin { detail }, String::new()).await;
        return None;
    }
    match engine.credential(account).await {
        Ok(credential) => Some(credential),
        Err(NoSession::Reconnect) => {
            engine.sign_in_ended(account).await;
            wait_for_account(engine, job, Reason::ReconnectNeeded, String::new()).await;
            None
        }
        Err(NoSession::Later(error)) => {
            let reason = Reason::NeverSent { detail: error.message };
            retry_later(engine, job, reason, error.detail.unwrap_or_default()).await;
            None
        }
    }
}

/// Waits until the account is back. What has begun is not missed by itself: after the grace time a person is asked about the
/// rest, or, if a request may have arrived, the network is.
async fn wait_for_account(engine: &Engine, job: &Job, reason: Reason, detail: String) {
    if !job.begun() || engine.now() <= job.latest_start() {
        // an account that is back before the post's time must not make it late
        let wait_s = if engine.now() < job.due_at { 0 } else { job.retry_after_s(&reason) };
        release(engine, job, wait_s.max(WAIT_FOR_ACCOUNT_S), reason, detail).await;
    } else if was_out(job) {
        step_noting(engine, Mutation::LoseAnswer { job: job.id, reason }, detail).await;
    } else {
        stop(engine, job, reason, detail).await;
    }
}

/// Uploads what must be uploaded and freezes the request of the next part.
async fn prepare(engine: &Shared, job: &Job, post: &Post, account: &Account, credential: &Credential) -> Option<Job> {
    let next = job.next_part()?;
    let part = job.parts.get(next)?;
    if !kind::still_fits(engine, (job, post, account)).await {
        return None;
    }
    // what somebody else of a team made ready is nothing that this computer has read
    let own = engine.team.is_none() || part.prepared_by == Some(engine.person);
    if let (Some(request), Some(_), true) = (&part.request, part.first_ticket_at, own) {
        // it may have left before: the very same bytes again
        return step(engine, Mutation::Prepare { job: job.id, fence: job.fence, request: request.clone() }).await;
    }
    let adapter = engine.adapter_of(account).await.ok()?;
    match kind::prepare(engine, (job, post, account), (&*adapter, credential), &part.key).await {
        Ok(request) => {
            let plain = adapter.plain_mentions(&request);
            let note = plain.iter().map(|handle| engine.texts().publisher.plain_mention(handle));
            let note = note.collect::<Vec<_>>().join(" ");
            return step_noting(engine, Mutation::Prepare { job: job.id, fence: job.fence, request }, note).await;
        }
        // in a team it comes from the computer that added it
        Err(NotPrepared::Here(Reason::MediaMissing)) if engine.team.is_some() => {
            release(engine, job, WAIT_FOR_ACCOUNT_S, Reason::MediaMissing, String::new()).await;
        }
        Err(NotPrepared::Here(reason)) => stop(engine, job, reason, String::new()).await,
        Err(NotPrepared::Adapter(error)) => Box::pin(not_prepared(engine, job, account, credential, error)).await,
    }
    None
}

async fn not_prepared(engine: &Engine, job: &Job, account: &Account, used: &Credential, error: PrepareError) {
    let detail = error.detail().map(|detail| detail.as_str().to_owned()).unwrap_or_default();
    match error {
        PrepareError::Call(CallError::SignInRefused) => {
            if let Some(why) = account::find_refusal(engine, account, used).await {
                wait_for_account(engine, job, Reason::NeverSent { detail: why }, detail).await;
            } else if account::renew(engine, account, used).await && job.reason != Some(Reason::ReconnectNeeded) {
                // only the first new login is tried at once
                release(engine, job, 0, Reason::ReconnectNeeded, detail).await;
            } else {
                wait_for_account(engine, job, Reason::ReconnectNeeded, detail).await;
            }
        }
        PrepareError::Call(CallError::RateLimited { until }) => {
            let reason = Reason::RateLimited { until };
            let (job, fence) = (job.id, job.fence);
            step_noting(engine, Mutation::Release { job, fence, not_before: until, reason }, detail).await;
        }
        PrepareError::Call(CallError::Refused { .. }) if temporary::is_retried(job, account.network, &detail) => {
            retry_later(engine, job, Reason::NeverSent { detail: detail.clone() }, detail).await;
        }
        PrepareError::Call(CallError::Refused { status, .. }) => {
            stop(engine, job, Reason::RefusedByNetwork { status, detail: detail.clone() }, detail).await;
            account::check_after(engine, account, status).await;
        }
        PrepareError::BreaksRules { sentence } => {
            stop(engine, job, Reason::BreaksRules { detail: sentence }, detail).await;
        }
        PrepareError::Plugin { detail: why } => {
            let sentence = engine.texts().plugin_accounts.not_prepared(account.network.name(), why.as_str());
            stop(engine, job, Reason::Plugin { detail: sentence }, detail).await;
        }
        other => {
            retry_later(engine, job, Reason::NeverSent { detail: other.to_string() }, detail).await;
        }
    }
}

/// The files that go with the publishing request. They are loaded before the ticket, whose time is short.
async fn files_of_request(engine: &Engine, job: &Job, post: &Post, account: &Account) -> Vec<ImageFile> {
    let has_files = account.media_transport() == MediaTransport::InRequest && kind::sends_files(job);
    let content = post.draft.content_for(account.id).filter(|_| has_files);
    let outgoing = content.zip(job.next_part()).and_then(|(content, next)| content.outgoing().nth(next));
    let mut files = outgoing.map(|outgoing| outgoing.images.to_vec()).unwrap_or_default();
    let cover = content.and_then(|content| content.options.cover(account.network));
    files.extend(cover.map(|media| Image { media, alt: String::new() }));
    files::load_images(engine, account, &files).await.unwrap_or_default()
}

/// The ticket, and its timer. By the clock of a team's server it may not be time yet: then it is asked again, and what is
/// ready stays so.
async fn ticket(engine: &Engine, prepared: &Job, account: &Account) -> Option<(Job, Timer)> {
    for _ in 0..TICKETS_ASKED {
        let mut timer = Timer::start(engine);
        if let Some(sending) = begin_send(engine, prepared, account, &mut timer).await {
            return Some((sending, timer));
        }
        if !team::is_still_ready(engine, prepared).await {
            return None;
        }
        engine.ports.clock.sleep(NAP).await;
        if !running(engine) && !prepared.begun() {
            stand_down(engine, prepared).await;
            return None;
        }
    }
    None
}

/// Asks for the ticket. A refusal is no fault: the text may have changed, or the account is gone.
async fn begin_send(engine: &Engine, job: &Job, account: &Account, timer: &mut Timer) -> Option<Job> {
    let mutation = Mutation::BeginSend { job: job.id, fence: job.fence };
    match engine.try_mutate(&mutation, Note::default()).await {
        Ok(Ok(done)) => {
            engine.announce(&[contract::Tag::Jobs, contract::Tag::Posts], contract::Origin::Scheduler);
            team::ticket(engine, &done, timer).await
        }
        Ok(Err(Reject::ChangedAfterSignOff | Reject::NotSignedOff)) => {
            gate::wait_for_sign_off(engine, job).await;
            None
        }
        Ok(Err(Reject::Paused)) => {
            stand_down(engine, job).await;
            None
        }
        Ok(Err(Reject::NotApproved)) => {
            gate::wait_for_approval(engine, job).await;
            None
        }
        Ok(Err(Reject::AccountUnavailable { .. })) => {
            wait_for_account(engine, job, account::why_unavailable(engine, account).await, String::new()).await;
            None
        }
        Ok(Err(Reject::CannotRepost { why, .. })) => {
            let detail = engine.texts().reposts.obstacle(why, account);
            give_up(engine, job, detail).await;
            None
        }
        Ok(Err(Reject::TooLate | Reject::OutsideDays { .. })) if was_out(job) => {
            // its repeat waited until the grace time was over, or the network's own key protected no more: only looking it up, or a
            // person, can tell
            step(engine, Mutation::LoseAnswer { job: job.id, reason: Reason::NotFoundAfterwards }).await;
            None
        }
        Ok(Err(Reject::OutsideDays { .. })) => {
            gate::wait_for_days(engine, job).await;
            None
        }
        Ok(Err(reject)) => {
            tracing::info!(job.id = %job.id, refusal = %reject, "no ticket");
            None
        }
        Err(error) => {
            tracing::warn!(job.id = %job.id, error.code = ?error.code, "the ticket could not be written, nothing was sent");
            None
        }
    }
}

/// Sends once and writes down what came back. A report that cannot be written leaves the ticket open: after its deadline
/// the network is asked.
async fn send(
    engine: &Engine,
    job: &Job,
    timer: &Timer,
    account: &Account,
    (adapter, credential): (&dyn Adapter, &Credential),
    files: &[ImageFile],
) -> Option<Job> {
    let part = job.next_part().and_then(|next| job.parts.get(next))?;
    let request = part.request.as_deref()?;
    let sending = Box::pin(kind::send(engine, job, (adapter, credential), (request, &part.key), files));
    let (Ok(outcome) | Err(outcome)) = timer.run(engine, (account, files), sending).await;
    fail_point!("publisher-sent");
    let mut outcome = temporary::outcome(job, account.network, outcome);
    if outcome == Outcome::SignInRefused
        && let Some(detail) = account::find_refusal(engine, account, credential).await
    {
        outcome = Outcome::NeverSent { detail };
    }
    let refused = outcome == Outcome::SignInRefused;
    let detail = match &outcome {
        Outcome::NeverSent { detail } | Outcome::Refused { detail, .. } | Outcome::Ambiguous { detail } => {
            detail.clone()
        }
        _ => String::new(),
    };
    let report = Mutation::Report { job: job.id, attempt: job.attempt, outcome };
    let after = step_noting(engine, report, detail).await?;
    if refused {
        account::renew(engine, account, credential).await;
    }
    Some(after)
}
