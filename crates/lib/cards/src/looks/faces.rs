//! A look's fonts, or the brand's in their place.

use std::collections::BTreeMap;
use std::rc::Rc;

use shaping::{BOLD, FontId, Fonts, Output, Paragraph, REGULAR, Run, Setting};
use unicode_segmentation::UnicodeSegmentation as _;

use super::api::Card;
use super::capitals::{capitals, has_dotted_i};
use super::stress::is_small;
use crate::proportions::Proportions;
use crate::text::{SANS, SERIF, SERIF_FAMILY};
use crate::{Finding, Font};

/// Makes an emoji of the digit before it.
const KEYCAP: char = '\u{20E3}';
/// The reach of a glyph that has no outline, such as an emoji.
const PICTURE_INK: Ink = Ink { above: 0.98, below: 0.28 };

/// A font that is part of the program.
#[derive(Clone, Copy)]
pub struct Face {
    pub data: &'static [u8],
    pub weight: u16,
    /// Between letters, in em.
    pub tracking: f32,
    pub is_capitals: bool,
}

impl Face {
    pub const fn new(data: &'static [u8], weight: u16, tracking: f32) -> Self {
        Self { data, weight, tracking, is_capitals: false }
    }

    pub const fn in_capitals(self) -> Self {
        Self { is_capitals: true, ..self }
    }
}

/// For the scripts that a look's serif lacks.
static SPARE_SERIF: &[u8] = include_bytes!("../../fonts/Vollkorn-Medium.ttf");
static SPARE_ITALIC: &[u8] = include_bytes!("../../fonts/Vollkorn-MediumItalic.ttf");

pub struct Faces {
    pub headline: Face,
    pub stress: Face,
    pub body: Face,
    pub strong: Face,
    pub label: Face,
    pub has_serif_headlines: bool,
    pub has_serif_text: bool,
    /// Makes its text look as large as that of the other looks.
    pub text_scale: f32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    Headline,
    Stress,
    Body,
    Strong,
    Label,
}

/// How far glyphs reach from their baseline, in em.
#[derive(Debug, Clone, Copy, Default)]
pub struct Ink {
    pub above: f32,
    pub below: f32,
}

impl Ink {
    pub fn with(self, other: Self) -> Self {
        Self { above: self.above.max(other.above), below: self.below.max(other.below) }
    }
}

#[derive(Clone, Copy)]
struct Chosen {
    font: FontId,
    tracking: f32,
    is_capitals: bool,
}

impl Chosen {
    fn plain(font: FontId) -> Self {
        Self { font, tracking: 0.0, is_capitals: false }
    }
}

pub struct Typesetter {
    headline_fonts: Fonts,
    text_fonts: Fonts,
    chosen: BTreeMap<Role, Chosen>,
    pub text_scale: f32,
    pub is_right_to_left: bool,
    has_dotted_i: bool,
    /// Fitting sets each text many times, and shapes it once.
    shaped: BTreeMap<(Role, String), Rc<Paragraph>>,
}

/// With the brand's font, if it has one that is here. The second value says so.
fn load(font: &Font, words: &str, findings: &mut Vec<Finding>) -> Option<(Fonts, bool)> {
    let mut fonts = Fonts::new(Output::Pixels)?;
    fonts.detect_language(words);
    let (is_found, family) = match font {
        Font::Family(family) if !family.is_empty() => (fonts.prefer(family), family.clone()),
        Font::File(data) => (fonts.prefer_file(data), String::new()),
        Font::Family(_) | Font::Bundled => return Some((fonts, false)),
    };
    let missing = Finding::MissingFont { family };
    if !is_found && !findings.contains(&missing) {
        findings.push(missing);
    }
    Some((fonts, is_found))
}

