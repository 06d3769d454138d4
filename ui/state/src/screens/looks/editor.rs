//! The card dialog's state: a card's words and photos, and how they are drawn.

use std::rc::Rc;

use contract::image_cards::{CardTemplates, PreviewCard, RenderCard};
use contract::looks::{PreviewDesign, RenderDesign};
use domain::document::card_design::CardDesign;
use domain::image_cards::{Align, Style};
use domain::looks::{Design, Framing, Layout, Look, follows_look};
use yew::prelude::Reducible;

use crate::screens::cards::design::{Change, Design as Card};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Drawing {
    /// By its templates' own styles, without a look.
    Templates,
    PersonasLook,
    /// The look that it was stored with.
    Stored(Look),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Editor {
    pub card: Card,
    drawing: Drawing,
    /// One for each slide.
    designs: Vec<Design>,
}

/// The last three are about the current slide.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Edit {
    Card(Change),
    UseLook,
    Design(Design),
    /// A framing fits only the layout that it was made in, so it fixes that too.
    Frame(Layout, Framing),
    ResetFraming,
}

/// Without the choices that a look makes itself.
fn for_look(style: Style) -> Style {
    Style { scheme: None, align: None, typeface: None, ..style }
}

impl Editor {
    pub fn new(card: Card) -> Self {
        let designs = vec![Design::default(); card.slides.len()];
        Self { card, drawing: Drawing::PersonasLook, designs }
    }

    /// `stored` is the reply of `get_card_design`.
    pub fn open(card: Card, stored: Option<&CardDesign>) -> Self {
        let Some(stored) = stored else { return Self { drawing: Drawing::Templates, ..Self::new(card) } };
        let mut designs = stored.designs.clone();
        designs.resize(card.slides.len(), Design::default());
        Self { card, drawing: Drawing::Stored(stored.look), designs }
    }

    pub fn has_look(&self) -> bool {
        self.drawing != Drawing::Templates
    }

    /// The current slide's.
    pub fn design(&self) -> Design {
        self.designs.get(self.card.current).cloned().unwrap_or_default()
    }

    /// In a look, every template can show a photo.
    pub fn templates(&self, all: &CardTemplates) -> CardTemplates {
        let mut all = all.clone();
        for template in &mut all.built_in {
            template.photo |= self.has_look();
        }
        all
    }

    /// Whether closing the dialog would lose something.
    pub fn differs_from(&self, start: &Self) -> bool {
        self.card.differs_from(&start.card) || self.drawing != start.drawing || self.designs != start.designs
    }

    /// The request for a preview of the current slide.
    pub fn preview(&self, card: PreviewCard, templates: &CardTemplates) -> PreviewDesign {
        let style = if self.has_look() { card.style } else { self.own_style(templates) };
        PreviewDesign { card: PreviewCard { style, ..card }, look: self.look(), design: self.design() }
    }

    /// The card's style with the template's alignment spelled out, because a style that sets nothing is drawn in the look.
    pub fn own_style(&self, templates: &CardTemplates) -> Style {
        let id = self.card.slide().template;
        let template = templates.built_in.iter().find(|template| template.id == id);
        let align = self.card.style.align.or(template.and_then(|template| template.style.align));
        Style { align: align.or(Some(Align::Start)), ..self.card.style }
    }

    /// `None` without a look, when `card` is the whole request.
    pub fn render(&self, card: &RenderCard) -> Option<RenderDesign> {
        self.has_look().then(|| RenderDesign { card: card.clone(), look: self.look(), designs: self.designs.clone() })
    }

    const fn look(&self) -> Option<Look> {
        match self.drawing {
            Drawing::Stored(look) => Some(look),
            Drawing::Templates | Drawing::PersonasLook => None,
        }
    }

    #[must_use]
    pub fn with(mut self, edit: Edit) -> Self {
        let Some(design) = self.designs.get_mut(self.card.current) else { return self };
        match edit {
            Edit::Card(change) => return self.with_change(change),
            Edit::UseLook => {
                self.drawing = Drawing::PersonasLook;
                self.card.style = for_look(self.card.style);
            }
            Edit::Design(next) => *design = next,
            Edit::Frame(layout, framing) => {
                design.layout = Some(layout);
                design.framing = Some(framing);
            }
            Edit::ResetFraming => design.framing = None,
        }
        self
    }

