//! The commands of audiences and voices.

use contract::ApiError;
use contract::audiences::{AudienceSaved, Audiences, DeleteAudience, GetVoice, ListAudiences, SaveAudience, SaveVoice};
use contract::program::Saved;
use domain::document::audience::Audience;
use domain::document::voice::Voice;
use domain::document::{FieldError, Problem};
use domain::id::PersonaId;
use domain::{Key, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

#[handler]
async fn list_audiences(call: &Call, _: ListAudiences) -> Result<Audiences, ApiError> {
    let mut audiences = call.documents::<Audience>().await?;
    audiences.sort_by_cached_key(|audience| audience.text.name.to_lowercase());
    Ok(audiences)
}

#[handler]
async fn save_audience(call: &Call, command: SaveAudience) -> Result<AudienceSaved, ApiError> {
    let SaveAudience { audience, text, base } = command;
    for persona in text.personas.iter().take(Audience::PERSONAS_MAX) {
        call.engine.record(Key::Persona(*persona)).await?;
    }
    let (audience, undo) = call.engine.save_document(audience, &text, base.as_ref()).await?;
    Ok(AudienceSaved { audience, undo })
}

#[handler]
async fn delete_audience(call: &Call, command: DeleteAudience) -> Result<Saved, ApiError> {
    call.engine.delete_document::<Audience>(command.audience).await
}

#[handler]
async fn get_voice(call: &Call, command: GetVoice) -> Result<Voice, ApiError> {
    call.engine.record(Key::Persona(command.persona)).await?;
    voice(&call.engine, command.persona).await
}

#[handler]
async fn save_voice(call: &Call, command: SaveVoice) -> Result<Saved, ApiError> {
    let missing = || Reject::Field { error: FieldError::new("persona", Problem::Empty) };
    let persona = command.text.persona.ok_or_else(missing)?;
    // with a base the first edit can be undone too, and is merged with another device's first edit
    let base = match command.base {
        Some(base) => Voice { persona: Some(persona), ..base },
        None => voice(&call.engine, persona).await?,
    };
    let (_, undo) = call.engine.save_document(Some(Voice::id_of(persona)), &command.text, Some(&base)).await?;
    Ok(Saved { undo })
}

pub async fn voice(engine: &Engine, persona: PersonaId) -> Result<Voice, ApiError> {
    let stored = engine.document::<Voice>(Voice::id_of(persona)).await?;
    Ok(stored.map_or_else(|| Voice::blank(persona), |voice| voice.text))
}
