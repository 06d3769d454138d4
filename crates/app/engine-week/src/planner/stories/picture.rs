//! What a post's Story shows.

use std::collections::BTreeSet;

use assistant::week::story;
use contract::ApiError;
use contract::image_cards::{CardWarning, RenderCard};
use contract::looks::RenderDesign;
use domain::account::Account;
use domain::document::card_design::CardDesign;
use domain::image_cards::{Slide, Style};
use domain::looks::{Design, Look};
use domain::media::Media;
use domain::network::options::Options;
use domain::post::{Draft, Image};
use domain::text::{ImageFacts, PartText, check};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use serde::Serialize;

use crate::planner::reel;

/// A file that is this many tenths as high as wide fills the screen.
const UPRIGHT_TENTHS: u32 = 17;

#[derive(Serialize)]
pub(super) enum Face {
    /// The post's own picture or video, as it is.
    File(Image),
    Card(Box<Card>),
}

#[derive(Serialize, Default)]
pub(super) struct Card {
    slide: Slide,
    design: Design,
    /// By default the persona's.
    look: Option<Look>,
    style: Option<Style>,
}

/// Whether it fills the screen, and all of the accounts take it as a Story.
fn suits_story(file: &Media, accounts: &[Account]) -> bool {
    let options = Options::of_story();
    let images = [ImageFacts::of(file, "")];
    let is_taken = |account: &Account| {
        check(account.rules().placed(&options), PartText { images: &images, ..PartText::default() }).is_empty()
    };
    file.height * 10 >= file.width * UPRIGHT_TENTHS && accounts.iter().all(is_taken)
}

impl Face {
    /// From what the first of the `accounts` gets of the post.
    #[boxed::boxed]
    pub(super) async fn of(engine: &Engine, post: &Draft, accounts: &[Account]) -> Result<Self, ApiError> {
        let content = accounts.first().and_then(|account| post.content_for(account.id)).unwrap_or(&post.base);
        let caption = content.parts.first().map_or("", |part| part.text.as_str());
        let mut first = content.parts.first().and_then(|part| part.images.first()).cloned();
        if let Some(image) = first.clone() {
            let file = engine.media(image.media).await?;
            if suits_story(&file, accounts) {
                return Ok(Self::File(image));
            }
            if file.kind.is_video() || file.kind.is_attachment() {
                let reel = reel::with_files(engine, &[file.id]).await?.pop();
                first = reel.and_then(|reel| reel.replaced.into_iter().next());
            }
        }
        let mut photo = None;
        if let Some(image) = &first {
            if let Some(card) = Card::shown_by(engine, image, caption).await? {
                return Ok(Self::Card(Box::new(card)));
            }
            photo = Some(engine.media(image.media).await?.made_from.map_or(image.media, |made| made.media));
        }
        match (story::of_words(caption, photo), first) {
            (Some(slide), _) => Ok(Self::Card(Box::new(Card { slide, ..Card::default() }))),
            (None, Some(image)) => Ok(Self::File(image)),
            (None, None) => Err(bad_request(engine.texts().week_plan.story_is_empty())),
        }
    }

    /// Adds it to a Story that has no picture. A card that can't be drawn whole is refused, since it is all that people see.
    #[boxed::boxed]
    pub(super) async fn show(&self, call: &Call, story: &mut Draft) -> Result<(), ApiError> {
        let card = match self {
            Self::File(image) => {
                story.base.parts.iter_mut().for_each(|part| part.images.push(image.clone()));
                return Ok(());
            }
            Self::Card(card) => card,
        };
        let request = RenderCard { slides: vec![card.slide.clone()], style: card.style, ..RenderCard::default() };
        let design = RenderDesign { card: request, look: card.look, designs: vec![card.design.clone()] };
        let drawn = engine_cards::add_designed_card(call, story, design).await?;
        let spoils =
            |warning: &CardWarning| matches!(warning, CardWarning::TextCut { .. } | CardWarning::MissingGlyphs { .. });
        if drawn.warnings.iter().any(spoils) {
            return Err(bad_request(call.engine.texts().week_plan.story_not_drawn()));
        }
        Ok(())
    }
}

impl Card {
    async fn shown_by(engine: &Engine, image: &Image, caption: &str) -> Result<Option<Self>, ApiError> {
        let found = engine_cards::cards_shown_by(engine, &BTreeSet::from([image.media])).await?.pop();
        let Some((index, card)) = found.and_then(|found| Some((found.slide_of(image.media)?, found.card))) else {
            return Ok(None);
        };
        let Some(slide) = card.text.slides.get(index) else { return Ok(None) };
        let stored = engine.document::<CardDesign>(CardDesign::id_of(card.id)).await?.map(|stored| stored.text);
        let design = stored.as_ref().and_then(|stored| stored.designs.get(index)).cloned().unwrap_or_default();
        Ok(Some(Self {
            slide: story::of_card(slide.clone(), caption),
            // these were chosen for another shape
            design: Design { layout: None, framing: None, ..design },
            look: stored.map(|stored| stored.look),
            style: Some(card.text.style),
        }))
    }
}
