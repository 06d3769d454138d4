//! Tells the user when a planned draft that the client approved is due, and nobody has scheduled it.

use std::time::Duration;

use contract::ApiError;
use domain::document::client_decisions::ClientState;
use domain::id::PostId;
use domain::job::plus;
use domain::team::Right;
use engine_core::engine::Engine;
use engine_core::ports::{NoticeKind, Opens};
use engine_delivery::clients::Clients;
use jiff::Timestamp;

use super::{DAY_S, stored};

const ROUND: Duration = Duration::from_secs(10 * 60);
/// It is due from this long before its time.
const AHEAD_S: i64 = 2 * 60 * 60;
/// As long as the week plan lists a draft whose time has passed.
const BEHIND_S: i64 = 7 * DAY_S;
/// Setting: the drafts that were due in the last round, with their times.
const TOLD: &str = "unscheduled_drafts_told";

/// Runs until it is aborted.
#[boxed::boxed]
pub async fn remind(engine: &Engine) {
    loop {
        if !engine.sample
            && let Err(error) = round(engine).await
        {
            tracing::warn!(error.code = ?error.code, "the planned drafts could not be checked");
        }
        engine.ports.clock.sleep(ROUND).await;
    }
}

async fn round(engine: &Engine) -> Result<(), ApiError> {
    let due = due(engine).await?;
    let told: Vec<(PostId, Timestamp)> = engine.setting(TOLD).await?.unwrap_or_default();
    if due.iter().all(|draft| told.contains(draft)) {
        return Ok(());
    }
    engine.put_setting(TOLD, &due).await?;
    if engine.settings().notify_trouble && (engine.team.is_none() || engine.may(Right::Content).await?) {
        let t = engine.texts().week_plan;
        engine.notify(NoticeKind::Missed, t.unscheduled().to_owned(), t.unscheduled_count(due.len()), Opens::Window);
    }
    Ok(())
}

async fn due(engine: &Engine) -> Result<Vec<(PostId, Timestamp)>, ApiError> {
    let now = engine.now();
    let mut drafts = stored::since(engine, None, plus(now, -BEHIND_S)).await?;
    drafts.retain(|entry| entry.is_open() && entry.was_sent && entry.time.at <= plus(now, AHEAD_S));
    if drafts.is_empty() {
        return Ok(Vec::new());
    }
    let accounts = engine.accounts().await?;
    let clients = Clients::load(engine, &accounts, drafts.iter().map(|entry| &entry.post).collect()).await?;
    let mut due = Vec::new();
    for entry in &drafts {
        let is_approved = clients.standing(&entry.post, entry.persona).state == ClientState::Approved;
        if is_approved && engine.find_persona(entry.persona).await?.is_some() {
            due.push((entry.post.id, entry.time.at));
        }
    }
    Ok(due)
}
