//! The state of the card dialog. A slide keeps the texts of every template that was tried, so switching loses nothing.

use std::rc::Rc;

use contract::image_cards::{RenderCard, TemplateView};
use domain::document::card_template::CardTemplate;
use domain::document::image_card::ImageCard;
use domain::id::{MediaId, PersonaId};
use domain::image_cards::{CardSize, Slide, Style};
use domain::text::{link, style};
use yew::prelude::Reducible;

/// A longer opening is cut to its first sentence.
const HEADLINE_MAX: usize = 100;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Design {
    pub persona: Option<PersonaId>,
    /// Never empty.
    pub slides: Vec<Slide>,
    pub current: usize,
    pub style: Style,
    /// `None` gives each account its own.
    pub size: Option<CardSize>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    Persona(Option<PersonaId>),
    Template(String),
    Saved(CardTemplate),
    Field(String, String),
    Photo(Option<MediaId>),
    /// One of the photos after the first, with its place among them all.
    MorePhoto(usize, Option<MediaId>),
    Style(Style),
    Size(Option<CardSize>),
    Select(usize),
    AddSlide,
    RemoveSlide,
    /// Moves the current slide to this index.
    MoveSlide(usize),
    Slides(Vec<Slide>),
}

/// The opening of a post, without links and closing hashtags.
fn headline(text: &str) -> String {
    let text = link::with_scheme(text).iter().fold(text.to_owned(), |text, link| text.replacen(link.text, "", 1));
    let mut words: Vec<&str> = text.trim_start().lines().next().unwrap_or_default().split_whitespace().collect();
    while words.last().is_some_and(|word| word.starts_with('#')) {
        words.pop();
    }
    if words.join(" ").chars().count() > HEADLINE_MAX
        && let Some(last) = words.iter().position(|word| word.ends_with(['.', '!', '?']))
    {
        words.truncate(last + 1);
    }
    words.join(" ").trim_end_matches(':').chars().take(Slide::TEXT_MAX).collect()
}

/// Only what its template shows.
pub fn drawn(slide: &Slide, templates: &[TemplateView]) -> Slide {
    let mut slide = slide.clone().with_photos(slide.photos());
    if let Some(template) = templates.iter().find(|template| template.id == slide.template) {
        slide.fields.retain(|id, text| !text.trim().is_empty() && template.fields.iter().any(|field| field.id == *id));
    }
    slide
}

/// As [`drawn`], with examples in the required fields that are empty.
pub fn previewed(slide: &Slide, templates: &[TemplateView], example: impl Fn(&str) -> &'static str) -> Slide {
    let mut slide = drawn(slide, templates);
    let fields = templates.iter().find(|template| template.id == slide.template).map(|template| &template.fields);
    for field in fields.into_iter().flatten().filter(|field| field.required) {
        if slide.lacks(&field.id) {
            slide.fields.insert(field.id.clone(), example(&field.id).to_owned());
        }
    }
    slide
}

impl Design {
    /// A new card whose headline is the opening of `text`.
    pub fn new(persona: Option<PersonaId>, text: &str, photo: Option<MediaId>) -> Self {
        let template = if photo.is_some() { "headline" } else { "statement" }.to_owned();
        let slide = Slide {
            template,
            fields: [("headline".to_owned(), headline(&style::plain(text)))].into(),
            photo,
            ..Slide::default()
        };
        Self { persona, slides: vec![slide], current: 0, style: Style::default(), size: None }
    }

    pub fn of(card: &ImageCard, current: usize) -> Self {
        // its stored design has the rest of the style
        let style = card.style.hidden();
        Self { persona: card.persona, slides: card.slides.clone(), current, style, size: card.size }
    }

    pub fn slide(&self) -> Slide {
        self.slides.get(self.current).cloned().unwrap_or_default()
    }

    /// Whether closing the dialog would lose something.
    pub fn differs_from(&self, start: &Self) -> bool {
        (&self.slides, self.style, self.size) != (&start.slides, start.style, start.size)
    }

    /// The first required field that is empty, and its slide.
    pub fn missing(&self, templates: &[TemplateView]) -> Option<(usize, String)> {
        self.slides.iter().enumerate().find_map(|(index, slide)| {
            let (slide, template) = (drawn(slide, templates), templates.iter().find(|one| one.id == slide.template)?);
            let field = template.fields.iter().find(|field| field.required && slide.lacks(&field.id))?;
            Some((index, field.id.clone()))
        })
    }

    pub fn request(&self, templates: &[TemplateView], sizes: Vec<CardSize>) -> RenderCard {
        let slides = self.slides.iter().map(|slide| drawn(slide, templates)).collect();
        let sizes = if self.size.is_some() { Vec::new() } else { sizes };
        RenderCard {
            slides,
            persona: self.persona,
            style: Some(self.style),
            size: self.size,
            sizes,
            ..RenderCard::default()
        }
    }

