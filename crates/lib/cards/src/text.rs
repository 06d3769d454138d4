//! Chooses a card's fonts, and sets a paragraph at a size.

use std::collections::BTreeMap;
use std::rc::Rc;

use shaping::{BOLD, FontId, Fonts, Output, Paragraph, REGULAR, Setting};

use crate::content::Content;
use crate::scene::{Block, Kind, Text};
use crate::template::FontRole;
use crate::{Card, Finding, Font, Rgb, Typeface};

pub const SANS: &[u8] = include_bytes!("../fonts/InterDisplay-Bold.ttf");
const SERIF: &[u8] = include_bytes!("../fonts/DMSerifDisplay-Regular.ttf");

/// The height of capitals and the room for descenders, in em. Text is placed by these, so that gaps look as large as they are.
pub const CAP_HEIGHT: f32 = 0.74;
pub const DESCENT: f32 = 0.2;

pub struct Typesetter {
    pub fonts: Fonts,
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
    pub fn new(card: &Card<'_>, content: &Content<'_>, findings: &mut Vec<Finding>) -> Option<Self> {
        let mut fonts = Fonts::new(Output::Pixels)?;
        let missing = match &card.brand.font {
            Font::Bundled => None,
            Font::Family(family) => (!fonts.prefer(family)).then(|| family.clone()),
            Font::File(data) => (!fonts.prefer_file(data)).then(String::new),
        };
        findings.extend(missing.map(|family| Finding::MissingFont { family }));
        let text = content.all_text();
        fonts.detect_language(&text);
        let (sans, serif) = (fonts.bundle(SANS, 700)?, fonts.bundle(SERIF, 700)?);
        // a brand's own font comes before the template's taste, but not before the user's
        let usual = if fonts.has_preferred() { Typeface::Sans } else { card.template.typeface };
        // single letters from another font would spoil a headline
        let is_serif = card.variation.typeface.unwrap_or(usual) == Typeface::Serif && fonts.has_letters(serif, &text);
        let display = match (is_serif, fonts.has_preferred()) {
            (true, _) => serif,
            (false, true) => BOLD,
            (false, false) => sans,
        };
        Some(Self { fonts, display, is_serif, is_right_to_left: content.is_right_to_left(), shaped: BTreeMap::new() })
    }

    pub fn is_right_to_left(&self) -> bool {
        self.is_right_to_left
    }

    pub fn paragraph(&mut self, text: &str, role: FontRole) -> Rc<Paragraph> {
        let (font, tracking) = match role {
            FontRole::Display => (self.display, if self.is_serif { -0.004 } else { -0.006 }),
            FontRole::Bold => (BOLD, -0.012),
            FontRole::Regular => (REGULAR, -0.012),
            FontRole::Label => (BOLD, 0.07),
        };
        let shape = || {
            let is_right_to_left = match self.is_right_to_left {
                true => text.split(' ').any(shaping::is_right_to_left),
                false => shaping::is_right_to_left(text),
            };
            let text = if role == FontRole::Label { capitals(text) } else { text.to_owned() };
            Rc::new(Paragraph::new(&mut self.fonts, &text, Setting { font, tracking, is_right_to_left }))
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
        let leading = match look.font {
            FontRole::Display if paragraph.has_other_script() => 1.34,
            _ if paragraph.has_other_script() => 1.55,
            FontRole::Display if has_tall_characters(text) => 1.22,
            FontRole::Display => (1.24 - size / 600.0).clamp(if self.display == BOLD { 1.1 } else { 1.04 }, 1.18),
            FontRole::Bold | FontRole::Label => 1.26,
            FontRole::Regular => 1.36,
        } * size;
        let extra = if paragraph.has_other_script() { 0.1 } else { 0.0 };
        let ascent = (CAP_HEIGHT + extra) * size;
        let height = ascent + lines.len().saturating_sub(1) as f32 * leading + (DESCENT + extra) * size;
        let text = Text {
            field: look.field.map(str::to_owned),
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

/// Capitals depend on the language for Greek and Turkish, and change what ß, µ or an address means. Those stay as typed.
fn capitals(text: &str) -> String {
    let depends =
        |c| matches!(c, '\u{DF}' | 'µ' | 'ı' | 'İ' | 'ş' | 'Ş' | 'ğ' | '\u{370}'..='\u{3FF}' | '/' | '#' | '@');
    if text.contains(depends) { text.to_owned() } else { text.to_uppercase() }
}

/// Emoji, Vietnamese letters and capitals with accents would touch the line above in a tight headline.
fn has_tall_characters(text: &str) -> bool {
    text.contains(|c: char| {
        matches!(c, '\u{1EA0}'..='\u{1EFF}' | '\u{2600}'..='\u{27BF}' | '\u{1F000}'..) || matches!(c, 'À'..='Ý')
    })
}
