//! A card together with its design: reading both, drawing them and storing them.

use contract::ApiError;
use contract::image_cards::CardRendered;
use domain::document::card_design::CardDesign;
use domain::document::image_card::ImageCard;
use domain::document::{Typed, Write};
use domain::hash::ContentHash;
use domain::id::{DocumentId, MediaId};
use domain::image_cards::{CardSize, Slide, Style};
use domain::looks::{Design, Look};
use domain::post::Image;
use domain::{Mutation, Reject};
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;

use crate::brand::Branding;
use crate::looks;
use crate::pictures::{Added, draw_sizes_at_once};

#[derive(Debug, Clone)]
pub struct Recipe {
    pub card: ImageCard,
    /// Its `card` is set only when it is stored.
    pub design: CardDesign,
}

/// Covers what a card in this style shows of the brand.
pub(crate) fn brand_hash(branding: &Branding, style: Style) -> ContentHash {
    let Branding { name, logo, colors, font, headline_font, .. } = branding;
    let name = if style.hide_name { "" } else { name };
    let logo = logo.filter(|_| !style.hide_logo).map(|logo| logo.to_string()).unwrap_or_default();
    let parts = [name.as_bytes(), logo.as_bytes(), font.as_bytes(), headline_font.as_bytes(), colors.as_flattened()];
    ContentHash::of_request(&parts.join(&0))
}

impl Recipe {
    /// Turns the style's scheme into the designs' backgrounds. Call [`Self::note_brand`] before it is stored.
    pub fn new(mut card: ImageCard, look: Look, designs: Vec<Design>) -> Self {
        let designs = designs.into_iter().enumerate();
        let designs = designs.map(|(slide, design)| design.nearest(look, card.style, slide)).collect();
        card.style = card.style.hidden();
        Self { design: CardDesign { persona: card.persona, card: None, look, designs, brand: None }, card }
    }

    /// A card that was drawn without a look gets the nearest one, and counts as out of date.
    pub(crate) async fn of(engine: &Engine, card: Typed<ImageCard>) -> Result<Self, ApiError> {
        let stored = engine.document::<CardDesign>(CardDesign::id_of(card.id)).await?;
        Self::with_design(engine, card.text, stored.map(|stored| stored.text)).await
    }

    /// As [`Self::of`], with a design that was read already.
    pub(crate) async fn with_design(
        engine: &Engine,
        card: ImageCard,
        stored: Option<CardDesign>,
    ) -> Result<Self, ApiError> {
        if let Some(stored) = stored.filter(|_| card.style == card.style.hidden()) {
            let mut design = CardDesign { card: None, ..stored };
            design.designs.resize(card.slides.len(), Design::default());
            return Ok(Self { card, design });
        }
        let look = looks::of_persona(engine, card.persona).await?.nearest(card.style);
        let designs = vec![Design::default(); card.slides.len()];
        Ok(Self::new(card, look, designs))
    }

    pub(crate) fn design_of(&self, slide: usize) -> Design {
        self.design.designs.get(slide).cloned().unwrap_or_default()
    }

    /// The design for a slide at `index` of an edit of this card. A slide that was moved takes its design along.
    pub(crate) fn design_for(&self, slide: &Slide, index: usize) -> Design {
        let slides = &self.card.slides;
        let moved_from = slides.iter().position(|one| one == slide).filter(|_| slides.get(index) != Some(slide));
        let index = moved_from.unwrap_or(index);
        let design = self.design_of(index);
        match slides.get(index) {
            Some(earlier) if earlier.photo != slide.photo => Design { layout: None, framing: None, ..design },
            Some(earlier) if earlier.focus != slide.focus => Design { framing: None, ..design },
            _ => design,
        }
    }

    /// Records the brand that it is drawn with.
    pub fn note_brand(&mut self, branding: &Branding) {
        self.design.brand = Some(brand_hash(branding, self.card.style));
    }

