//! One process syncs an organisation. The others read its state, and ask it to sync, through two settings in the organisation's
//! database.

use contract::teams::Sync;
use contract::{ApiError, Origin, Tag};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::exchange::Exchanged;
use super::team::Team;
use crate::engine::Engine;
use crate::errors::storage;
use crate::locks;

/// The number of the newest request to sync now.
const ASKED: &str = "sync_asked";
const REPORT: &str = "sync_report";

/// How the last exchange of the syncing process ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Report {
    pub sync: Sync,
    /// The exchange began after the request with this number.
    pub answers: u64,
    /// Changes when records arrive.
    head: u64,
    #[serde(default)]
    timed_out: bool,
}

/// Writes reports, but only those with news: an idle computer leaves its disk alone.
#[derive(Debug)]
pub(super) struct Reporter(Report);

impl Reporter {
    /// Replaces whatever an earlier process reported.
    pub(super) async fn begin(engine: &Engine) -> Self {
        let reporter = Self(Report { sync: Sync::Starting, answers: 0, head: 0, timed_out: false });
        reporter.write(engine).await;
        reporter
    }

    pub(super) async fn report(&mut self, engine: &Engine, team: &Team, answers: u64, done: Option<&Exchanged>) {
        let (before, sync) = (self.0, team.sync());
        self.0 =
            Report { sync, answers, head: done.map_or(before.head, |done| done.head), timed_out: team.timed_out() };
        let same_state = std::mem::discriminant(&sync) == std::mem::discriminant(&before.sync);
        if !same_state || self.0 != (Report { sync, ..before }) {
            self.write(engine).await;
        }
    }

    async fn write(&self, engine: &Engine) {
        if let Err(error) = engine.store.put_setting(REPORT, &json!(self.0)).await {
            tracing::warn!(%error, "the sync state could not be stored for other processes");
        }
    }
}

pub(super) async fn read(engine: &Engine) -> Option<Report> {
    serde_json::from_value(engine.store.setting(REPORT).await.ok()??).ok()
}

/// Whether the syncing process's last request took too long.
pub(crate) async fn timed_out(engine: &Engine) -> bool {
    read(engine).await.is_some_and(|report| report.timed_out)
}

pub(super) async fn asked(engine: &Engine) -> u64 {
    engine.store.setting(ASKED).await.ok().flatten().and_then(|number| number.as_u64()).unwrap_or(0)
}

/// Asks the syncing process for an exchange, and returns the number of the request.
pub(crate) async fn ask(engine: &Engine) -> Result<u64, ApiError> {
    let _one_process = locks::FileLock::take(&engine.folder.join("ask.lock")).await?;
    let number = asked(engine).await.saturating_add(1);
    engine.store.put_setting(ASKED, &json!(number)).await.map_err(|error| storage(&error))?;
    Ok(number)
}

/// Starts an exchange if another process has asked for one or left changes to send. `seen` is the last request that was noticed.
pub(crate) async fn notice_others(engine: &Engine, team: &Team, seen: &mut u64) {
    let asked = asked(engine).await;
    // until the first exchange has ended, the next look decides
    if team.sync() == Sync::Starting {
        return;
    }
    let is_new = std::mem::replace(seen, asked) != asked;
    if is_new && read(engine).await.is_none_or(|report| report.answers < asked) {
        team.sync_soon();
    } else if matches!(team.sync(), Sync::UpToDate { .. }) && engine.store.pending_count().await.unwrap_or(0) > 0 {
        // in every other state the next attempt is already planned
        team.wake.notify_one();
    }
}

/// Shows the syncing process's state and records in this process too. `seen` is the last report that was followed.
pub(super) async fn follow(engine: &Engine, team: &Team, seen: &mut Option<Report>) {
    let Some(report) = read(engine).await.filter(|report| Some(*report) != *seen) else { return };
    *seen = Some(report);
    team.sync.send_replace(report.sync);
    engine.announce(&Tag::ALL, Origin::Shell);
    engine.wake.notify_one();
}

/// Gives a process that does not sync the true state: that of the one that does, or that none does.
pub(crate) async fn look(engine: &Engine) -> Sync {
    if !locks::is_held(&engine.folder.join(locks::SYNC)) {
        return Sync::NotRunning;
    }
    read(engine).await.map_or(Sync::Starting, |report| report.sync)
}
