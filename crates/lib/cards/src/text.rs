//! Chooses a card's fonts, and sets a paragraph at a size.

use std::collections::BTreeMap;
use std::rc::Rc;

use shaping::{BOLD, FontId, Fonts, Missing, Output, Paragraph, REGULAR, Setting};

use crate::content::Content;
use crate::proportions::Proportions;
use crate::scene::{Block, Kind, Text};
use crate::template::FontRole;
use crate::{Card, Finding, Font, Rgb, Typeface};

pub static SANS: &[u8] = include_bytes!("../fonts/InterDisplay-Bold.ttf");
pub static SERIF: &[u8] = include_bytes!("../fonts/DMSerifDisplay-Regular.ttf");
pub const SERIF_FAMILY: &str = "DM Serif Display";

/// The height of capitals and the room for descenders, in em. Text is placed by these, so that gaps look as large as they are.
pub const CAP_HEIGHT: f32 = 0.74;
pub const DESCENT: f32 = 0.2;

pub struct Typesetter {
    text: (Fonts, Proportions),
    headline: (Fonts, Proportions),
    display: FontId,
    is_serif: bool,
    is_right_to_left: bool,
    /// Fitting sets each text many times, and shapes it once.
    shaped: BTreeMap<(FontRole, String), Rc<Paragraph>>,
}

#[derive(Clone, Copy)]
pub struct Look<'a> {
    pub field: Option<&'a str>,
    pub font: FontRole,
    pub size: f32,
    pub color: Rgb,
    pub is_centered: bool,
}

impl Typesetter {
    pub fn new(
        card: &Card<'_>,
        headline: Option<&Font>,
        content: &Content<'_>,
        findings: &mut Vec<Finding>,
    ) -> Option<Self> {
        let words = content.all_text();
        let mut load = |font: &Font| {
            let mut fonts = Fonts::new(Output::Pixels)?;
            let missing = match font {
                Font::Bundled => None,
                Font::Family(family) => (!fonts.prefer(family)).then(|| family.clone()),
                Font::File(data) => (!fonts.prefer_file(data)).then(String::new),
            };
            let missing = missing.map(|family| Finding::MissingFont { family }).filter(|one| !findings.contains(one));
            findings.extend(missing);
            fonts.detect_language(&words);
            Some(fonts)
        };
        let wants_serif = matches!(headline, Some(Font::Family(family)) if family.eq_ignore_ascii_case(SERIF_FAMILY));
        let mut large = load(headline.filter(|_| !wants_serif).unwrap_or(&card.brand.font))?;
        let mut small = load(&card.brand.font)?;
        if headline.is_none() && Proportions::of(&mut small, REGULAR).is_decorative {
            small = load(&Font::Bundled)?;
        }
        let (sans, serif) = (large.bundle(SANS, 700)?, large.bundle(SERIF, 700)?);
        // a brand's own font comes before the template's taste, but not before the user's
        let usual = if large.has_preferred() || headline.is_some() { Typeface::Sans } else { card.template.typeface };
        let wants_serif = wants_serif || card.variation.typeface.unwrap_or(usual) == Typeface::Serif;
        // single letters from another font would spoil a headline
        let is_serif = wants_serif && large.has_letters(serif, &words);
        let display = match (is_serif, large.has_preferred()) {
            (true, _) => serif,
            (false, true) => BOLD,
            (false, false) => sans,
        };
        let (of_small, of_large) = (Proportions::of(&mut small, REGULAR), Proportions::of(&mut large, display));
        // patches and icons are placed by the usual height
        let text = (small, Proportions { ascent: CAP_HEIGHT, descent: DESCENT, ..of_small });
        let is_right_to_left = content.is_right_to_left();
        Some(Self { text, headline: (large, of_large), display, is_serif, is_right_to_left, shaped: BTreeMap::new() })
    }

    pub fn fonts(&mut self, role: FontRole) -> &mut Fonts {
        if role == FontRole::Display { &mut self.headline.0 } else { &mut self.text.0 }
    }

    pub fn proportions(&self, role: FontRole) -> Proportions {
        if role == FontRole::Display { self.headline.1 } else { self.text.1 }
    }

    /// One for each script.
    pub fn missing(&self) -> Vec<Missing> {
        missing_in_both(&self.headline.0, &self.text.0)
    }

