//! The brand and the photos that a card is drawn with.

use contract::personas::{GetHeadlineFont, SaveHeadlineFont};
use contract::program::Saved;
use contract::{ApiError, BadFile, Code};
use domain::document::Body as _;
use domain::document::audience::Audience;
use domain::document::headline_font::HeadlineFont;
use domain::id::{MediaId, PersonaId};
use domain::media::Media;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
pub use engine_media::brand::Branding;

async fn headline_font(engine: &Engine, persona: PersonaId) -> Result<String, ApiError> {
    let stored = engine.document::<HeadlineFont>(HeadlineFont::id_of(persona)).await?;
    Ok(stored.map(|font| font.text.family).unwrap_or_default())
}

#[handler]
async fn get_headline_font(call: &Call, command: GetHeadlineFont) -> Result<String, ApiError> {
    call.for_persona(Some(command.persona)).await?;
    headline_font(&call.engine, command.persona).await
}

#[handler]
async fn save_headline_font(call: &Call, command: SaveHeadlineFont) -> Result<Saved, ApiError> {
    let SaveHeadlineFont { persona, family } = command;
    call.for_persona(Some(persona)).await?;
    let font = HeadlineFont::new(persona, &family).checked().map_err(crate::invalid)?;
    // with a base, the first save can be undone too
    let base = HeadlineFont::new(persona, &headline_font(&call.engine, persona).await?);
    let (_, undo) = call.engine.save_document(font.derived_id(), &font, Some(&base)).await?;
    Ok(Saved { undo })
}

/// That of the call's persona.
pub(crate) async fn of(call: &Call) -> Result<Branding, ApiError> {
    let engine = &call.engine;
    let mut branding = engine_media::brand::stored(engine, call.chosen.as_ref().map(|persona| persona.id)).await?;
    if let Some(persona) = &call.chosen {
        branding.name.clone_from(&persona.text.name);
        branding.headline_font = headline_font(engine, persona.id).await?;
        let audiences = engine.documents::<Audience>().await?.into_iter().map(|audience| audience.text);
        let own = audiences.filter(|audience| audience.personas.contains(&persona.id));
        branding.language = own.map(|audience| audience.language).find(|tag| !tag.is_empty()).unwrap_or_default();
    }
    if let Some(logo) = branding.logo {
        file(engine, logo).await?;
    }
    Ok(branding)
}

/// A file's record. A teammate's file is downloaded if the server can be reached.
pub(crate) async fn file(engine: &Engine, id: MediaId) -> Result<Option<Media>, ApiError> {
    let media = engine.store.media(&[id]).await.map_err(storage)?.pop();
    if let (Some(team), Some(media)) = (&engine.team, &media)
        && is_image(media)
    {
        // drawing reports a file that is still missing
        let _ = team.client.fetch_file(engine, team, media).await;
    }
    Ok(media)
}

pub(crate) fn is_image(media: &Media) -> bool {
    !media.kind.is_video() && !media.kind.is_attachment()
}

pub(crate) fn missing_photo() -> ApiError {
    ApiError::new(Code::NotFound, "The card’s photo is missing from this computer. Choose it again.")
}

pub(crate) async fn photo(engine: &Engine, id: MediaId) -> Result<Media, ApiError> {
    let media = file(engine, id).await?.ok_or_else(missing_photo)?;
    if is_image(&media) { Ok(media) } else { Err(BadFile::Unsupported.into()) }
}
