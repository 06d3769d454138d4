//! Shapes text and breaks it into lines, in any script and direction.

use std::ops::Range;

use krilla::text::{GlyphId, KrillaGlyph};
use rustybuzz::{Direction, UnicodeBuffer};
use unicode_bidi::ParagraphBidiInfo;
use unicode_segmentation::UnicodeSegmentation;

use crate::Rgb;
use crate::fonts::{FontId, Fonts};

/// A line of text needs no more characters than this, whatever its width.
const LINE_CHARACTERS_MAX: usize = 400;

#[derive(Debug, Clone, Copy)]
pub struct Style {
    pub font: FontId,
    pub size: f32,
    pub color: Rgb,
}

impl Style {
    pub fn line_height(self) -> f32 {
        self.size * 1.4
    }
}

/// Glyphs of one font and one direction, from left to right. Advances are in em.
#[derive(Debug, Clone)]
pub struct Run {
    pub font: FontId,
    pub text: String,
    pub glyphs: Vec<KrillaGlyph>,
    /// Where its text begins in the line's text.
    start: usize,
}

impl Run {
    pub fn advance(&self) -> f32 {
        self.glyphs.iter().map(|glyph| glyph.x_advance).sum()
    }
}

#[derive(Debug, Clone)]
pub struct Line {
    /// From left to right.
    pub runs: Vec<Run>,
    pub width: f32,
    pub style: Style,
}

/// One line, however wide it gets.
pub fn line(fonts: &mut Fonts, text: &str, style: Style) -> Line {
    let mut runs = Vec::new();
    if !text.is_empty() {
        let bidi = ParagraphBidiInfo::new(text, None);
        let (levels, ranges) = bidi.visual_runs(0..text.len());
        for range in ranges {
            let is_rtl = levels.get(range.start).is_some_and(|level| level.is_rtl());
            let mut pieces = by_font(fonts, text, range, style.font);
            if is_rtl {
                pieces.reverse();
            }
            runs.extend(pieces.into_iter().filter_map(|(font, range)| shape(fonts, font, text, range, is_rtl)));
        }
    }
    let width = runs.iter().map(Run::advance).sum::<f32>() * style.size;
    Line { runs, width, style }
}

/// At most `most` lines of this width. A text that needs more ends in an ellipsis. Line breaks in the text count as spaces.
pub fn wrap(fonts: &mut Fonts, text: &str, style: Style, width: f32, most: usize) -> Vec<Line> {
    let words = text.split(|c: char| c.is_control() || matches!(c, ' ' | '\u{2028}' | '\u{2029}'));
    let text = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
    let text: String = text.chars().take(most.saturating_mul(LINE_CHARACTERS_MAX)).collect();
    let whole = line(fonts, &text, style);
    if whole.width <= width {
        return vec![whole];
    }
    let left_of = positions(&whole, text.len());
    let x = |at: usize| left_of.get(at).copied().unwrap_or(f32::MAX);
    let words: Vec<usize> = unicode_linebreak::linebreaks(&text).map(|(at, _)| at).collect();
    let graphemes: Vec<usize> = text.grapheme_indices(true).map(|(at, grapheme)| at + grapheme.len()).collect();
    let (mut lines, mut start) = (Vec::new(), 0);
    while start < text.len() && lines.len() < most {
        let piece = |end: usize| text.get(start..end).unwrap_or_default().trim_end();
        let is_cut = lines.len() + 1 == most && x(text.len()) - x(start) > width;
        let room = if is_cut { width - style.size } else { width };
        let last_fitting = |ends: &[usize]| {
            let after = ends.iter().copied().skip_while(|end| *end <= start);
            after.take_while(|end| x(start + piece(*end).len()) - x(start) <= room).last()
        };
        let next = || graphemes.iter().copied().find(|end| *end > start).unwrap_or(text.len());
        let end = last_fitting(&words).or_else(|| last_fitting(&graphemes)).unwrap_or_else(next);
        let ellipsis = if is_cut { "…" } else { "" };
        lines.push(line(fonts, &format!("{}{ellipsis}", piece(end)), style));
        start = end;
    }
    lines
}

/// For each byte offset, the width of the text before it.
fn positions(line: &Line, length: usize) -> Vec<f32> {
    let mut positions = vec![0.0; length + 1];
    for run in &line.runs {
        for glyph in &run.glyphs {
            if let Some(position) = positions.get_mut(run.start + glyph.text_range.start + 1) {
                *position += glyph.x_advance * line.style.size;
            }
        }
    }
    let mut sum = 0.0;
    for position in &mut positions {
        sum += *position;
        *position = sum;
    }
    positions
}

fn by_font(fonts: &mut Fonts, text: &str, range: Range<usize>, wanted: FontId) -> Vec<(FontId, Range<usize>)> {
    let mut pieces: Vec<(FontId, Range<usize>)> = Vec::new();
    for (at, grapheme) in text.get(range.clone()).unwrap_or_default().grapheme_indices(true) {
        let (font, start) = (fonts.pick(grapheme, wanted), range.start + at);
        match pieces.last_mut() {
            Some((last, piece)) if *last == font => piece.end = start + grapheme.len(),
            _ => pieces.push((font, start..start + grapheme.len())),
        }
    }
    pieces
}

fn shape(fonts: &Fonts, font: FontId, text: &str, range: Range<usize>, is_rtl: bool) -> Option<Run> {
    let (start, text) = (range.start, text.get(range)?);
    let mut buffer = UnicodeBuffer::new();
    buffer.push_str(text);
    buffer.set_direction(if is_rtl { Direction::RightToLeft } else { Direction::LeftToRight });
    let (shaped, em) = fonts.with_face(font, |face| (rustybuzz::shape(face, &[], buffer), face.units_per_em()))?;
    let mut clusters: Vec<usize> = shaped.glyph_infos().iter().map(|info| info.cluster as usize).collect();
    clusters.sort_unstable();
    let glyphs = shaped.glyph_infos().iter().zip(shaped.glyph_positions()).map(|(info, position)| {
        // a glyph stands for the text up to the next cluster, which is what a reader copies
        let from = info.cluster as usize;
        let to = clusters.get(clusters.partition_point(|cluster| *cluster <= from)).copied().unwrap_or(text.len());
        let [advance, x, y] = [position.x_advance, position.x_offset, position.y_offset].map(|n| n as f32 / em as f32);
        KrillaGlyph::new(GlyphId::new(info.glyph_id), advance, x, y, 0.0, from..to, None)
    });
    Some(Run { font, text: text.to_owned(), glyphs: glyphs.collect(), start })
}
