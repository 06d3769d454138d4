//! A card's fields, sorted by the part that each plays.

use super::api::Card;
use super::faces::Typesetter;
use super::headline::Headline;
use super::icon::Icon;
use super::stress::is_sentence;
use super::style::Headlines;
use crate::content::Content;

/// A slide without a headline shows a text of up to this many characters as one.
const LONE_TEXT_MAX: usize = 140;
/// A longer price or figure doesn't fit an emblem.
const EMBLEM_MAX: usize = 12;

/// The field that is set as the headline, and its paragraphs.
fn leading<'a>(content: &'a Content<'_>) -> Option<(&'static str, &'a [String])> {
    let field = |id: &'static str| Some((id, content.get(id)?.paragraphs.as_slice()));
    field("headline").or(field("text").filter(|(_, text)| text.concat().chars().count() <= LONE_TEXT_MAX))
}

/// Whether its headline is a long sentence.
pub fn is_long(content: &Content<'_>) -> bool {
    leading(content).is_some_and(|(_, paragraphs)| is_sentence(&paragraphs.join(" ")))
}

pub struct Words<'a> {
    content: Content<'a>,
    pub headline: Option<Headline>,
    /// An inner slide's place among the points.
    pub step: Option<u32>,
    icons: Vec<Icon>,
    pub is_quotation: bool,
    pub is_question: bool,
}

impl<'a> Words<'a> {
    pub fn new(card: &Card<'_>, mut content: Content<'a>, setter: &mut Typesetter, style: Headlines) -> Self {
        let slide = card.slide.filter(|_| card.template.id == "carousel_middle");
        // the first slide is the cover, whatever its template
        let counted = slide.filter(|slide| slide.number > 1 && !slide.has_own_numbers).map(|slide| slide.number - 1);
        let step = slide.and_then(|slide| content.take_number(slide.count)).or(counted);
        let leading = leading(&content);
        let headline =
            leading.map(|(id, paragraphs)| Headline::new(setter, id, paragraphs, &card.design.stress, style));
        let last = leading.and_then(|(_, paragraphs)| paragraphs.last());
        let is_question = last.is_some_and(|last| last.ends_with(['?', '？', '؟']));
        let is_quotation = card.template.id == "quote";
        // a quotation has its mark
        let takes_icon = card.photo.is_none() && !is_quotation;
        let icons = if takes_icon { Icon::named(&card.design.icon) } else { Vec::new() };
        Self { content, headline, step, icons, is_quotation, is_question }
    }

    /// Empty for the field that is set as the headline.
    pub fn field(&self, id: &str) -> &[String] {
        let is_headline = self.headline.as_ref().is_some_and(|headline| headline.field() == id);
        self.content.get(id).filter(|_| !is_headline).map_or(&[], |value| &value.paragraphs)
    }

    /// The fields that were too long to be measured at all.
    pub fn shortened(&self) -> impl Iterator<Item = &str> {
        self.content.0.iter().filter(|value| value.is_cut).map(|value| value.field.id)
    }

    pub fn emblem(&self) -> Option<Emblem<'_>> {
        let short = |id| self.field(id).first().map(String::as_str).filter(|text| text.chars().count() <= EMBLEM_MAX);
        let drawing = (!self.icons.is_empty()).then_some(Emblem::Drawing(&self.icons));
        let price = short("price").map(Emblem::Price);
        // a price alone doesn't show what it is for
        short("figure").map(Emblem::Figure).or(drawing).or(price).or(self.step.map(Emblem::Step))
    }
}

/// What can be the picture of a card without a photo.
#[derive(Clone, Copy)]
pub enum Emblem<'a> {
    Price(&'a str),
    Figure(&'a str),
    Step(u32),
    Drawing(&'a [Icon]),
}
