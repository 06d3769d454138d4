//! Shapes and lines of text that are measured first, and drawn together once their place is known.

use shaping::{Area, Paragraph, Run};

use super::faces::{Ink, Role, Typesetter, whole};
use super::shapes::{Shape, centre};
use crate::Rgb;

/// Running text shrinks as far as this to keep a word, an address or a number on one line.
const WHOLE_SIZE_MIN: f32 = 22.0;
/// How far a single line's glyphs may reach from the baseline, in em. Piled-up accents reach further.
const REACH_MAX: f32 = 1.4;

/// Its origin is its top left corner.
#[derive(Default)]
pub struct Block {
    pub height: f32,
    /// From back to front, each with its offset.
    pub marks: Vec<((f32, f32), Mark)>,
}

pub enum Mark {
    Fill(Shape, Rgb),
    Stroke(Shape, Rgb, f32),
    Text(Text),
}

/// Shaped text in one font and colour. Its origin is the start of its baseline.
pub struct Text {
    pub printed: String,
    pub runs: Vec<Run>,
    pub ink: Ink,
    pub pen: Pen,
}

#[derive(Debug, Clone, Copy)]
pub struct Pen {
    /// `None` for the brand's name, numbers and markers.
    pub field: Option<&'static str>,
    pub role: Role,
    pub size: f32,
    pub color: Rgb,
}

impl Pen {
    pub fn new(role: Role, size: f32, color: Rgb) -> Self {
        Self { field: None, role, size, color }
    }

    pub fn of(self, field: &'static str) -> Self {
        Self { field: Some(field), ..self }
    }
}

impl Text {
    /// `line` is a part of the paragraph.
    pub fn new(setter: &mut Typesetter, paragraph: &Paragraph, line: &str, pen: Pen) -> Self {
        let runs = paragraph.shape(setter.fonts(pen.role), line);
        Self { printed: Paragraph::printed(line), ink: setter.ink(&runs, pen.role), runs, pen }
    }

    /// On one line, and smaller if it would be wider than `width` or reach into other lines.
    pub fn fitted(setter: &mut Typesetter, text: &str, pen: Pen, width: f32) -> Self {
        let paragraph = setter.paragraph(text, pen.role);
        let size = pen.size.min(width / paragraph.width(whole(&paragraph)).max(0.01));
        let text = Self::new(setter, &paragraph, paragraph.text(whole(&paragraph)), pen);
        let size = size.min(pen.size * REACH_MAX / text.ink.above.max(text.ink.below).max(REACH_MAX));
        Self { pen: Pen { size, ..pen }, ..text }
    }

    pub fn width(&self) -> f32 {
        self.runs.iter().map(Run::advance).sum::<f32>() * self.pen.size
    }
}

/// Running text as it was set.
pub struct Lines {
    pub block: Block,
    /// Of the widest line.
    pub width: f32,
    pub is_cut: bool,
    /// The largest size at which no word is broken.
    pub size_max: f32,
}

impl Block {
    pub fn with_height(height: f32) -> Self {
        Self { height, marks: Vec::new() }
    }

    pub fn fill(&mut self, shape: Shape, color: Rgb) {
        self.marks.push(((0.0, 0.0), Mark::Fill(shape, color)));
    }

    pub fn stroke(&mut self, shape: Shape, color: Rgb, width: f32) {
        self.marks.push(((0.0, 0.0), Mark::Stroke(shape, color, width)));
    }

    pub fn text(&mut self, x: f32, baseline: f32, text: Text) {
        self.marks.push(((x, baseline), Mark::Text(text)));
    }

    /// One line in the middle of the area, and no larger than the area.
    pub fn centred(&mut self, setter: &mut Typesetter, text: &str, pen: Pen, area: Area) {
        let mut text = Text::fitted(setter, text, pen, area.width);
        text.pen.size = text.pen.size.min(area.height / (text.ink.above + text.ink.below).max(0.01));
        let (x, y) = centre(area);
        self.text(x - text.width() / 2.0, y + (text.ink.above - text.ink.below) / 2.0 * text.pen.size, text);
    }

    /// Grows to hold it.
    pub fn put(&mut self, x: f32, y: f32, block: Self) {
        self.height = self.height.max(y + block.height);
        self.marks.extend(block.marks.into_iter().map(|((left, top), mark)| ((left + x, top + y), mark)));
    }

    /// Below what it has.
    pub fn append(&mut self, gap: f32, block: Self) {
        let top = if self.marks.is_empty() { 0.0 } else { self.height + gap };
        self.put(0.0, top, block);
    }
}

/// The space that running text is set in.
#[derive(Debug, Clone, Copy)]
pub struct Measure {
    pub width: f32,
    /// The share of the free width that lies left of each line.
    pub align: f32,
    pub lines_max: usize,
}

impl Lines {
    /// In even lines, and smaller if a word would be broken. A text that needs too many ends in an ellipsis.
    pub fn set(setter: &mut Typesetter, text: &str, pen: Pen, measure: Measure) -> Self {
        let paragraph = setter.paragraph(text, pen.role);
        let size_max = measure.width / paragraph.widest_word().max(0.01);
        let pen = if size_max >= WHOLE_SIZE_MIN { Pen { size: pen.size.min(size_max), ..pen } } else { pen };
        let room = measure.width / pen.size;
        let mut ranges = paragraph.lines(room);
        let is_cut = ranges.len() > measure.lines_max;
        if is_cut {
            ranges.truncate(measure.lines_max);
        } else if ranges.len() > 1 {
            ranges = paragraph.balanced_lines(room, room * if ranges.len() > 2 { 0.75 } else { 0.4 });
        }
        let least = match paragraph.has_other_script() {
            true => Ink { above: 1.08, below: 0.42 },
            false => Ink { above: 0.95, below: 0.31 },
        };
        let mut lines = Self { block: Block::default(), width: 0.0, is_cut, size_max };
        for (number, range) in (1..).zip(&ranges) {
            let line = match is_cut && number == ranges.len() {
                true => paragraph.cut(range.start, room),
                false => paragraph.text(range.clone()).to_owned(),
            };
            let text = Text::new(setter, &paragraph, &line, pen);
            let reach = least.with(text.ink);
            let baseline = lines.block.height + reach.above * pen.size;
            lines.width = lines.width.max(text.width());
            lines.block.height = baseline + reach.below * pen.size;
            lines.block.text((measure.width - text.width()) * measure.align, baseline, text);
        }
        lines
    }
}
