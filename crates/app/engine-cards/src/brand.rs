//! The brand and the photos that a card is drawn with.

use contract::personas::{GetHeadlineFont, SaveHeadlineFont};
use contract::program::Saved;
use contract::{ApiError, BadFile, Code};
use domain::document::Body as _;
use domain::document::brand::Brand;
use domain::document::headline_font::HeadlineFont;
use domain::document::persona_brand::PersonaBrand;
use domain::id::{MediaId, PersonaId};
use domain::media::Media;
use domain::plan::Feature;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;

#[derive(Debug, Default)]
pub struct Branding {
    pub name: String,
    pub logo: Option<MediaId>,
    pub colors: Vec<[u8; 3]>,
    pub font: String,
    /// Empty for `font`.
    pub headline_font: String,
}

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

/// That of the call's persona. Only a card without one uses the workspace's, which in an agency isn't the client's.
pub(crate) async fn of(call: &Call) -> Result<Branding, ApiError> {
    let engine = &call.engine;
    let branding = if let Some(persona) = &call.chosen {
        let stored = engine.document::<PersonaBrand>(PersonaBrand::id_of(persona.id)).await?;
        let brand = stored.map(|brand| brand.text).unwrap_or_default();
        Branding {
            name: persona.text.name.clone(),
            logo: brand.logo,
            colors: brand.rgb(),
            font: brand.font,
            headline_font: headline_font(engine, persona.id).await?,
        }
    } else if engine.require_feature(Feature::Branding).await.is_ok() {
        let brand = engine.document::<Brand>(Brand::id()).await?.map(|brand| brand.text).unwrap_or_default();
        Branding { logo: brand.logo, colors: Vec::from_iter(brand.rgb()), name: brand.name, ..Branding::default() }
    } else {
        Branding::default()
    };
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
