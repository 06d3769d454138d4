//! Posts whose time the world changed.

use contract::ApiError;
use contract::zones::{ListZoneChanges, ZoneChange};
use domain::schedule::Schedule;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;

#[handler]
async fn list_zone_changes(call: &Call, _: ListZoneChanges) -> Result<Vec<ZoneChange>, ApiError> {
    let engine = &call.engine;
    let planned = engine.store.planned_after(engine.now()).await.map_err(|error| storage(&error))?;
    let changed = planned.into_iter().filter_map(|planned| {
        // a zone that this program does not know any more moved nowhere
        let moved = planned.schedule.moved().ok().flatten()?;
        let Schedule { local, zone, at, .. } = planned.schedule;
        let shown = Schedule::at_instant(at, &zone).ok()?.local;
        Some(ZoneChange { post: planned.post, title: planned.title, zone, local, at, shown, moved: moved.at })
    });
    let changed: Vec<ZoneChange> = changed.collect();
    call.with_own_posts(changed, |change| change.post).await
}
