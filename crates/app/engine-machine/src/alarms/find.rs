//! Finds what needs the user in a workspace's records, and words it.

use std::collections::{BTreeMap, BTreeSet};

use contract::ApiError;
use contract::overdue::Cause;
use domain::account::{Account, Health};
use domain::id::AccountId;
use domain::job::{Job, JobState, plus};
use engine_core::engine::Engine;
use engine_core::texts::AlarmsTexts;
use engine_delivery::publisher::overdue::{self, Delivery, Found, Limits};
use jiff::Timestamp;
use networks::alarm::Message;
use sha2::{Digest, Sha256};

use crate::settings as machine;

/// How long another computer gets to report a delivery after its last chance.
const SILENT_S: i64 = 120;
/// How long a remote scheduler gets to publish a post.
const SCHEDULER_S: i64 = 30 * 60;
const OPEN_JOBS_MAX: u32 = 2_000;
/// Together they keep a message below Discord's 2,000 characters and ntfy's 4,096 bytes.
const LINES_MAX: usize = 5;
const LINE_BYTES: usize = 340;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    LoginEnded,
    AccountRefused,
    ManualPost,
    Failed,
    Unconfirmed,
    Missed,
    Overdue,
    Clock,
    LoginExpires,
    Backup,
}

impl Kind {
    /// Webhooks get it, and it is part of the stored keys.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::LoginEnded | Self::AccountRefused => "login_ended",
            Self::ManualPost => "manual_post",
            Self::Failed => "failed",
            Self::Unconfirmed => "unconfirmed",
            Self::Missed => "missed",
            Self::Overdue => "overdue",
            Self::Clock => "clock",
            Self::LoginExpires => "login_expires",
            Self::Backup => "backup",
        }
    }

    fn title(self, t: AlarmsTexts) -> &'static str {
        match self {
            Self::LoginEnded => t.login_ended(),
            Self::AccountRefused => t.account_refused(),
            Self::ManualPost => t.manual_post(),
            Self::Failed => t.failed(),
            Self::Unconfirmed => t.unconfirmed(),
            Self::Missed => t.missed(),
            Self::Overdue => t.overdue(),
            Self::Clock => t.clock(),
            Self::LoginExpires => t.login_expires(),
            Self::Backup => t.backup(),
        }
    }
}

#[derive(Debug, Clone)]
pub(super) struct Alarm {
    pub kind: Kind,
    /// The same for as long as this problem lasts, and another if it happens again.
    pub key: String,
    /// Has nothing that the user wrote or named.
    pub summary: String,
    pub details: String,
}

/// One message for alarms of one kind.
pub(super) fn message(kind: Kind, alarms: &[Alarm], with_details: bool, t: AlarmsTexts) -> Message {
    let line = |alarm: &Alarm| {
        let mut line = alarm.summary.clone();
        if with_details && !alarm.details.is_empty() {
            line = format!("{line} · {}", alarm.details);
        }
        if line.len() > LINE_BYTES {
            line.truncate(line.floor_char_boundary(LINE_BYTES));
            line.push('…');
        }
        line
    };
    let mut lines: Vec<String> = alarms.iter().take(LINES_MAX).map(line).collect();
    if alarms.len() > LINES_MAX {
        lines.push(t.more(alarms.len() - LINES_MAX));
    }
    let all: String = alarms.iter().flat_map(|alarm| [alarm.key.as_str(), alarm.summary.as_str()]).collect();
    let mut id = encryption::hex(&Sha256::digest(all));
    id.truncate(32);
    Message { id, kind: kind.name(), title: kind.title(t).to_owned(), body: lines.join("\n") }
}

pub(super) fn local_time(engine: &Engine, at: Timestamp) -> String {
    let local = engine.time_zone().to_datetime(at);
    format!("{} {}", local.date(), engine.settings().time_format.show(local.time()))
}

fn summary(engine: &Engine, account: &Account, at: Timestamp) -> String {
    format!("{} · {}", account.network.name(), local_time(engine, at))
}

fn key_of(job: &Job, kind: Kind) -> String {
    format!("{}/{}/{}", kind.name(), job.id, job.counts_from())
}

const fn kind_of_state(state: JobState) -> Kind {
    match state {
        JobState::Refused => Kind::Failed,
        JobState::Missed => Kind::Missed,
        JobState::Unsure => Kind::Unconfirmed,
        JobState::Handed => Kind::ManualPost,
        _ => Kind::Overdue,
    }
}

/// `is_here`: this computer sends it. `stands_in`: the one that would hand it over, or mark it as missed, may be off.
fn kind_of(one: &Delivery, is_here: bool, stands_in: bool, now: Timestamp) -> Option<Kind> {
    let job = &one.job;
    let is_given_up = |after_s| job.given_up_at().is_some_and(|at| now > plus(at, after_s));
    match one.cause {
        Cause::Held | Cause::Clock | Cause::Restored if job.state.before_send() => {
            one.is_stuck(now).then_some(Kind::Overdue)
        }
        _ if !job.state.is_open() => Some(kind_of_state(job.state)),
        Cause::AtScheduler => (now > plus(job.due_at, SCHEDULER_S)).then_some(Kind::Overdue),
        Cause::Manual => stands_in.then_some(Kind::ManualPost),
        // without waiting for the publisher to mark each one, so that a backlog shares one message
        _ if is_here && !job.begun() && is_given_up(0) => Some(Kind::Missed),
        _ if stands_in && is_given_up(SILENT_S) => {
            Some(if job.has_ticket() { Kind::Unconfirmed } else { Kind::Missed })
        }
        _ => one.is_stuck(now).then_some(Kind::Overdue),
    }
}

