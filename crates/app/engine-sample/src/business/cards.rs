//! The sample's cards, its carousel and a saved template. The offer still has the class's old price, which Today points out.

use contract::ApiError;
use contract::program::Language;
use domain::document::Write;
use domain::document::card_template::CardTemplate;
use domain::document::image_card::ImageCard;
use domain::id::DocumentId;
use domain::image_cards::{CardSize, Fields, Slide, Spot, Style};
use domain::job::plus;
use domain::looks;
use domain::media::Media;
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_cards::Recipe;
use engine_core::files::Folder;
use jiff::Timestamp;

use super::personas::Persona;
use super::photos::{Library, Photo};
use super::posts::Post;
use super::{Both, Builder, DAY_S, fixed, pick};

type Texts = &'static [(&'static str, Both)];

#[derive(Debug)]
struct Design {
    persona: Persona,
    /// The English title of the post that shows it.
    post: Option<&'static str>,
    size: CardSize,
    /// On its first slide.
    photo: Option<Photo>,
    slides: &'static [(&'static str, Texts)],
}

#[rustfmt::skip]
const DESIGNS: [Design; 10] = [
    Design { persona: Persona::Shop, post: None, size: CardSize::Portrait, photo: None, slides: &[
        ("figure", &[("label", ["Brew tip", "Kaffeetipp"]), ("figure", ["98%", "98 %"]), ("headline", ["of your coffee is water", "deines Kaffees sind Wasser"])]),
    ] },
    Design { persona: Persona::Shop, post: None, size: CardSize::Square, photo: Some(Photo::Latte), slides: &[
        ("offer", &[("headline", ["Latte art class", "Latte-Art-Kurs"]), ("price", ["£45", "49 €"]), ("action", ["Book at the bar", "An der Theke buchen"])]),
    ] },
    Design { persona: Persona::Founder, post: Some("Six years in"), size: CardSize::Square, photo: Some(Photo::Shop), slides: &[
        ("carousel_first", &[("headline", ["What I’d tell myself on opening day", "Was ich mir am Eröffnungstag raten würde"])]),
        ("carousel_middle", &[("headline", ["Hire a bookkeeper", "Erst die Buchhaltung"]), ("text", ["Do it before you buy a second grinder. You’ll sleep better.", "Die zweite Mühle kann warten. Du wirst besser schlafen."])]),
        ("carousel_last", &[("headline", ["What would you add?", "Was würdest du ergänzen?"]), ("action", ["Tell me below", "Schreib es mir"])]),
    ] },
    Design { persona: Persona::Shop, post: Some("Huila"), size: CardSize::Square, photo: Some(Photo::Bags), slides: &[
        ("offer", &[("headline", ["Huila, 250 g", "Huila, 250 g"]), ("price", ["£10.50", "11,90 €"]), ("action", ["In the café and online", "Im Café und online"])]),
    ] },
    Design { persona: Persona::Shop, post: Some("Pour-over at the bar"), size: CardSize::Portrait, photo: Some(Photo::PourOver), slides: &[
        ("headline", &[("headline", ["Watch us brew by hand", "Schau uns beim Aufgießen zu"])]),
    ] },
    Design { persona: Persona::Shop, post: Some("Coffee ice cubes"), size: CardSize::Portrait, photo: Some(Photo::Iced), slides: &[
        ("headline", &[("headline", ["Freeze your cold brew", "Frier deinen Cold Brew ein"])]),
    ] },
    Design { persona: Persona::Shop, post: Some("Sunday hours"), size: CardSize::Portrait, photo: Some(Photo::Shop), slides: &[
        ("headline", &[("headline", ["We’re open on Sunday", "Wir sind auch sonntags da"])]),
    ] },
    Design { persona: Persona::Wholesale, post: Some("Your own blend"), size: CardSize::Square, photo: Some(Photo::Roaster), slides: &[
        ("headline", &[("headline", ["Your name on our roast", "Ihr Name auf unserer Röstung"])]),
    ] },
    Design { persona: Persona::Founder, post: Some("Buying from one farm"), size: CardSize::Square, photo: Some(Photo::Cherries), slides: &[
        ("headline", &[("headline", ["Why we bought a bad harvest", "Warum wir eine schwache Ernte kauften"])]),
    ] },
    Design { persona: Persona::Shop, post: Some("Subscriptions as a Story"), size: CardSize::Story, photo: Some(Photo::Bags), slides: &[
        ("headline", &[("headline", ["Never run out again", "Nie wieder leere Dose"]), ("text", ["Subscribe, and skip or cancel at any time.", "Unser Abo: jederzeit pausieren oder kündigen."])]),
    ] },
];

