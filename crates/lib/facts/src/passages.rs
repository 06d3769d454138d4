//! Splits a fact's text into passages: paragraphs, table rows and the items of price lists, each with its heading.

use std::sync::{Arc, OnceLock};

use crate::claims::Statements;
use crate::index::Source;
use crate::lines::{self, Line};
use crate::list::{self, Entry};
use crate::table::SEPARATOR;
use crate::words::{Class, slice, words};
use crate::{avoid, hours, item, prices};

/// In bytes.
const PASSAGE_MAX: usize = 320;
const NAME_MAX: usize = 160;

#[derive(Debug)]
pub struct Passage {
    /// The position of its [`Source`].
    pub source: usize,
    pub(crate) heading: Arc<str>,
    pub(crate) text: String,
    pub(crate) is_row: bool,
    /// For an item of a price list, the title above it.
    pub(crate) item: Option<String>,
    pub(crate) avoid: bool,
    /// Most passages are never compared with a post, so they are parsed on first use.
    pub(crate) statements: OnceLock<Statements>,
}

impl Passage {
    /// The text after its heading.
    pub fn quote(&self) -> String {
        if self.heading.is_empty() { self.text.clone() } else { format!("{}: {}", self.heading, self.text) }
    }

    /// Empty if it has none.
    pub fn heading(&self) -> &str {
        &self.heading
    }

    /// A row's cells are separated by ` · `.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// What it gives the price of, if it is an item of a menu or a price list.
    pub fn name(&self) -> Option<&str> {
        self.item.as_ref().and(self.text.split(SEPARATOR).next()).map(item::short_name)
    }

    /// Whether it gives opening hours.
    pub fn is_hours(&self) -> bool {
        let says_open = || words(&self.text).iter().any(|word| word.is_any(&[Class::Open, Class::Close]));
        (hours::may_be_listed(&self.text) || says_open()) && !Statements::of_passage(self, "").hours.is_empty()
    }
}

pub(crate) fn split(position: usize, source: &Source<'_>) -> Vec<Passage> {
    let (mut passages, mut group) = (Vec::new(), Arc::<str>::from(""));
    for section in lines::sections(source.text, source.avoid) {
        let heading = Arc::<str>::from(section.heading);
        if section.lines.is_empty() {
            group = Arc::clone(&heading);
        }
        let entries = match section.avoid {
            true => section.lines.into_iter().map(Entry::Line).collect(),
            false => list::entries(&heading, section.lines),
        };
        for entry in entries {
            // an item that is named by its heading belongs to the heading before that
            let is_card =
                matches!(&entry, Entry::Item { cells, .. } if cells.first().is_some_and(|name| **name == *heading));
            let (texts, is_row, mut item) = match entry {
                Entry::Item { cells, above } => (rows(cells), true, Some(above)),
                Entry::Line(Line::Row(cells) | Line::Priced(cells)) => (rows(cells), true, None),
                Entry::Line(Line::Text(text)) => {
                    (cut(&text, PASSAGE_MAX).into_iter().map(str::to_owned).collect(), false, None)
                }
            };
            for text in texts {
                passages.push(Passage {
                    source: position,
                    heading: Arc::clone(if is_card { &group } else { &heading }),
                    avoid: section.avoid || avoid::after_lead(&text).is_some(),
                    text,
                    is_row,
                    item: item.take(),
                    statements: OnceLock::new(),
                });
            }
        }
    }
    passages
}

/// A long row becomes several that each start with its name. The first has its prices and sizes.
fn rows(mut cells: Vec<String>) -> Vec<String> {
    let whole = cells.join(SEPARATOR);
    if whole.len() <= PASSAGE_MAX {
        return vec![whole];
    }
    let first = cells.remove(0);
    let name = slice(&first, 0..first.floor_char_boundary(NAME_MAX));
    cells.insert(0, slice(&first, name.len()..first.len()).to_owned());
    let is_size = |cell: &str| words(cell).last().is_some_and(|word| word.is(Class::Variant));
    cells.sort_by_cached_key(|cell| prices::of_cell(cell).is_none() && !is_size(cell));
    let mut rows = vec![name.to_owned()];
    for piece in cells.iter().flat_map(|cell| cut(cell, PASSAGE_MAX - name.len() - SEPARATOR.len())) {
        match rows.last_mut().filter(|row| row.len() + SEPARATOR.len() + piece.len() <= PASSAGE_MAX) {
            Some(row) => row.extend([SEPARATOR, piece]),
            None => rows.push([name, piece].join(SEPARATOR)),
        }
    }
    rows
}

/// Cuts a long paragraph between sentences, or else between words. A sentence about claims to avoid stands alone.
fn cut(text: &str, bytes: usize) -> Vec<&str> {
    let (mut pieces, mut rest) = (Vec::new(), text);
    while !rest.is_empty() {
        let head = slice(rest, 0..rest.floor_char_boundary(bytes));
        let is_avoid = |at: usize| avoid::after_lead(slice(head, at..head.len())).is_some();
        let mut starts = head.match_indices('.').map(|(at, _)| at + 2).filter(|at| slice(head, at - 1..*at) == " ");
        let end = match starts.find(|at| is_avoid(0) || is_avoid(*at)) {
            Some(at) => at,
            None if head.len() == rest.len() => head.len(),
            None => {
                let sentence = meaning::sentences(head).last().map(|last| last.start).filter(|at| *at > 0);
                sentence.or_else(|| head.rfind(' ').map(|at| at + 1)).unwrap_or(head.len())
            }
        };
        pieces.push(slice(rest, 0..end).trim());
        rest = slice(rest, end..rest.len()).trim_start();
    }
    pieces
}
