//! Sets a headline. It tries every way to break it, and keeps the largest that reads well.

use std::ops::Range;
use std::rc::Rc;

use shaping::{Area, Paragraph};

use super::block::{Block, Pen, Text};
use super::faces::{Ink, Role, Typesetter, whole};
use super::palette::Tone;
use super::shapes::{rectangle, rounded};
use super::stress::{ends_clause, is_small, stressed};
use super::style::{Headlines, Stress};
use crate::Rgb;

/// Below this size a headline is cut instead.
const SIZE_MIN: f32 = 34.0;
/// From this size on, text may have less contrast.
const LARGE: f32 = 50.0;
/// No card has room for more characters.
const CHARACTERS_MAX: usize = 600;
/// With more words, only even lines are tried.
const EXHAUSTIVE_WORDS: usize = 10;
/// The least space between two lines' glyphs, in em.
const GAP: f32 = 0.07;
/// How far a highlighter or a strip of tape reaches past its words, in em.
const OVERHANG: f32 = 0.17;
/// A stacked line is at most this much larger than the smallest.
const STACK_RATIO_MAX: f32 = 2.1;
/// A word is broken only where it fits at no size.
const BROKEN_WORD_MERIT: f32 = 0.001;

pub struct Headline {
    field: &'static str,
    style: Headlines,
    plain: Rc<Paragraph>,
    italic: Rc<Paragraph>,
    stress: Range<usize>,
    space: f32,
    /// Its words run in both directions, so a line can't be put together from parts.
    is_bidirectional: bool,
    is_shortened: bool,
    /// The end of each word, and how far its glyphs reach.
    words: Vec<(usize, Ink)>,
    ways: Vec<Way>,
}

/// One way to break it.
struct Way {
    lines: Vec<Line>,
    /// 1, or less for each awkward break.
    merit: f32,
}

/// Lengths are in em.
#[derive(Clone)]
struct Line {
    bytes: Range<usize>,
    width: f32,
    reach: Ink,
    is_stressed: bool,
}

/// A way to break it, at its sizes.
pub struct Fit {
    lines: Vec<(Line, f32)>,
    pub is_cut: bool,
}

impl Fit {
    pub fn height(&self) -> f32 {
        self.lines.iter().map(|(line, size)| (line.reach.above + line.reach.below) * size).sum()
    }

    /// That of its smallest line.
    pub fn size(&self) -> f32 {
        self.lines.iter().map(|(_, size)| *size).fold(f32::MAX, f32::min)
    }
}

/// The colours of a headline whose lines lie on strips of tape.
#[derive(Debug, Clone, Copy)]
pub struct Tape {
    pub plain: Rgb,
    pub stressed: Rgb,
    pub ink: Rgb,
}

impl Headline {
    pub fn new(
        setter: &mut Typesetter,
        field: &'static str,
        paragraphs: &[String],
        stress: &str,
        style: Headlines,
    ) -> Self {
        let all = paragraphs.join(" ");
        let text: String = all.chars().take(CHARACTERS_MAX).collect();
        let plain = setter.paragraph(&text, Role::Headline);
        let italic = setter.paragraph(&text, Role::Stress);
        let mut words = Vec::new();
        for &end in plain.word_ends() {
            let word = plain.text(words.last().map_or(0, |(end, _)| *end)..end);
            let mut ink = Ink::default();
            for (paragraph, role) in [(&plain, Role::Headline), (&italic, Role::Stress)] {
                let runs = paragraph.shape(setter.fonts(role), word);
                ink = ink.with(setter.ink(&runs, role));
            }
            words.push((end, ink));
        }
        let mut headline = Self {
            field,
            style,
            stress: stressed(&plain, &text, stress),
            space: setter.width("n n", Role::Headline) - setter.width("nn", Role::Headline),
            is_bidirectional: text.split(' ').any(shaping::is_right_to_left),
            is_shortened: text.len() < all.len(),
            plain,
            italic,
            words,
            ways: Vec::new(),
        };
        // the user's own line breaks
        let ends = (1..paragraphs.len()).filter_map(|count| paragraphs.get(..count)).take(EXHAUSTIVE_WORDS);
        let wanted: Vec<usize> =
            ends.map(|start| whole(&setter.paragraph(&start.join(" "), Role::Headline)).end + 1).collect();
        headline.ways = headline.breaks().into_iter().map(|ends| headline.way(&ends, &wanted)).collect();
        headline
    }

    /// Sets it on more lines only if they are much larger.
    pub fn prefer_lines(&mut self, most: usize) {
        self.ways.iter_mut().filter(|way| way.lines.len() > most).for_each(|way| way.merit *= 0.45);
    }