fn fields(language: Language, texts: Texts) -> Fields {
    texts.iter().map(|(id, text)| ((*id).to_owned(), pick(language, *text).to_owned())).collect()
}

/// The cards in the order of [`DESIGNS`], and their files.
#[derive(Debug, Default)]
pub(super) struct Cards {
    cards: Vec<Recipe>,
    pub files: Vec<Media>,
}

/// Draws and stores them. Blocks.
pub(super) fn draw(folder: &Folder, language: Language, library: &Library, then: Timestamp) -> Result<Cards, ApiError> {
    let mut all = Cards::default();
    for (Design { persona, post, size, photo, slides }, variation) in DESIGNS.into_iter().zip(0..) {
        let mut card = ImageCard { persona: Some(persona.id()), ..ImageCard::default() };
        // Instagram and X share this size
        card.size = Some(size).filter(|size| *size == CardSize::Portrait && post.is_some());
        let mut photo = photo.and_then(|photo| library.get(&photo));
        for (template, texts) in slides {
            let photo = photo.take();
            let slide = Slide {
                template: (*template).to_owned(),
                fields: fields(language, texts),
                photo: photo.map(|photo| photo.id),
                ..Slide::default()
            };
            card.alts.push(engine_cards::alt_text(&slide, photo.map(|photo| photo.alt.as_str()).as_slice())?);
            card.slides.push(slide);
        }
        let designs = vec![looks::Design { variation, ..looks::Design::default() }; slides.len()];
        let branding = persona.branding(language, library);
        let mut recipe = Recipe::new(card, persona.look(), designs);
        recipe.note_brand(&branding);
        all.files.extend(engine_cards::draw_sizes(folder, &mut recipe, branding, &[size], then)?.files);
        all.cards.push(recipe);
    }
    Ok(all)
}

impl Builder {
    pub(super) fn add_cards(&mut self) -> Result<(), Reject> {
        let template = CardTemplate {
            persona: Some(Persona::Shop.id()),
            name: self.text(["Brew tip", "Kaffeetipp"]),
            template: "statement".to_owned(),
            style: Style::default(),
            fields: fields(self.language, &[("label", ["Brew tip", "Kaffeetipp"])]),
        };
        let id = |number| DocumentId::new(fixed(b'U', number));
        let cards = self.cards.cards.iter().zip(241_u8..).flat_map(|(recipe, number)| recipe.writes(id(number)));
        for write in cards.chain([Write::add(id(240), &template)]).collect::<Vec<_>>() {
            self.history.step(plus(self.now, -10 * DAY_S), Mutation::WriteDocument(write))?;
        }
        Ok(())
    }

    pub(super) fn has_card(post: &Post) -> bool {
        let [title, _] = post.title;
        DESIGNS.iter().any(|design| design.post == Some(title))
    }

    pub(super) fn with_card(&self, post: &Post, mut draft: Draft) -> Draft {
        let [title, _] = post.title;
        if let Some((_, Recipe { card, .. })) =
            DESIGNS.iter().zip(&self.cards.cards).find(|(design, _)| design.post == Some(title))
        {
            // its only size is the one that the post's accounts need
            let spot = Spot { replaces: draft.images(), ..Spot::default() };
            card.place(&mut draft, &[], &spot);
        }
        draft
    }
}