    #[must_use]
    pub fn with(mut self, change: Change) -> Self {
        let (current, count) = (self.current, self.slides.len());
        let Some(slide) = self.slides.get_mut(current) else { return self };
        match change {
            Change::Persona(persona) => self.persona = persona,
            Change::Template(template) => {
                slide.template = template;
                // a saved template's look ends with it
                self.style = self.style.hidden();
            }
            Change::Saved(saved) => {
                slide.fields.retain(|_, text| !text.trim().is_empty());
                slide.fields = saved.fields.into_iter().chain(std::mem::take(&mut slide.fields)).collect();
                (slide.template, self.style) = (saved.template, saved.style);
            }
            Change::Field(id, text) => drop(slide.fields.insert(id, text)),
            Change::Photo(photo) => *slide = slide.clone().with_photo(0, photo),
            Change::MorePhoto(place, photo) => *slide = slide.clone().with_photo(place, photo),
            Change::Style(style) => self.style = style,
            Change::Size(size) => self.size = size,
            Change::Select(index) if index < count => self.current = index,
            Change::AddSlide if count < ImageCard::SLIDES_MAX => {
                self.current += 1;
                self.slides.insert(self.current, Slide { template: "carousel_middle".to_owned(), ..Slide::default() });
            }
            Change::RemoveSlide if count > 1 => {
                self.slides.remove(current);
                self.current = current.min(count - 2);
            }
            Change::MoveSlide(to) if to < count => {
                self.slides.swap(current, to);
                self.current = to;
            }
            Change::Slides(mut slides) => {
                if let Some(first) = slides.first_mut() {
                    first.photo = self.slides.first().and_then(|earlier| earlier.photo);
                    (self.slides, self.current) = (slides, 0);
                }
            }
            Change::Select(_) | Change::AddSlide | Change::RemoveSlide | Change::MoveSlide(_) => {}
        }
        self
    }
}

impl Reducible for Design {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        Rc::new(Rc::unwrap_or_clone(self).with(change))
    }
}

#[cfg(test)]
mod tests {
    use contract::image_cards::{FieldKind, FieldView};

    use super::*;

    fn template(id: &str, required: &[&str]) -> TemplateView {
        let field = |id: &&str| FieldView { id: (*id).into(), kind: FieldKind::Line, required: true, characters: 60 };
        TemplateView { id: id.into(), fields: required.iter().map(field).collect() }
    }

    #[test]
    fn the_headline_is_the_opening_without_links_and_closing_hashtags() {
        assert_eq!(headline("\nOur #rye is back: https://example.org/rye #bread\nFrom six."), "Our #rye is back");
        assert_eq!(headline(&format!("Rye is back. {}", "It is good. ".repeat(10))), "Rye is back.");
    }

    #[test]
    fn switching_templates_keeps_texts_but_draws_only_those_of_the_last() {
        let templates = [template("statement", &["headline"]), template("offer", &["headline", "price"])];
        let offer = Design::new(None, "Rye", None).with(Change::Template("offer".into()));
        assert_eq!(offer.missing(&templates), Some((0, "price".into())));
        let plain = offer.with(Change::Field("price".into(), "€5".into())).with(Change::Template("statement".into()));
        assert_eq!(plain.request(&templates, Vec::new()).slides[0].fields.len(), 1);
        assert_eq!(plain.with(Change::Template("offer".into())).missing(&templates), None);
    }

    #[test]
    fn switching_templates_keeps_photos_but_draws_only_as_many_as_the_last_shows() {
        let [one, two, three] = [1, 2, 3].map(|byte| Some(MediaId::of(&[byte])));
        let collage = Design::new(None, "Rye", one).with(Change::Template(Slide::COLLAGE.into()));
        let collage = collage.with(Change::MorePhoto(1, two)).with(Change::MorePhoto(2, three));
        let photos = |design: &Design| Vec::from_iter(drawn(&design.slide(), &[]).photos().map(Some));
        let plain = collage.with(Change::Template("statement".into()));
        assert_eq!(photos(&plain), [one]);
        assert_eq!(
            photos(&plain.with(Change::Template(Slide::COLLAGE.into())).with(Change::Photo(None))),
            [two, three]
        );
    }

    #[test]
    fn the_last_slide_cannot_be_removed() {
        let two = Design::new(None, "Rye", None).with(Change::AddSlide).with(Change::MoveSlide(0));
        assert_eq!((two.current, two.slides[1].title()), (0, "Rye"));
        let one = two.with(Change::RemoveSlide).with(Change::RemoveSlide);
        assert_eq!((one.slides.len(), one.slide().title()), (1, "Rye"));
    }
}
