//! Ids for what two members may both add before they sync, so that it exists once afterwards.

use contract::ApiError;
use domain::id::{DocumentId, PersonaId};
use engine_core::engine::Engine;
use engine_core::errors::storage;

/// The first id that follows from `key` and that no document has, not even a deleted one.
pub(crate) async fn unused(engine: &Engine, persona: PersonaId, key: &str) -> Result<DocumentId, ApiError> {
    let mut round = 0_u64;
    loop {
        let id = DocumentId::of(&format!("{key}/{round}"), persona.uuid());
        if engine.store.documents_by_id(&[id]).await.map_err(storage)?.is_empty() {
            return Ok(id);
        }
        round += 1;
    }
}