    /// Keeps each design with its slide.
    fn with_change(mut self, change: Change) -> Self {
        let current = self.card.current;
        let unframed = Design { layout: None, framing: None, ..self.design() };
        let blank = Design { variation: unframed.variation, ..Design::default() };
        let is_new_photo = matches!(change, Change::Photo(photo) if photo != self.card.slide().photo);
        self.card = self.card.with(change.clone());
        let count = self.card.slides.len();
        match change {
            Change::Saved(template) if !follows_look(template.style) => self.drawing = Drawing::Templates,
            Change::Photo(_) if is_new_photo => return self.with(Edit::Design(unframed)),
            Change::AddSlide if count > self.designs.len() => self.designs.insert(self.card.current, blank),
            Change::RemoveSlide if count < self.designs.len() => drop(self.designs.remove(current)),
            Change::MoveSlide(_) => self.designs.swap(current, self.card.current),
            Change::Slides(slides) if !slides.is_empty() => {
                // the first slide keeps its photo
                self.designs.truncate(1);
                self.designs.resize(count, blank);
            }
            _ => {}
        }
        self
    }
}

impl Reducible for Editor {
    type Action = Edit;

    fn reduce(self: Rc<Self>, edit: Edit) -> Rc<Self> {
        Rc::new(Rc::unwrap_or_clone(self).with(edit))
    }
}

#[cfg(test)]
mod tests {
    use contract::image_cards::TemplateView;
    use domain::document::card_template::CardTemplate;
    use domain::id::MediaId;
    use domain::image_cards::{Scheme, Slide};

    use super::*;

    const CLOSE_UP: Framing = Framing { zoom: 200, x: 300, y: 400 };

    fn photo(number: u128) -> MediaId {
        MediaId::of(&number.to_be_bytes())
    }

    fn card() -> Card {
        Card::new(None, "Rye", Some(photo(1)))
    }

    fn framed() -> Editor {
        Editor::new(card()).with(Edit::Frame(Layout::Split, CLOSE_UP))
    }

    fn framings(editor: &Editor) -> Vec<Option<Framing>> {
        editor.render(&RenderCard::default()).unwrap().designs.iter().map(|design| design.framing).collect()
    }

    #[test]
    fn a_stored_card_opens_as_it_was_drawn() {
        let stored = CardDesign { look: Look::Poster, ..CardDesign::default() };
        let request = Editor::open(card(), Some(&stored)).render(&RenderCard::default()).unwrap();
        assert_eq!(request.look, Some(Look::Poster));
        assert_eq!(request.designs.len(), 1);

        let old = Editor::open(card(), None);
        assert_eq!(old.render(&RenderCard::default()), None);
        let is_previewed_in_look = |editor: &Editor| {
            follows_look(editor.preview(PreviewCard::default(), &CardTemplates::default()).card.style)
        };
        assert!(!is_previewed_in_look(&old));
        let switched = old.clone().with(Edit::UseLook);
        assert!(is_previewed_in_look(&switched) && switched.differs_from(&old));
    }

    #[test]
    fn only_a_saved_template_with_its_own_style_leaves_the_look() {
        let saved = |style| Edit::Card(Change::Saved(CardTemplate { style, ..CardTemplate::default() }));
        let plain = Style { hide_logo: true, ..Style::default() };
        assert!(Editor::new(card()).with(saved(plain)).has_look());
        let dark = Editor::new(card()).with(saved(Style { scheme: Some(Scheme::Dark), ..plain }));
        assert!(!dark.has_look());
        assert_eq!(dark.with(Edit::UseLook).card.style, plain);
    }

    #[test]
    fn every_template_takes_a_photo_only_in_a_look() {
        let list = TemplateView { id: "list".into(), fields: Vec::new(), photo: false, style: Style::default() };
        let all = CardTemplates { built_in: vec![list], saved: Vec::new() };
        assert!(Editor::new(card()).templates(&all).built_in[0].photo);
        assert!(!Editor::open(card(), None).templates(&all).built_in[0].photo);
    }

    #[test]
    fn a_framing_fixes_the_layout_until_the_photo_changes() {
        let same = framed().with(Edit::Card(Change::Photo(Some(photo(1)))));
        assert_eq!(same.design().layout, Some(Layout::Split));
        assert_eq!(same.with(Edit::Card(Change::Photo(Some(photo(2))))).design(), Design::default());
        assert_eq!(framings(&framed().with(Edit::ResetFraming)), [None]);
    }

    #[test]
    fn a_design_stays_with_its_slide() {
        let change = |editor: Editor, change| editor.with(Edit::Card(change));
        let moved = change(change(framed(), Change::AddSlide), Change::MoveSlide(0));
        assert_eq!(framings(&moved), [None, Some(CLOSE_UP)]);
        let one = change(change(moved, Change::RemoveSlide), Change::RemoveSlide);
        assert_eq!(framings(&one), [Some(CLOSE_UP)]);
        let three = change(one, Change::Slides(vec![Slide::default(); 3]));
        assert_eq!(framings(&three), [Some(CLOSE_UP), None, None]);
    }
}
