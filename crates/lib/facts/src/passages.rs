//! Splits a fact's text into passages: paragraphs, list items and table rows, each with its heading.

use std::sync::{Arc, OnceLock};

use crate::avoid;
use crate::claims::Statements;
use crate::index::Source;
use crate::table::{self, Table};
use crate::words::{Class, has_digit, slice, words};

/// In bytes.
const PASSAGE_MAX: usize = 320;
const HEADING_MAX: usize = 78;
/// A shorter line was ended on purpose.
const WRAPPED_MIN: usize = 24;

#[derive(Debug)]
pub struct Passage {
    /// The position of its [`Source`].
    pub source: usize,
    pub(crate) heading: Arc<str>,
    pub(crate) text: String,
    pub(crate) is_row: bool,
    pub(crate) avoid: bool,
    /// Most passages are never compared with a post, so they are parsed on first use.
    pub(crate) statements: OnceLock<Statements>,
}

impl Passage {
    /// The text after its heading.
    pub fn quote(&self) -> String {
        if self.heading.is_empty() { self.text.clone() } else { format!("{}: {}", self.heading, self.text) }
    }
}

pub(crate) fn split(position: usize, source: &Source<'_>) -> Vec<Passage> {
    let text = source.text.replace("**", "").replace("\r\n", "\n");
    let mut lines = text.split(['\n', '\r']).map(str::trim).peekable();
    let (mut passages, mut table) = (Vec::new(), Table::default());
    let (mut heading, mut under_avoid, mut ends_at_gap) = (Arc::<str>::from(""), false, false);
    while let Some(line) = lines.next() {
        if line.is_empty() {
            table = Table::default();
            if ends_at_gap && passages.last().is_some_and(|last: &Passage| last.heading == heading) {
                (heading, under_avoid) = ("".into(), false);
            }
        }
        if !line.contains(char::is_alphanumeric) {
            continue;
        }
        let (next, cells) = (lines.peek().copied().unwrap_or_default(), table::cells(without_bullet(line)));
        let mut text = without_bullet(line).to_owned();
        if let Some(cells) = &cells {
            text = table.row(cells, next).unwrap_or_default();
        } else if let Some(title) = heading_of(line, next) {
            if !has_digit(title)
                || title.starts_with(char::is_alphabetic)
                    && meaning::values(title, None).iter().all(|found| found.value.kind() == meaning::Kind::Number)
            {
                (heading, under_avoid, ends_at_gap) =
                    (title.into(), avoid::after_lead(&format!("{title}:")).is_some(), line.ends_with(':'));
                continue;
            }
            title.clone_into(&mut text);
        } else if !source.avoid && !under_avoid {
            let mut last = line;
            while let Some(next) = lines.next_if(|next| continues(last, next)) {
                text.extend([" ", next]);
                last = next;
            }
        }
        for piece in pieces(&text) {
            passages.push(Passage {
                source: position,
                heading: Arc::clone(&heading),
                text: piece.to_owned(),
                is_row: cells.is_some(),
                avoid: source.avoid || under_avoid || avoid::after_lead(piece).is_some(),
                statements: OnceLock::new(),
            });
        }
    }
    passages
}

fn without_bullet(line: &str) -> &str {
    let is_bullet = |mark: &str| {
        matches!(mark, "-" | "*" | "+" | ">" | "•" | "–")
            || mark.strip_suffix(')').is_some_and(|number| number.parse::<u8>().is_ok())
    };
    line.split_once([' ', '\t']).filter(|(mark, _)| is_bullet(mark)).map_or(line, |(_, rest)| rest.trim_start())
}

fn heading_of<'a>(line: &'a str, next: &str) -> Option<&'a str> {
    let marked = line.strip_prefix('#').and_then(|rest| rest.trim_start_matches('#').strip_prefix(' '));
    let underlined = next.starts_with("===").then_some(line);
    let introduces = line.strip_suffix(':').filter(|_| !is_bare_value(next));
    marked.or(underlined).or(introduces).filter(|title| title.len() <= HEADING_MAX)
}

fn is_bare_value(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_digit() || "€$£".contains(c))
        && line.chars().filter(|c| c.is_alphabetic()).count() <= 6
}

/// Whether `next` is the rest of a wrapped sentence, or the value below a label.
fn continues(line: &str, next: &str) -> bool {
    if next.is_empty()
        || next.contains(['|', '\t'])
        || next.starts_with('#')
        || without_bullet(next) != next
        || line.ends_with(['.', '!', '?'])
    {
        return false;
    }
    let is_label = !has_digit(line) && is_bare_value(next);
    if is_label || line.len() < WRAPPED_MIN {
        return is_label;
    }
    let last = line.rsplit(' ').next().unwrap_or_default();
    let dangles =
        last.len() > 2 && last.ends_with(char::is_lowercase) && words(last).iter().all(|word| word.is_function_word());
    line.ends_with(',')
        || dangles
        || (line.ends_with(char::is_alphabetic) && next.starts_with(char::is_lowercase))
        || words(last).iter().any(|word| word.is(Class::Copula))
}

/// Cuts a long paragraph between sentences, or else between words. A sentence about claims to avoid stands alone.
fn pieces(text: &str) -> Vec<&str> {
    let (mut pieces, mut rest) = (Vec::new(), text);
    while !rest.is_empty() {
        let head = slice(rest, 0..rest.floor_char_boundary(PASSAGE_MAX));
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
