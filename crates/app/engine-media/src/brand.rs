//! The brand that cards and subtitles are drawn with.

use contract::ApiError;
use domain::document::brand::Brand;
use domain::document::persona_brand::PersonaBrand;
use domain::id::{MediaId, PersonaId};
use domain::plan::Feature;
use engine_core::engine::Engine;

#[derive(Debug, Default)]
pub struct Branding {
    pub name: String,
    pub logo: Option<MediaId>,
    pub colors: Vec<[u8; 3]>,
    pub font: String,
    /// Empty for `font`.
    pub headline_font: String,
    /// That of its audience, as a BCP 47 tag. May be empty.
    pub language: String,
}

/// A persona's logo, colours and font. The workspace's brand is used only without a persona: in an agency it isn't the client's.
pub async fn stored(engine: &Engine, persona: Option<PersonaId>) -> Result<Branding, ApiError> {
    Ok(if let Some(persona) = persona {
        let stored = engine.document::<PersonaBrand>(PersonaBrand::id_of(persona)).await?;
        let brand = stored.map(|brand| brand.text).unwrap_or_default();
        Branding { logo: brand.logo, colors: brand.rgb(), font: brand.font, ..Branding::default() }
    } else if engine.require_feature(Feature::Branding).await.is_ok() {
        let brand = engine.document::<Brand>(Brand::id()).await?.map(|brand| brand.text).unwrap_or_default();
        Branding { logo: brand.logo, colors: Vec::from_iter(brand.rgb()), name: brand.name, ..Branding::default() }
    } else {
        Branding::default()
    })
}
