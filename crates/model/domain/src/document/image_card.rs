//! A card's fields, and the pictures that were drawn from them (ADR 182).

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::subtitles::Subtitles;
use super::{Body, FieldError, Problem, field};
use crate::id::{MediaId, PersonaId};
use crate::image_cards::{CardSize, Slide, Style};
use crate::post::Content;
use crate::scope::Scope;
use crate::team::Right;

/// It only ever gains pictures. An edit makes a new card, so these words are always those on the pictures.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ImageCard {
    pub persona: Option<PersonaId>,
    pub slides: Vec<Slide>,
    pub style: Style,
    /// The size for all accounts. `None` gives each its own.
    pub size: Option<CardSize>,
    /// Each slide's alt text.
    pub alts: Vec<String>,
    pub pictures: Vec<Picture>,
    /// The photos and pictures, which have the card's owners. It is set when the card is saved.
    pub media: Vec<MediaId>,
    /// The plan drew it, and nobody asked for it in the library. So it is deleted once nothing names it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_planned: bool,
}

/// One slide in one size.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Picture {
    pub media: MediaId,
    /// From 0.
    pub slide: usize,
    pub size: CardSize,
}

impl ImageCard {
    pub const SLIDES_MAX: usize = Content::IMAGES_MAX;
    /// Two computers with different fonts may each draw the same size.
    const PICTURES_MAX: usize = 2 * Self::SLIDES_MAX * CardSize::ALL.len();

    pub fn picture(&self, media: MediaId) -> Option<&Picture> {
        self.pictures.iter().find(|picture| picture.media == media)
    }

    /// The words on one of its pictures.
    pub fn text_of(&self, media: MediaId) -> Option<Subtitles> {
        Some(Subtitles::of_slide(media, self.slides.get(self.picture(media)?.slide)?))
    }

    /// The first is the one that the library lists.
    pub fn pictures_of(&self, slide: usize) -> impl Iterator<Item = &Picture> {
        self.pictures.iter().filter(move |picture| picture.slide == slide)
    }
}

impl Body for ImageCard {
    const RIGHT: Right = Right::Content;
    /// As many as the library has files.
    const COUNT_MAX: usize = usize::MAX;

    fn checked(self) -> Result<Self, FieldError> {
        for (name, count, limit) in
            [("slides", self.slides.len(), Self::SLIDES_MAX), ("pictures", self.pictures.len(), Self::PICTURES_MAX)]
        {
            if count > limit {
                return Err(FieldError::new(name, Problem::TooMany { limit }));
            }
        }
        if self.slides.is_empty() {
            return Err(FieldError::new("slides", Problem::Empty));
        }
        if self.alts.len() != self.slides.len() || self.pictures.iter().any(|one| one.slide >= self.slides.len()) {
            return Err(FieldError::new("slides", Problem::Invalid));
        }
        let slides = self.slides.into_iter().map(Slide::checked).collect::<Result<Vec<_>, _>>()?;
        let alts = self.alts.iter().map(|alt| field::text("alts", alt, Content::ALT_MAX)).collect::<Result<_, _>>()?;
        let photos = slides.iter().flat_map(Slide::photos);
        let media: BTreeSet<MediaId> = photos.chain(self.pictures.iter().map(|picture| picture.media)).collect();
        Ok(Self { slides, alts, media: media.into_iter().collect(), ..self })
    }

    fn title(&self) -> String {
        self.slides.first().map(|slide| slide.title().chars().take(80).collect()).unwrap_or_default()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