/// The face, or else the first of `spares` that has these letters. Single letters from another font would spoil a word.
fn choose(fonts: &mut Fonts, face: Face, spares: &[&'static [u8]], words: &str, capitals: &str) -> Option<Chosen> {
    let letters = if face.is_capitals { capitals } else { words };
    // emoji, and the scripts that no bundled font has, come from the system
    let letters = letters.graphemes(true).filter(|letter| !letter.contains(KEYCAP));
    let letters: String = letters.filter(|letter| fonts.has_letters(REGULAR, letter)).collect();
    for data in std::iter::once(&face.data).chain(spares) {
        let font = fonts.bundle(data, face.weight)?;
        if fonts.has_letters(font, &letters) {
            return Some(Chosen { font, tracking: face.tracking, is_capitals: face.is_capitals });
        }
    }
    let font = if face.weight >= 600 { BOLD } else { REGULAR };
    Some(Chosen { font, tracking: face.tracking, is_capitals: face.is_capitals })
}

impl Typesetter {
    /// `None` if a bundled font is damaged.
    pub fn new(card: &Card<'_>, faces: &Faces, words: &str, findings: &mut Vec<Finding>) -> Option<Self> {
        let is_right_to_left = crate::content::is_mostly_right_to_left(words);
        let words = &format!("{words} {}", card.brand.name);
        let has_dotted_i = has_dotted_i(&card.brand.language, words);
        let capitals = &capitals(words, has_dotted_i);
        let mut chosen = BTreeMap::new();

        let wanted = card.headline_font.unwrap_or(&card.brand.font);
        let is_bundled_serif = matches!(wanted, Font::Family(family) if family.eq_ignore_ascii_case(SERIF_FAMILY));
        let (mut headline_fonts, is_own) =
            load(if is_bundled_serif { &Font::Bundled } else { wanted }, words, findings)?;
        if is_bundled_serif || (faces.has_serif_headlines && !is_own) {
            shaping::looks::prefer_serif_fallbacks(&mut headline_fonts);
        }
        for (role, face, spare) in
            [(Role::Headline, faces.headline, SPARE_SERIF), (Role::Stress, faces.stress, SPARE_ITALIC)]
        {
            let font = match (is_own, is_bundled_serif) {
                (true, _) => Chosen::plain(BOLD),
                (_, true) => choose(&mut headline_fonts, Face::new(SERIF, 700, 0.0), &[SPARE_SERIF], words, capitals)?,
                _ => choose(
                    &mut headline_fonts,
                    face,
                    &[if faces.has_serif_headlines { spare } else { SANS }],
                    words,
                    capitals,
                )?,
            };
            chosen.insert(role, font);
        }

        let (mut text_fonts, mut is_own) = load(&card.brand.font, words, findings)?;
        if is_own && Proportions::of(&mut text_fonts, REGULAR).is_decorative {
            (text_fonts, is_own) = load(&Font::Bundled, words, findings)?;
        }
        if faces.has_serif_text && !is_own {
            shaping::looks::prefer_serif_fallbacks(&mut text_fonts);
        }
        let spares: &[&[u8]] = if faces.has_serif_text { &[SPARE_SERIF] } else { &[] };
        for (role, face) in [(Role::Body, faces.body), (Role::Strong, faces.strong), (Role::Label, faces.label)] {
            let own = Chosen {
                is_capitals: face.is_capitals,
                ..Chosen::plain(if role == Role::Body { REGULAR } else { BOLD })
            };
            chosen.insert(role, if is_own { own } else { choose(&mut text_fonts, face, spares, words, capitals)? });
        }
        let text_scale = if is_own { Proportions::of(&mut text_fonts, REGULAR).scale } else { faces.text_scale };
        Some(Self {
            headline_fonts,
            text_fonts,
            chosen,
            text_scale,
            is_right_to_left,
            has_dotted_i,
            shaped: BTreeMap::new(),
        })
    }

    pub fn fonts(&mut self, role: Role) -> &mut Fonts {
        if matches!(role, Role::Headline | Role::Stress) { &mut self.headline_fonts } else { &mut self.text_fonts }
    }

    pub fn paragraph(&mut self, text: &str, role: Role) -> Rc<Paragraph> {
        let key = (role, text.to_owned());
        if let Some(paragraph) = self.shaped.get(&key) {
            return Rc::clone(paragraph);
        }
        let Chosen { font, tracking, is_capitals } = self.chosen.get(&role).copied().unwrap_or(Chosen::plain(REGULAR));
        let is_right_to_left = match self.is_right_to_left {
            true => text.split(' ').any(shaping::is_right_to_left),
            false => shaping::is_right_to_left(text),
        };
        let text = with_pairs_joined(&with_apostrophes(text));
        let text = if is_capitals { capitals(&text, self.has_dotted_i) } else { text };
        let paragraph = Rc::new(Paragraph::new(self.fonts(role), &text, Setting { font, tracking, is_right_to_left }));
        self.shaped.insert(key, Rc::clone(&paragraph));
        paragraph
    }

    /// In em.
    pub fn width(&mut self, text: &str, role: Role) -> f32 {
        let paragraph = self.paragraph(text, role);
        paragraph.width(whole(&paragraph))
    }

    pub fn ink(&mut self, runs: &[Run], role: Role) -> Ink {
        let fonts = self.fonts(role);
        let of_run = |run: &Run| {
            fonts.with_face(run.font, |face| {
                let em = face.units_per_em;
                let of_glyph = |glyph: &shaping::Glyph| {
                    // an invisible joiner belongs to the space before it
                    let cluster = run.text.get(glyph.text_range.clone());
                    let is_space = cluster.is_some_and(|text| text.starts_with(char::is_whitespace));
                    match face.bounds(glyph.id.into()) {
                        Some(bounds) => Ink {
                            above: bounds.y_max / em + glyph.y_offset,
                            below: -bounds.y_min / em - glyph.y_offset,
                        },
                        None if is_space || glyph.x_advance <= 0.0 => Ink::default(),
                        None => PICTURE_INK,
                    }
                };
                run.glyphs.iter().map(of_glyph).fold(Ink::default(), Ink::with)
            })
        };
        runs.iter().filter_map(of_run).fold(Ink::default(), Ink::with)
    }

    pub fn missing(&self) -> Vec<shaping::Missing> {
        crate::text::missing_in_both(&self.headline_fonts, &self.text_fonts)
    }
}

pub fn whole(paragraph: &Paragraph) -> std::ops::Range<usize> {
    0..paragraph.word_ends().last().copied().unwrap_or(0)
}

/// No line ends within two short words around an ampersand, such as "B & B".
fn with_pairs_joined(text: &str) -> String {
    let mut parts = text.split(" & ");
    let mut joined = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_pair = joined.rsplit(' ').next().is_some_and(is_small) && part.split(' ').next().is_some_and(is_small);
        joined.push_str(if is_pair { "\u{a0}&\u{a0}" } else { " & " });
        joined.push_str(part);
    }
    joined
}

/// A typewriter's apostrophe after a letter becomes a printer's.
fn with_apostrophes(text: &str) -> String {
    let before = std::iter::once(' ').chain(text.chars());
    let has_quotation = text.starts_with('\'') || text.contains(" '");
    let after = text.chars().skip(1).chain([' ']);
    let printed = |((letter, before), after): ((char, char), char)| match letter {
        '\'' if before.is_alphabetic() && (after.is_alphabetic() || !has_quotation) => '’',
        _ => letter,
    };
    text.chars().zip(before).zip(after).map(printed).collect()
}
