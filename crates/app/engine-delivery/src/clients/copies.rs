//! Gives a copy of a post the rejections of its original. They are stored first, so no copy is ever free in between.

use std::collections::BTreeMap;

use contract::ApiError;
use domain::document::client_rejections::{ClientRejections, Rejection};
use domain::id::{PersonaId, PostId};
use domain::post::Post;
use engine_core::engine::Engine;

use super::Clients;

/// For copies within the workspace: each original, with the id that its copy will have.
#[boxed::boxed]
pub async fn pass_on(engine: &Engine, copies: &[(&Post, PostId)]) -> Result<(), ApiError> {
    let accounts = engine.accounts().await?;
    let clients = Clients::load(engine, &accounts, copies.iter().map(|(original, _)| *original).collect()).await?;
    let mut added = Vec::new();
    for (original, copy) in copies {
        for standing in clients.rejecting(original) {
            added.extend(standing.rejections.iter().map(|one| (standing.client, one.for_copy(*copy, None))));
        }
    }
    add_rejections(engine, added).await
}

#[boxed::boxed]
pub async fn add_rejections(engine: &Engine, rejections: Vec<(PersonaId, Rejection)>) -> Result<(), ApiError> {
    let mut by_client = BTreeMap::<PersonaId, Vec<Rejection>>::new();
    for (client, rejection) in rejections {
        by_client.entry(client).or_default().push(rejection);
    }
    for (client, rejections) in by_client {
        // against an empty base, the merge adds them to those that are stored
        let added = ClientRejections::new(client, rejections);
        let base = ClientRejections::new(client, Vec::new());
        engine.save_document(Some(ClientRejections::id_of(client)), &added, Some(&base)).await?;
    }
    Ok(())
}
