//! Turns the visible part of a page into the text of a fact.
//!
//! A *line* is what a browser shows as one paragraph. A *box* is an element with the lines in it. A *section* is a heading
//! with its lines, or lines that have no heading. The text has `# headings`, `table | rows`, `“Quotations.” — Author, year`,
//! and `---` before lines that don't belong to the heading above them.

mod boxes;
mod items;
mod lines;
mod options;
mod quotes;
mod sections;
mod tidy;
mod values;

use std::ops::Range;

pub(crate) use self::lines::shown;
pub(crate) use self::options::price_lists;
pub(crate) use self::quotes::is_marked_as_quote;
pub(crate) use self::sections::{Section, drop_repeats, joined, sections};
pub(crate) use self::tidy::is_notice;
use crate::dom::Dom;

/// The level of a heading that isn't marked up as one.
const UNMARKED: u8 = 7;
/// In characters. A longer line is no name or label.
const SHORT: usize = 60;
const CURRENCIES: [&str; 6] = ["€", "$", "£", "₹", "R$", "CHF"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Text,
    Heading(u8),
    Row,
    Quote,
    /// Prices whose names the page doesn't tell.
    Unpaired,
    /// It was dropped, or joined to another line.
    Gone,
}

#[derive(Debug, Clone)]
pub(crate) struct Line {
    /// The node at which it starts. Lines are sorted by it.
    pub at: usize,
    pub text: String,
    pub kind: Kind,
    /// All of it is in links to pages.
    is_link: bool,
    /// All of it is bold or large, or is called a title.
    stands_out: bool,
}

impl Line {
    pub fn is_heading(&self) -> bool {
        matches!(self.kind, Kind::Heading(_))
    }

    fn is_short(&self) -> bool {
        self.text.chars().nth(SHORT).is_none()
    }

    fn ends_sentence(&self) -> bool {
        self.text.trim_end_matches(['"', '”', '“', '»', ')']).ends_with(['.', '!', '?', '…', '。', '！'])
    }

    /// A name or a label, and no sentence.
    fn is_label(&self) -> bool {
        self.is_short() && !self.ends_sentence() && self.text.contains(char::is_alphabetic)
    }

    /// A price, a time or another number, with hardly any words.
    fn is_value(&self) -> bool {
        let letters = self.text.chars().filter(|c| c.is_alphabetic()).count();
        let is_price = self.text.contains(['€', '$', '£', '₹', '¥']);
        self.is_short() && self.text.contains(char::is_numeric) && letters <= if is_price { 12 } else { 6 }
    }

    fn is_price(&self) -> bool {
        let has_sign = self.is_value() && CURRENCIES.iter().any(|sign| self.text.contains(sign));
        !self.is_link && (has_sign || (self.is_short() && facts::read::is_price(&self.text)))
    }
}

/// The lines of a page from which the clutter was removed.
pub(crate) fn read(dom: &Dom) -> Vec<Line> {
    let mut lines = lines::read(dom);
    for step in [
        tidy::lines,
        quotes::join,
        items::join_columns,
        boxes::find_headings,
        boxes::arrange,
        tidy::links,
        boxes::find_subtitles,
        boxes::join_ways,
        items::join_boxes,
    ] {
        step(dom, &mut lines);
        lines.retain(|line| line.kind != Kind::Gone);
    }
    lines
}

/// The positions of the lines that start in these nodes.
pub(crate) fn within(lines: &[Line], nodes: Range<usize>) -> Range<usize> {
    lines.partition_point(|line| line.at < nodes.start)..lines.partition_point(|line| line.at < nodes.end)
}

/// Each box with the positions of its lines, the inner ones first. Of boxes with the same lines, only the innermost.
fn boxes(dom: &Dom, lines: &[Line]) -> Vec<(usize, Range<usize>)> {
    let mut boxes: Vec<_> = dom.elements().map(|(at, _)| (at, within(lines, dom.span(at)))).collect();
    boxes.retain(|(_, range)| !range.is_empty());
    boxes.reverse();
    boxes.dedup_by(|outer, inner| outer.1 == inner.1);
    boxes
}

/// The lines of a small box that aren't gone.
fn live(lines: &mut [Line], range: Range<usize>) -> Vec<&mut Line> {
    let small = lines.get_mut(range).filter(|lines| lines.len() <= 60).unwrap_or_default();
    small.iter_mut().filter(|line| line.kind != Kind::Gone).collect()
}
