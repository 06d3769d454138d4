//! The inbox's background work: polling the networks, syncing with the team, and following other processes.

use std::time::Duration;

use contract::{ApiError, Origin, Tag};
use domain::account::Health;

use super::accounts::collect_all;
use super::collect::Mode;
use crate::engine::{Engine, Shared};
use crate::teams::Team;

/// How often due sources and snoozes are looked for. The first look waits as long, so startup comes first.
const TICK: Duration = Duration::from_secs(20);
/// A timer that is this late has been through a suspend.
const SUSPENDED: Duration = Duration::from_secs(15);
/// A system that saves power may delay every timer, and must still poll.
const WAITS_MAX: usize = 10;
/// The ticks of an hour. Conversations expire hourly.
const EXPIRY_TICKS: u64 = 180;
/// How often the server is asked while it announces nothing, and how soon after the start.
const SYNC: Duration = Duration::from_secs(60);
const FIRST_SYNC: Duration = Duration::from_secs(5);
/// Changes that follow each other are sent together.
const DEBOUNCE: Duration = Duration::from_millis(300);

/// Runs for as long as this process publishes the workspace.
pub(crate) async fn keep(engine: &Shared) {
    let clock = &engine.ports.clock;
    for tick in 0..u64::MAX {
        // after a suspend it waits once more, for the connection and for posts that are due
        for _ in 0..WAITS_MAX {
            let before = clock.uptime();
            clock.sleep(TICK).await;
            if clock.uptime().saturating_sub(before) < TICK + SUSPENDED {
                break;
            }
        }
        if let Err(error) = Box::pin(round(engine, tick % EXPIRY_TICKS == 0)).await {
            tracing::warn!(error.code = ?error.code, detail = error.detail.as_deref(), "messages are collected later");
        }
    }
}

async fn round(engine: &Shared, expire: bool) -> Result<(), ApiError> {
    engine.wake_snoozed().await?;
    if expire {
        engine.forget_expired_conversations().await?;
    }
    if engine.vault.require_open().is_ok() {
        let mut accounts = engine.inboxes_here().await?;
        accounts.retain(|account| !matches!(account.health, Health::ReconnectNeeded { .. }));
        collect_all(engine, accounts, Mode::Background).await?;
    }
    Ok(())
}

/// Runs for as long as this process syncs the organisation.
pub(crate) async fn keep_shared(engine: &Engine, team: &Team) {
    let (clock, mut wait) = (&engine.ports.clock, FIRST_SYNC);
    loop {
        tokio::select! {
            () = clock.sleep(wait) => wait = SYNC,
            () = team.inbox.notified() => clock.sleep(DEBOUNCE).await,
        }
        super::share_quietly(engine).await;
    }
}

/// Announces and sends what another process wrote. `seen` holds the last row numbers, which every write raises.
pub(crate) async fn notice_others(engine: &Engine, seen: &mut Option<[u64; 3]>) {
    let sql = "SELECT (SELECT max(rowid) FROM bulk_inbox_conversation), (SELECT max(rowid) FROM bulk_inbox_state), \
        (SELECT max(n) FROM bulk_inbox_unsent)";
    let rows = engine.metric_rows(sql, Vec::new(), |row| Ok([row.total()?, row.total()?, row.total()?])).await;
    let Some(now @ [.., unsent]) = rows.unwrap_or_default().pop() else { return };
    if seen.replace(now).is_some_and(|before| before != now) {
        engine.announce(&[Tag::Inbox], Origin::Shell);
        if let Some(team) = engine.team.as_ref().filter(|_| unsent > 0) {
            team.inbox.notify_one();
        }
    }
}
