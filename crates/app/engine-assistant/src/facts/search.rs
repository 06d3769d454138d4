//! Retrieval: by words, and also by meaning if the embedding model is installed. That model always runs on this device.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::ApiError;
use contract::facts::Passage;
use domain::id::PersonaId;
use encoder::Embedding;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;
use sha2::{Digest as _, Sha256};
use store::StoreError;
use store::bulk::{Cell, Table};

use super::{Indexed, indexed};
use crate::ai::text_models::{embed, embedding_model};

const TABLE: Table<3> = Table::new("fact_embedding", ["persona", "passage", "vector"]);
const BATCH: usize = 8;
/// New passages that a search waits for. The rest are found by their words until they are embedded.
const WAIT_FOR: usize = 32;
const SIMILARITY_MIN: f32 = 0.35;
/// The constant of reciprocal rank fusion (Cormack, Clarke and Buettcher, 2009).
const FUSION: f32 = 60.0;

/// The passages that best match a topic. Show them only to a model that was opened for this persona, which enforces "local
/// models only".
pub async fn facts_about(
    engine: &Engine,
    persona: Option<PersonaId>,
    about: &str,
    limit: usize,
) -> Result<Vec<Passage>, ApiError> {
    let Some(persona) = persona.filter(|_| !about.trim().is_empty()) else { return Ok(Vec::new()) };
    let indexed = indexed(engine, persona).await?;
    let vectors = Box::pin(vectors(engine, persona, &indexed, WAIT_FOR)).await.map_err(storage)?;
    let query = if vectors.is_empty() { None } else { embed(engine, vec![about.to_owned()]).await };
    let similarities =
        query.iter().flatten().flat_map(|query| vectors.iter().map(|(at, vector)| (*at, query.similarity(vector))));
    let by_meaning = best(similarities.filter(|(_, similarity)| *similarity >= SIMILARITY_MIN).collect(), limit);
    let mut fused = BTreeMap::new();
    for (rank, at) in
        indexed.index.search(about, limit).into_iter().enumerate().chain(by_meaning.into_iter().enumerate())
    {
        *fused.entry(at).or_insert(0.0) += 1.0 / (FUSION + rank as f32);
    }
    let found = best(fused.into_iter().collect(), limit).into_iter();
    Ok(found.filter_map(|at| indexed.quote(indexed.index.passages().get(at)?)).collect())
}

fn best(mut scored: Vec<(usize, f32)>, limit: usize) -> Vec<usize> {
    scored.sort_by(|(_, a), (_, b)| b.total_cmp(a));
    scored.into_iter().take(limit).map(|(at, _)| at).collect()
}

pub(super) fn embed_in_background(call: &Call, persona: Option<PersonaId>) {
    let Some(persona) = persona.filter(|_| call.host.keeps_running() && embedding_model(&call.engine).is_some()) else {
        return;
    };
    let engine = Arc::clone(&call.engine);
    call.host.spawn(async move {
        let _one_at_a_time = engine.state::<super::State>().embedding.lock().await;
        if let Ok(indexed) = indexed(&engine, persona).await
            && let Err(error) = vectors(&engine, persona, &indexed, usize::MAX).await
        {
            tracing::warn!(%error, "facts could not be indexed by meaning");
        }
    });
}

/// The passages' vectors by position. Embeds up to `new_max` that have none, and deletes those of passages that are gone.
async fn vectors(
    engine: &Engine,
    persona: PersonaId,
    indexed: &Indexed,
    new_max: usize,
) -> Result<Vec<(usize, Embedding)>, StoreError> {
    let Some(model) = embedding_model(engine) else { return Ok(Vec::new()) };
    let owner = || Cell::from(persona.to_string());
    let mut missing = HashMap::new();
    for (at, passage) in indexed.index.passages().iter().enumerate() {
        let text = passage.quote();
        missing.insert(BASE64.encode(Sha256::digest(format!("{model}\n{text}"))), (at, text));
    }
    let (mut vectors, mut gone) = (Vec::new(), Vec::new());
    for row in engine
        .store
        .bulk_query("SELECT passage, vector FROM bulk_fact_embedding WHERE persona = ?", vec![owner()])
        .await?
    {
        let key: String = row.get(0)?;
        match missing.remove(&key) {
            Some((at, _)) => vectors.push((at, Embedding::from_bytes(&row.get::<Vec<u8>>(1)?))),
            None => gone.push(key),
        }
    }
    if !gone.is_empty() {
        let values = vec![owner(), serde_json::Value::from(gone).to_string().into()];
        engine.store.bulk_delete(&TABLE, "persona = ? AND passage IN (SELECT value FROM json_each(?))", values).await?;
    }
    let missing: Vec<_> = missing.into_iter().take(new_max).collect();
    for batch in missing.chunks(BATCH) {
        let texts = batch.iter().map(|(_, (_, text))| text.clone()).collect();
        let Some(embedded) = embed(engine, texts).await else { break };
        let mut rows = Vec::new();
        for ((key, (at, _)), vector) in batch.iter().zip(embedded) {
            rows.push([owner(), key.clone().into(), vector.to_bytes().into()]);
            vectors.push((*at, vector));
        }
        engine.store.bulk_put(&TABLE, &rows).await?;
    }
    Ok(vectors)
}
