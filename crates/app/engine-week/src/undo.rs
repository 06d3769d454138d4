//! One undo for a change of several steps.

use contract::ApiError;
use engine_core::engine::Engine;
use engine_core::errors::storage;

/// Makes one change of these steps, also after a restart. Returns its number as a list, which is empty if there are none.
pub(crate) async fn one_undo(engine: &Engine, steps: &[u64]) -> Result<Vec<u64>, ApiError> {
    Ok(Vec::from_iter(engine.store.group_changes(steps).await.map_err(storage)?))
}
