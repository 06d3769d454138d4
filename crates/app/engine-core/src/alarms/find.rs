//! Finds what needs the user in a workspace's records, and words it.

use std::collections::BTreeMap;

use contract::ApiError;
use domain::account::{Account, Health};
use domain::id::AccountId;
use domain::job::{Job, JobState, plus};
use domain::{Key, Record};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use networks::alarm::Message;
use sha2::{Digest, Sha256};

use crate::engine::Engine;
use crate::errors::storage;
use crate::machine::settings as machine;
use crate::texts::AlarmsTexts;

/// Older deliveries raise no alarm.
pub(super) const RECENT_S: i64 = 7 * 24 * 60 * 60;
/// How long another computer gets to report a delivery after its last chance.
const SILENT_S: i64 = 120;
const OPEN_JOBS_MAX: u64 = 2_000;
/// Together they keep a message below Discord's 2,000 characters and ntfy's 4,096 bytes.
const LINES_MAX: usize = 5;
const LINE_BYTES: usize = 340;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    LoginEnded,
    ManualPost,
    Failed,
    Unconfirmed,
    Missed,
    LoginExpires,
    Backup,
}

impl Kind {
    /// Webhooks get it, and it is part of the stored keys.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::LoginEnded => "login_ended",
            Self::ManualPost => "manual_post",
            Self::Failed => "failed",
            Self::Unconfirmed => "unconfirmed",
            Self::Missed => "missed",
            Self::LoginExpires => "login_expires",
            Self::Backup => "backup",
        }
    }

    fn title(self, t: AlarmsTexts) -> &'static str {
        match self {
            Self::LoginEnded => t.login_ended(),
            Self::ManualPost => t.manual_post(),
            Self::Failed => t.failed(),
            Self::Unconfirmed => t.unconfirmed(),
            Self::Missed => t.missed(),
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
    let local = TimeZone::get(&engine.zone()).unwrap_or(TimeZone::UTC).to_datetime(at);
    format!("{} {}", local.date(), engine.settings().time_format.show(local.time()))
}

fn summary(engine: &Engine, account: &Account, at: Timestamp) -> String {
    format!("{} · {}", account.network.name(), local_time(engine, at))
}

/// `stands_in`: the computer that would hand this delivery over, or mark it as missed, may be off.
fn kind_of(job: &Job, is_manual: bool, stands_in: bool, now: Timestamp) -> Option<Kind> {
    match job.state {
        JobState::Refused => Some(Kind::Failed),
        JobState::Missed => Some(Kind::Missed),
        JobState::Unsure => Some(Kind::Unconfirmed),
        JobState::Handed => Some(Kind::ManualPost),
        _ if !stands_in || job.remote_copy.is_some() => None,
        JobState::Scheduled if is_manual => (job.due_at <= now).then_some(Kind::ManualPost),
        _ if now <= plus(job.given_up_at()?, SILENT_S) => None,
        _ if job.has_ticket() => Some(Kind::Unconfirmed),
        _ => Some(Kind::Missed),
    }
}

/// The problems that this computer reports. Those of deliveries are left out once they were `sent`.
/// `with_ended` also reads the deliveries that have stopped, which may be many and never change by time alone.
#[boxed::boxed]
pub(super) async fn alarms(
    engine: &Engine,
    sent: &BTreeMap<String, Timestamp>,
    with_ended: bool,
) -> Result<Vec<Alarm>, ApiError> {
    if machine::is_managed(engine).await? {
        return Ok(Vec::new());
    }
    let (now, accounts, stands_in) = (engine.now(), engine.accounts().await?, engine.publisher().await.is_some());
    let only = if machine::is_publisher(engine) { None } else { crate::publisher::team::accounts(engine).await };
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
        found.push(Alarm { kind, key, summary: summary(engine, account, at), details: account.full_handle() });
    }
    let mut jobs = engine.store.jobs_to_look_at(None, now, OPEN_JOBS_MAX).await.map_err(|error| storage(&error))?;
    if with_ended {
        for state in [JobState::Refused, JobState::Missed, JobState::Unsure, JobState::Handed] {
            jobs.extend(engine.store.jobs_in_state(state).await.map_err(|error| storage(&error))?);
        }
    }
    // a delivery may change its state between the queries
    let mut jobs: Vec<Job> = BTreeMap::from_iter(jobs.into_iter().map(|job| (job.id, job))).into_values().collect();
    jobs.sort_by_key(|job| job.due_at);
    for job in jobs {
        let Some(account) = accounts.get(&job.account) else { continue };
        let since = job.counts_from();
        let key = |kind: Kind| format!("{}/{}/{since}", kind.name(), job.id);
        let new_kind =
            |is_manual| kind_of(&job, is_manual, stands_in, now).filter(|kind| !sent.contains_key(&key(*kind)));
        let may_be_ours = covers(account.id) || account.is_by_hand();
        if !may_be_ours || plus(since, RECENT_S) < now || new_kind(account.is_by_hand()).is_none() {
            continue;
        }
        let post = engine.store.record(Key::Post(job.post)).await.map_err(|error| storage(&error))?;
        let Some(Record::Post(post)) = post else { continue };
        let scheduled_it = post.sign_off.as_ref().is_some_and(|sign_off| sign_off.by == engine.person);
        let is_ours = covers(account.id) || stands_in || scheduled_it;
        // nobody is asked to post what isn't approved
        let is_manual = account.is_by_hand() && !account.removed && post.is_signed() && !post.status.is_in_review();
        let Some(kind) = new_kind(is_manual).filter(|_| is_ours) else { continue };
        let mut details = vec![account.full_handle()];
        // a reply may be a private message
        if !job.post.is_reply() {
            details.push(post.draft.shown_title());
        }
        if matches!(job.state, JobState::Refused | JobState::Missed | JobState::Unsure) {
            details.push(engine.texts().publisher.trouble(&job, account));
        }
        details.retain(|part| !part.is_empty());
        let summary = summary(engine, account, job.due_at);
        found.push(Alarm { kind, key: key(kind), summary, details: details.join(" · ") });
    }
    Ok(found)
}
