//! Checks subscriptions every hour, keeps events' facts on their next dates, and forgets the URLs of removed calendars.

use std::sync::Arc;
use std::time::Duration;

use contract::{ApiError, Origin, Tag};
use domain::document::Body as _;
use domain::document::event_calendar::EventCalendar;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_core::host::Host;
use jiff::SignedDuration;

use super::calendars::{find, lock, refresh, write_unlisted};
use super::event_facts::EventFacts;
use super::subscription::{self, CHECKS};

const ROUND: Duration = Duration::from_secs(10 * 60);
const CHECK_AFTER: SignedDuration = SignedDuration::from_hours(1);
/// Longer than a removal can be undone.
const FORGET_AFTER: SignedDuration = SignedDuration::from_hours(2);

#[boxed::boxed]
pub async fn watch(host: Host, engine: Arc<Engine>) {
    let call = Call::background(host, engine);
    loop {
        // the vault opens a moment after the start
        let mut events = call.engine.keeper().events.subscribe();
        let was_locked = call.engine.keeper().vault.require_open().is_err();
        if !call.engine.sample
            && let Err(error) = round(&call).await
        {
            tracing::warn!(error.code = ?error.code, "the calendars could not be checked");
        }
        tokio::select! {
            () = call.engine.ports.clock.sleep(ROUND) => {}
            () = engine_core::events::changed(&mut events, &[Tag::Vault]), if was_locked => {}
        }
    }
}

async fn round(call: &Call) -> Result<(), ApiError> {
    let engine = &*call.engine;
    forget_removed(engine).await?;
    for calendar in engine.documents::<EventCalendar>().await? {
        let Some(persona) = calendar.text.persona else { continue };
        let may_write = engine.team.is_none() || engine.may(EventCalendar::RIGHT).await?;
        if engine.find_persona(persona).await?.is_none() || !may_write {
            continue;
        }
        let is_here = subscription::sealed(engine, &calendar).await?.is_some();
        let last = subscription::checks(engine).await?.remove(&calendar.id);
        let is_due = is_here
            && engine.keeper().vault.require_open().is_ok()
            && last.is_none_or(|last| engine.now().duration_since(last.at).abs() >= CHECK_AFTER);
        if is_due && let Err(error) = refresh(call, &calendar).await {
            tracing::info!(error.code = ?error.code, "a calendar keeps its last copy");
        }
        // a colleague's copy may be behind, and must not put old dates back
        if is_here || !calendar.text.subscribed {
            let _writing = lock(engine).await;
            let calendar = find(engine, calendar.id).await?;
            let writes = EventFacts::load(engine, &calendar).await?.follow(call, &calendar.text).await?;
            if !writes.is_empty() {
                write_unlisted(engine, writes).await?;
                engine.announce(&[Tag::Documents], Origin::Scheduler);
            }
        }
    }
    Ok(())
}

async fn forget_removed(engine: &Engine) -> Result<(), ApiError> {
    let _writing = lock(engine).await;
    let mut checks = subscription::checks(engine).await?;
    for (id, check) in checks.clone() {
        let document = engine.store.documents_by_id(&[id]).await.map_err(storage)?.pop();
        // no document is left of one that moved to or from an always-on machine, or whose persona this member lost
        let has_moved = document.is_none()
            && (engine.team.is_none() || engine.keeper().document::<EventCalendar>(id).await?.is_some());
        let removed_at = document.map_or(Some(check.at), |document| document.deleted.then_some(document.updated_at));
        if removed_at.is_some_and(|at| engine.now().duration_since(at) > FORGET_AFTER) {
            if !has_moved {
                engine.keeper().store.delete_credential(check.slot).await.map_err(storage)?;
            }
            checks.remove(&id);
            engine.put_setting(CHECKS, &checks).await?;
        }
    }
    Ok(())
}
