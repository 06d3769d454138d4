//! A persona's look, and a card's design.

use contract::ApiError;
use contract::looks::{GetCardDesign, GetLook, SaveLook};
use contract::program::Saved;
use domain::Reject;
use domain::document::card_design::CardDesign;
use domain::document::image_card::ImageCard;
use domain::document::persona_look::PersonaLook;
use domain::id::PersonaId;
use domain::looks::{Look, follows_look};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

async fn chosen(engine: &Engine, persona: PersonaId) -> Result<Option<Look>, ApiError> {
    Ok(engine.document::<PersonaLook>(PersonaLook::id_of(persona)).await?.and_then(|stored| stored.text.look))
}

/// That of the call's persona.
pub(crate) async fn of(call: &Call) -> Result<Look, ApiError> {
    let Some(persona) = call.persona() else { return Ok(Look::default()) };
    Ok(chosen(&call.engine, persona).await?.unwrap_or_default())
}

#[handler]
async fn get_look(call: &Call, command: GetLook) -> Result<Look, ApiError> {
    of(&call.for_persona(Some(command.persona)).await?).await
}

#[handler]
async fn save_look(call: &Call, command: SaveLook) -> Result<Saved, ApiError> {
    let SaveLook { persona, look } = command;
    call.for_persona(Some(persona)).await?;
    // with a base, the first save can be undone too
    let base = PersonaLook { persona: Some(persona), look: chosen(&call.engine, persona).await? };
    let changed = PersonaLook { look: Some(look), ..base.clone() };
    let (_, undo) = call.engine.save_document(Some(PersonaLook::id_of(persona)), &changed, Some(&base)).await?;
    Ok(Saved { undo })
}

#[handler]
async fn get_card_design(call: &Call, command: GetCardDesign) -> Result<Option<CardDesign>, ApiError> {
    let card = call.engine.document::<ImageCard>(command.card).await?.ok_or(Reject::NotFound)?;
    let design = call.engine.document::<CardDesign>(CardDesign::id_of(card.id)).await?;
    Ok(design.map(|design| design.text).filter(|_| follows_look(card.text.style)))
}
