//! The sample's cards, its carousel and a saved template. The offer still has the class's old price, which Today points out.

use contract::ApiError;
use contract::program::Language;
use domain::document::Write;
use domain::document::card_template::CardTemplate;
use domain::document::image_card::ImageCard;
use domain::id::DocumentId;
use domain::image_cards::{CardSize, Fields, Scheme, Slide, Spot, Style};
use domain::job::plus;
use domain::media::Media;
use domain::post::Draft;
use domain::{Mutation, Reject};
use engine_core::files::Folder;
use jiff::Timestamp;

use super::personas::Persona;
use super::photos::Library;
use super::posts::Post;
use super::{Both, Builder, DAY_S, fixed, pick};

type Texts = &'static [(&'static str, Both)];

#[derive(Debug)]
struct Design {
    persona: Persona,
    /// The English title of the post that shows it.
    post: Option<&'static str>,
    size: CardSize,
    slides: &'static [(&'static str, Texts)],
}

#[rustfmt::skip]
const DESIGNS: [Design; 4] = [
    Design { persona: Persona::Shop, post: None, size: CardSize::Portrait, slides: &[
        ("figure", &[("label", ["Brew tip", "Kaffeetipp"]), ("figure", ["98%", "98 %"]), ("headline", ["of your coffee is water", "deines Kaffees sind Wasser"])]),
    ] },
    Design { persona: Persona::Shop, post: None, size: CardSize::Square, slides: &[
        ("offer", &[("headline", ["Latte art class", "Latte-Art-Kurs"]), ("price", ["£45", "49 €"]), ("action", ["Book at the bar", "An der Theke buchen"])]),
    ] },
    Design { persona: Persona::Founder, post: Some("Six years in"), size: CardSize::Square, slides: &[
        ("carousel_first", &[("headline", ["What I’d tell myself on opening day", "Was ich mir am Eröffnungstag raten würde"])]),
        ("carousel_middle", &[("headline", ["Hire a bookkeeper", "Erst die Buchhaltung"]), ("text", ["Do it before you buy a second grinder. You’ll sleep better.", "Die zweite Mühle kann warten. Du wirst besser schlafen."])]),
        ("carousel_last", &[("headline", ["What would you add?", "Was würdest du ergänzen?"]), ("action", ["Tell me below", "Schreib es mir"])]),
    ] },
    Design { persona: Persona::Shop, post: Some("Huila"), size: CardSize::Square, slides: &[
        ("offer", &[("headline", ["Huila, 250 g", "Huila, 250 g"]), ("price", ["£10.50", "11,90 €"]), ("action", ["In the café and online", "Im Café und online"])]),
    ] },
];

fn fields(language: Language, texts: Texts) -> Fields {
    texts.iter().map(|(id, text)| ((*id).to_owned(), pick(language, *text).to_owned())).collect()
}

/// The cards in the order of [`DESIGNS`], and their files.
#[derive(Debug, Default)]
pub(super) struct Cards {
    cards: Vec<ImageCard>,
    pub files: Vec<Media>,
}

/// Draws and stores them. Blocks.
pub(super) fn draw(folder: &Folder, language: Language, library: &Library, then: Timestamp) -> Result<Cards, ApiError> {
    let mut all = Cards::default();
    for Design { persona, size, slides, .. } in DESIGNS {
        let slide = |(template, texts): &(&str, Texts)| Slide {
            template: (*template).to_owned(),
            fields: fields(language, texts),
            ..Slide::default()
        };
        let slides: Vec<Slide> = slides.iter().map(slide).collect();
        let alts = slides.iter().map(|slide| engine_cards::alt_text(slide, "")).collect::<Result<_, _>>()?;
        let mut card = ImageCard { persona: Some(persona.id()), slides, alts, ..ImageCard::default() };
        let (files, _) =
            engine_cards::draw_sizes(folder, &mut card, persona.branding(language, library), &[size], then)?;
        all.files.extend(files);
        all.cards.push(card);
    }
    Ok(all)
}

impl Builder {
    pub(super) fn add_cards(&mut self) -> Result<(), Reject> {
        let template = CardTemplate {
            persona: Some(Persona::Shop.id()),
            name: self.text(["Brew tip", "Kaffeetipp"]),
            template: "statement".to_owned(),
            style: Style { scheme: Some(Scheme::Dark), ..Style::default() },
            fields: fields(self.language, &[("label", ["Brew tip", "Kaffeetipp"])]),
        };
        let id = |number| DocumentId::new(fixed(b'U', number));
        let cards = self.cards.cards.iter().zip(241_u8..).map(|(card, number)| Write::add(id(number), card));
        for write in cards.chain([Write::add(id(240), &template)]).collect::<Vec<_>>() {
            self.history.step(plus(self.now, -10 * DAY_S), Mutation::WriteDocument(write))?;
        }
        Ok(())
    }

    pub(super) fn with_card(&self, post: &Post, mut draft: Draft) -> Draft {
        let [title, _] = post.title;
        if let Some((_, card)) = DESIGNS.iter().zip(&self.cards.cards).find(|(design, _)| design.post == Some(title)) {
            // its only size is the one that the post's accounts need
            card.place(&mut draft, &[], &Spot::default());
        }
        draft
    }
}
