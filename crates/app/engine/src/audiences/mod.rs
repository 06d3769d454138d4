//! The commands of audiences and voices.

use contract::ApiError;
use contract::audiences::{AudienceSaved, Audiences, DeleteAudience, GetVoice, ListAudiences, SaveAudience, SaveVoice};
use contract::program::Saved;
use domain::document::audience::Audience;
use domain::document::voice::Voice;
use domain::document::{FieldError, Problem};
use domain::id::PersonaId;
use domain::{Key, Reject};

use crate::dispatch::{Call, Handle};
use crate::engine::Engine;

impl Handle<ListAudiences> for Call {
    async fn handle(&self, _: ListAudiences) -> Result<Audiences, ApiError> {
        let mut audiences = self.engine.documents::<Audience>().await?;
        audiences.sort_by_cached_key(|audience| audience.text.name.to_lowercase());
        Ok(audiences)
    }
}

impl Handle<SaveAudience> for Call {
    async fn handle(&self, command: SaveAudience) -> Result<AudienceSaved, ApiError> {
        let SaveAudience { audience, text, base } = command;
        for persona in text.personas.iter().take(Audience::PERSONAS_MAX) {
            self.engine.record(Key::Persona(*persona)).await?;
        }
        let (audience, undo) = self.engine.save_document(audience, &text, base.as_ref()).await?;
        Ok(AudienceSaved { audience, undo })
    }
}

impl Handle<DeleteAudience> for Call {
    async fn handle(&self, command: DeleteAudience) -> Result<Saved, ApiError> {
        self.engine.delete_document::<Audience>(command.audience).await
    }
}

impl Handle<GetVoice> for Call {
    async fn handle(&self, command: GetVoice) -> Result<Voice, ApiError> {
        self.engine.record(Key::Persona(command.persona)).await?;
        self.engine.voice(command.persona).await
    }
}

impl Handle<SaveVoice> for Call {
    async fn handle(&self, command: SaveVoice) -> Result<Saved, ApiError> {
        let missing = || Reject::Field { error: FieldError::new("persona", Problem::Empty) };
        let persona = command.text.persona.ok_or_else(missing)?;
        // with a base the first edit can be undone too, and is merged with another device's first edit
        let base = match command.base {
            Some(base) => Voice { persona: Some(persona), ..base },
            None => self.engine.voice(persona).await?,
        };
        let (_, undo) = self.engine.save_document(Some(Voice::id_of(persona)), &command.text, Some(&base)).await?;
        Ok(Saved { undo })
    }
}

impl Engine {
    pub(crate) async fn voice(&self, persona: PersonaId) -> Result<Voice, ApiError> {
        let stored = self.document::<Voice>(Voice::id_of(persona)).await?;
        Ok(stored.map_or_else(|| Voice::blank(persona), |voice| voice.text))
    }
}