    pub fn field(&self) -> &'static str {
        self.field
    }

    pub fn style(&self) -> Headlines {
        self.style
    }

    pub fn breaks_word(&self, fit: &Fit) -> bool {
        fit.lines.iter().any(|(line, _)| !self.plain.word_ends().contains(&line.bytes.end))
    }

    /// Each is the ends of its lines.
    fn breaks(&self) -> Vec<Vec<usize>> {
        let ends = self.plain.word_ends();
        let mut breaks: Vec<Vec<usize>> = Vec::new();
        if (1..=EXHAUSTIVE_WORDS).contains(&ends.len()) {
            for chosen in 0..1_usize << (ends.len() - 1) {
                let is_end = |index: usize| index + 1 == ends.len() || chosen >> index & 1 == 1;
                breaks.push(ends.iter().enumerate().filter(|(index, _)| is_end(*index)).map(|(_, end)| *end).collect());
            }
        }
        for step in 0..32 {
            let width = 3.0 * 1.09_f32.powi(step);
            breaks.push(self.plain.balanced_lines(width, 0.0).into_iter().map(|line| line.end).collect());
        }
        breaks.sort();
        breaks.dedup();
        breaks
    }

    fn way(&self, ends: &[usize], wanted: &[usize]) -> Way {
        let starts = std::iter::once(0).chain(ends.iter().copied());
        let lines: Vec<Line> = starts.zip(ends).map(|(start, end)| self.line(start..*end)).collect();
        let last = whole(&self.plain).end;
        let mut merit = 1.0;
        let mut start = 0;
        for &(end, _) in self.words.iter().filter(|(end, _)| *end < last) {
            let word = self.plain.text(start..end);
            let is_alone = start == 0 || ends.contains(&start);
            merit *= match ends.contains(&end) {
                false if wanted.contains(&end) => 0.3,
                false if word.ends_with(',') => 0.9,
                false if ends_clause(word) => 0.58,
                false => 1.0,
                true if wanted.contains(&end) => 1.0,
                true if word.ends_with(['-', '\u{AD}', '/']) => 0.7,
                true if self.stress.start < end && end < self.stress.end => 0.8,
                true if is_small(word) && is_alone => 0.72,
                true if is_small(word) => 0.92,
                true => 1.0,
            };
            start = end;
        }
        let broken_words = ends.iter().filter(|end| !self.plain.word_ends().contains(end)).count();
        Way { lines, merit: merit * if broken_words > 0 { BROKEN_WORD_MERIT } else { 1.0 } }
    }

    /// The line's parts in reading order, each with whether it is stressed.
    fn parts(&self, line: &Range<usize>) -> Vec<(Range<usize>, bool)> {
        let from = self.stress.start.clamp(line.start, line.end);
        let to = self.stress.end.clamp(line.start, line.end);
        if from == to || self.is_bidirectional {
            return vec![(line.clone(), (from..to) == *line)];
        }
        let parts = [(line.start..from, false), (from..to, true), (to..line.end, false)];
        parts.into_iter().filter(|(part, _)| !part.is_empty()).collect()
    }

    fn overhang(&self, is_stressed: bool) -> f32 {
        if is_stressed && self.style.stress == Stress::Highlighter { OVERHANG } else { 0.0 }
    }

    /// The space after a part, if it has one.
    fn space_after(&self, part: &Range<usize>) -> f32 {
        if self.plain.text(part.clone()).len() < part.len() { self.space } else { 0.0 }
    }

    fn line(&self, bytes: Range<usize>) -> Line {
        let parts = self.parts(&bytes);
        let mut width = -self.space_after(&bytes);
        let mut stressed_width = 0.0;
        for (part, is_stressed) in &parts {
            let own = if *is_stressed { &self.italic } else { &self.plain }.width(part.clone());
            width += own + 2.0 * self.overhang(*is_stressed) + self.space_after(part);
            stressed_width += if *is_stressed { own } else { 0.0 };
        }
        let first = self.words.partition_point(|(end, _)| *end <= bytes.start);
        let count = self.words.partition_point(|(end, _)| *end < bytes.end) + 1 - first;
        let ink = self.words.iter().skip(first).take(count).fold(Ink::default(), |ink, (_, word)| ink.with(*word));
        let gap = GAP / 2.0 + self.overhang(stressed_width > 0.0) / 3.0;
        let reach = Ink { above: ink.above + gap, below: ink.below + gap };
        let reach = reach.with(Ink { above: self.style.ascent, below: self.style.descent });
        Line { bytes, width: width.max(0.01), reach, is_stressed: stressed_width >= 0.7 * width }
    }

    /// The size of each line, in a box of this width and height.
    fn sizes(&self, lines: &[Line], width: f32, height: f32, size_max: f32) -> Vec<f32> {
        let widest = lines.iter().map(|line| line.width).fold(0.0, f32::max);
        let base = (width / widest).min(size_max);
        let ratio = |line: &Line| match self.style.stress {
            Stress::Stacked if lines.len() <= 5 => STACK_RATIO_MAX,
            // a name in two sizes would look like a mistake
            Stress::Italic(ratio) if line.bytes == self.stress => ratio,
            _ => 1.0,
        };
        let size = |line: &Line, base: f32| (base * ratio(line)).min(width / line.width).min(size_max * 1.5);
        let tall =
            |base: f32| lines.iter().map(|line| (line.reach.above + line.reach.below) * size(line, base)).sum::<f32>();
        let shrink = (height / tall(base)).min(1.0);
        // in a low box, an enlarged line would cost the others too much
        let flat = height / lines.iter().map(|line| line.reach.above + line.reach.below).sum::<f32>();
        if base * shrink < 0.85 * flat.min(base) && base * shrink < self.style.size_by_photo {
            return vec![flat.min(base); lines.len()];
        }
        lines.iter().map(|line| size(line, base) * shrink).collect()
    }

    /// The best setting in a box, with no line much larger than `size_max`.
    pub fn fit(&self, width: f32, height: f32, size_max: f32) -> Fit {
        let scored = self.ways.iter().filter_map(|way| {
            let sizes = self.sizes(&way.lines, width, height, size_max);
            let smallest = sizes.iter().copied().fold(f32::MAX, f32::min);
            let widths = || way.lines.iter().zip(&sizes).map(|(line, size)| line.width * size);
            let evenness = widths().fold(f32::MAX, f32::min) / widths().fold(0.0, f32::max);
            let mean = widths().zip(&sizes).map(|(width, size)| width * size).sum::<f32>() / widths().sum::<f32>();
            let shows_stress = way.lines.iter().any(|line| line.is_stressed);
            let score = way.merit
                * (mean * smallest).powf(0.7)
                * evenness.powf(0.22)
                * 0.97_f32.powi(way.lines.len() as i32)
                * if shows_stress { 1.1 } else { 1.0 };
            (smallest >= SIZE_MIN).then_some((score, way, sizes))
        });
        match scored.max_by(|one, other| one.0.total_cmp(&other.0)) {
            Some((_, way, sizes)) => {
                Fit { lines: way.lines.iter().cloned().zip(sizes).collect(), is_cut: self.is_shortened }
            }
            None => self.cut(width, height),
        }
    }

    /// As many lines as there is room for at the smallest size, and at least one.
    fn cut(&self, width: f32, height: f32) -> Fit {
        let mut fit = Fit { lines: Vec::new(), is_cut: self.is_shortened };
        // the stressed words may be wider
        for bytes in self.plain.lines(0.85 * width / SIZE_MIN) {
            fit.lines.push((self.line(bytes), SIZE_MIN));
            if fit.lines.len() > 1 && fit.height() > height {
                fit.lines.pop();
                fit.is_cut = true;
                break;
            }
        }
        fit
    }

    pub fn block(&self, setter: &mut Typesetter, fit: &Fit, room: (f32, f32), tone: Tone, tape: Option<Tape>) -> Block {
        let (width, align) = room;
        let mut behind = Block::default();
        let mut words = Block::default();
        for (number, (line, size)) in (1..).zip(&fit.lines) {
            let top = words.height;
            let baseline = top + line.reach.above * size;
            let height = (line.reach.above + line.reach.below) * size;
            let has_ellipsis = fit.is_cut && number == fit.lines.len();
            let line_width = (line.width + if has_ellipsis { 1.0 } else { 0.0 }) * size;
            let mut x = (width - line_width) * align;
            if let Some(tape) = tape {
                let strip = Area::new(x - OVERHANG * size, top, line_width + 2.0 * OVERHANG * size, height + 1.0);
                let has_stress = self.parts(&line.bytes).iter().any(|(_, is_stressed)| *is_stressed);
                behind.fill(rectangle(strip), if has_stress { tape.stressed } else { tape.plain });
            }
            for (part, is_stressed) in self.parts(&line.bytes) {
                let overhang = self.overhang(is_stressed) * size;
                let color = match tape {
                    Some(tape) => tape.ink,
                    None if overhang > 0.0 => tone.on_patch,
                    None if is_stressed && *size >= LARGE => tone.stress,
                    None => tone.ink,
                };
                let role = if is_stressed { Role::Stress } else { Role::Headline };
                let paragraph = if is_stressed { &self.italic } else { &self.plain };
                let ellipsis = if has_ellipsis && part.end == line.bytes.end { "…" } else { "" };
                let printed = format!("{}{ellipsis}", paragraph.text(part.clone()));
                let text = Text::new(setter, paragraph, &printed, Pen::new(role, *size, color).of(self.field));
                let advance = text.width() + 2.0 * overhang;
                if overhang > 0.0 {
                    let patch = Area::new(x, top + size * GAP / 2.0, advance, height - size * GAP);
                    behind.fill(rounded(patch, size * 0.22), tone.patch);
                }
                words.text(x + overhang, baseline, text);
                x += advance + self.space_after(&part) * size;
            }
            words.height = top + height;
        }
        behind.put(0.0, 0.0, words);
        behind
    }
}