/// The problems that this computer reports. Deliveries are left out once they were `sent`, or if they stopped before `since`.
/// `with_ended` also reads those that wait for a person, which may be many. The ids of all that were read are added to `lasting`.
pub(super) async fn alarms(
    engine: &Engine,
    sent: &BTreeMap<String, Timestamp>,
    since: Timestamp,
    with_ended: bool,
    lasting: &mut BTreeSet<String>,
) -> Result<Vec<Alarm>, ApiError> {
    if machine::is_managed(engine).await? {
        return Ok(Vec::new());
    }
    let (now, accounts, stands_in) = (engine.now(), engine.accounts().await?, engine.publisher().await.is_some());
    let only = if machine::is_publisher(engine) { None } else { engine_core::teams::assigned::accounts(engine).await };
    let covers = |account: AccountId| only.as_ref().is_none_or(|only| only.contains(&account));
    let mut found = Vec::new();
    for account in accounts.values() {
        let (kind, at) = match (&account.health, account.ends_soon(now)) {
            _ if account.removed || !covers(account.id) => continue,
            (Health::ReconnectNeeded { since }, _) => (Kind::LoginEnded, *since),
            (_, Some(ends_at)) => (Kind::LoginExpires, ends_at),
            _ => continue,
        };
        // an expiry that is computed from the time left shifts a little with each check
        let when = if kind == Kind::LoginExpires { at.strftime("%F").to_string() } else { at.to_string() };
        let key = format!("{}/{}/{when}", kind.name(), account.id);
        let mut details = vec![account.full_handle()];
        let refusal = engine.refusals().await?.of(account);
        let kind = if refusal.is_some() { Kind::AccountRefused } else { kind };
        details.extend(refusal);
        found.push(Alarm { kind, key, summary: summary(engine, account, at), details: details.join(" · ") });
    }
    let mut may_be_new = |job: &Job| {
        lasting.insert(job.id.to_string());
        let is_unsent = !sent.contains_key(&key_of(job, kind_of_state(job.state)));
        match job.state.is_open() {
            true => is_unsent || with_ended,
            false => is_unsent && since <= job.finished_at.unwrap_or(job.due_at).max(job.counts_from()),
        }
    };
    let limits = Limits { waiting: OPEN_JOBS_MAX, parked: if with_ended { u32::MAX } else { 0 } };
    let Found { situation, mut deliveries, .. } = overdue::find(engine, None, limits, &mut may_be_new).await?;
    deliveries.sort_by_key(|one| (one.job.due_at, one.job.id));
    let phone_since = if deliveries.is_empty() { None } else { super::phone::since(engine.keeper()).await? };
    for one in &deliveries {
        let Delivery { job, post, cause, .. } = one;
        let Some(account) = situation.accounts.get(&job.account) else { continue };
        let is_here = situation.is_here(account.id) && !post.is_manual_for(account);
        let Some(kind) = kind_of(one, is_here, stands_in, now) else { continue };
        let scheduled_it = post.sign_off.as_ref().is_some_and(|sign_off| sign_off.by == engine.person);
        let is_ours = covers(account.id) || (post.is_manual_for(account) && (stands_in || scheduled_it));
        if kind == Kind::ManualPost && scheduled_it && phone_since.is_some_and(|from| from <= job.counts_from()) {
            continue;
        }
        let has_login_alarm = *cause != Cause::AccountRefused
            && !account.removed
            && matches!(account.health, Health::ReconnectNeeded { .. });
        let key = key_of(job, kind);
        if !is_ours || sent.contains_key(&key) || (kind == Kind::Overdue && has_login_alarm) {
            continue;
        }
        let mut summary = summary(engine, account, job.due_at);
        let mut details = vec![account.full_handle()];
        // a reply may be a private message
        if !job.post.is_reply() {
            details.push(post.draft.shown_title());
        }
        match kind {
            Kind::Overdue => summary = format!("{summary} · {}", engine.texts().overdue.cause(*cause)),
            Kind::ManualPost => {}
            Kind::Missed => {
                summary = format!("{summary} · {}", engine.texts().overdue.cause_of_miss(*cause));
                if matches!(cause, Cause::Offline | Cause::AccountRefused | Cause::Rejected | Cause::Plugin) {
                    details.push(situation.sentence(engine, one, account));
                }
            }
            _ => details.push(situation.sentence(engine, one, account)),
        }
        details.retain(|part| !part.is_empty());
        found.push(Alarm { kind, key, summary, details: details.join(" · ") });
    }
    Ok(found)
}