    pub fn is_right_to_left(&self) -> bool {
        self.is_right_to_left
    }

    pub fn paragraph(&mut self, text: &str, role: FontRole) -> Rc<Paragraph> {
        let (font, tracking) = match role {
            FontRole::Display => (self.display, if self.is_serif { -0.004 } else { -0.006 }),
            FontRole::Bold => (BOLD, -0.012),
            FontRole::Regular => (REGULAR, -0.012),
            FontRole::Label => (BOLD, if text.contains(char::is_lowercase) { 0.0 } else { 0.07 }),
        };
        let fonts = if role == FontRole::Display { &mut self.headline.0 } else { &mut self.text.0 };
        let shape = || {
            let is_right_to_left = match self.is_right_to_left {
                true => text.split(' ').any(shaping::is_right_to_left),
                false => shaping::is_right_to_left(text),
            };
            Rc::new(Paragraph::new(fonts, text, Setting { font, tracking, is_right_to_left }))
        };
        Rc::clone(self.shaped.entry((role, text.to_owned())).or_insert_with(shape))
    }

    /// In even lines. A text that needs more than `lines_max` ends in an ellipsis.
    pub fn set(&mut self, text: &str, look: Look<'_>, width: f32, lines_max: usize) -> Block {
        let (paragraph, size) = (self.paragraph(text, look.font), look.size);
        let room = width / size;
        let mut lines = paragraph.lines(room);
        let is_cut = lines.len() > lines_max;
        if is_cut {
            lines.truncate(lines_max);
        } else if lines.len() > 1 {
            // running text keeps most of its width, and only loses a lone last word
            let is_running = look.font != FontRole::Display && !look.is_centered && lines.len() > 2;
            lines = paragraph.balanced_lines(room, room * if is_running { 0.8 } else { 0.4 });
        }
        let widest = lines.iter().map(|line| paragraph.width(line.clone()) * size).fold(0.0, f32::max);
        let Proportions { ascent, descent, .. } = self.proportions(look.font);
        let leading: f32 = match look.font {
            FontRole::Display if paragraph.has_other_script() => 1.34,
            _ if paragraph.has_other_script() => 1.55,
            FontRole::Display if has_tall_characters(text) => 1.22,
            FontRole::Display => (1.24 - size / 600.0).clamp(1.04, 1.18),
            FontRole::Bold | FontRole::Label => 1.26,
            FontRole::Regular => 1.36,
        };
        let leading = leading.max((ascent + descent + 0.1).min(1.22)) * size;
        // a script's long descenders need room only where the last line has one
        let descends =
            lines.last().is_some_and(|line| paragraph.text(line.clone()).contains(['f', 'g', 'j', 'p', 'q', 'y']));
        let descent = if descends { descent.max(DESCENT) } else { DESCENT };
        let extra = if paragraph.has_other_script() { 0.1 } else { 0.0 };
        let ascent = (ascent + extra) * size;
        let height = ascent + lines.len().saturating_sub(1) as f32 * leading + (descent + extra) * size;
        let text = Text {
            field: look.field.map(str::to_owned),
            font: look.font,
            paragraph,
            lines,
            is_cut,
            size,
            ascent,
            leading,
            color: look.color,
            is_centered: look.is_centered,
            is_struck: false,
            is_on_patch: false,
        };
        Block::of(if is_cut { width } else { widest }, height, Kind::Text(text))
    }
}

/// What the headline's fonts lack and what the text's fonts lack, once for each script.
pub fn missing_in_both(headline: &Fonts, text: &Fonts) -> Vec<Missing> {
    let mut all = headline.missing_by_script();
    for mut missing in text.missing_by_script() {
        match all.iter_mut().find(|known| known.font == missing.font) {
            Some(known) => {
                missing.characters.retain(|c| !known.characters.contains(c));
                known.characters.push_str(&missing.characters);
            }
            None => all.push(missing),
        }
    }
    all
}

/// Emoji, Vietnamese letters and capitals with accents would touch the line above in a tight headline.
fn has_tall_characters(text: &str) -> bool {
    text.contains(|c: char| {
        matches!(c, '\u{1EA0}'..='\u{1EFF}' | '\u{2600}'..='\u{27BF}' | '\u{1F000}'..) || matches!(c, 'À'..='Ý')
    })
}