    /// Whether it is known to have been drawn with this brand and in this look.
    pub(crate) fn is_current(&self, branding: &Branding, look: Look) -> bool {
        self.design.brand == Some(brand_hash(branding, self.card.style)) && self.design.look == look
    }

    /// The changes that store it as a new card. The design is first, so that no teammate gets the card without it.
    pub fn writes(&self, id: DocumentId) -> Vec<Write> {
        let design = CardDesign { card: Some(id), ..self.design.clone() };
        vec![Write::edit(CardDesign::id_of(id), &design, None), Write::add(id, &self.card)]
    }

    /// Draws the sizes that it lacks, adds them to the library and stores the card.
    #[boxed::boxed]
    pub(crate) async fn make(
        mut self,
        call: &Call,
        branding: Branding,
        sizes: &[CardSize],
    ) -> Result<CardRendered, ApiError> {
        let engine = &call.engine;
        let Added { files, warnings } = draw_sizes_at_once(call, &mut self, branding, sizes).await?;
        let mut undo = None;
        if !files.is_empty() {
            undo = match engine.mutate(Mutation::ImportMedia { media: files }).await {
                Err(error) if error.reject.as_deref() == Some(&Reject::Exists) => None,
                done => done?.undo(),
            };
        }
        let image = |(slide, alt): (usize, &String)| {
            let picture = self.card.pictures_of(slide).find(|picture| Some(&picture.size) == sizes.first())?;
            Some(Image { media: picture.media, alt: alt.clone() })
        };
        let images = self.card.alts.iter().enumerate().filter_map(image).collect();
        let card = self.store(engine).await?;
        let pictures: Vec<MediaId> = card.text.pictures.iter().map(|picture| picture.media).collect();
        let files = engine.store.media(&pictures).await.map_err(storage)?;
        Ok(CardRendered { card, images, files, warnings, post: None, undo })
    }

    /// The stored card that this one repeats or adds sizes to.
    async fn known(&self, engine: &Engine) -> Result<Option<Typed<ImageCard>>, ApiError> {
        let card = &self.card;
        let files: Vec<MediaId> = card.pictures.iter().map(|picture| picture.media).collect();
        for known in engine.cards_with(&files).await?.into_iter().rev() {
            let ImageCard { persona, slides, style, size, .. } = &known.text;
            let shared = files.iter().filter(|file| known.text.picture(**file).is_some()).count();
            if (persona, slides, style.hidden(), size) == (&card.persona, &card.slides, card.style, &card.size)
                && known.text.is_planned == card.is_planned
                && shared > 0
                && Self::of(engine, known.clone()).await?.design == self.design
            {
                return Ok(Some(known));
            }
            // these pictures lead to the newest card that has them, so an older one wouldn't be found
            if shared == files.len() {
                break;
            }
        }
        Ok(None)
    }

    /// Drawing the same card again, such as after a lost reply, adds no second one.
    async fn store(self, engine: &Engine) -> Result<Typed<ImageCard>, ApiError> {
        let card = &self.card;
        let (id, writes) = match self.known(engine).await? {
            Some(known) if card.pictures.iter().all(|picture| known.text.pictures.contains(picture)) => {
                return Ok(known);
            }
            Some(known) => {
                let others = known.text.pictures.iter().filter(|picture| !card.pictures.contains(picture));
                let pictures = card.pictures.iter().chain(others).copied().collect();
                let grown = ImageCard { pictures, style: known.text.style, ..card.clone() };
                (known.id, vec![Write::edit(known.id, &grown, Some(&known.text))])
            }
            None => {
                let id = DocumentId::new(engine.fresh_id()?);
                (id, self.writes(id))
            }
        };
        for write in writes {
            engine.mutate(Mutation::WriteDocument(write)).await?;
        }
        Ok(engine.document(id).await?.ok_or(Reject::NotFound)?)
    }
}
