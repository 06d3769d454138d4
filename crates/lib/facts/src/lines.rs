//! Reads a fact's text as sections of lines. Wrapped sentences are joined, and so are days and the hours below them.

use std::collections::HashMap;
use std::iter::Peekable;

use meaning::Kind;

use crate::read::WARNING;
use crate::table::{self, Table};
use crate::words::{Class, has_digit, words};
use crate::{avoid, hours, prices};

/// In bytes.
const HEADING_MAX: usize = 78;
/// A shorter line was ended on purpose.
const WRAPPED_MIN: usize = 24;
/// The lines after this one don't belong to the heading before it.
const SECTION_END: &str = "---";

#[derive(Debug)]
pub(crate) enum Line {
    Text(String),
    /// Its name comes first.
    Row(Vec<String>),
    /// A row with a price. Its label comes first, and may be empty.
    Priced(Vec<String>),
}

#[derive(Debug, Default)]
pub(crate) struct Section {
    pub heading: String,
    /// Each line is a claim to avoid.
    pub avoid: bool,
    pub lines: Vec<Line>,
}

pub(crate) fn sections(text: &str, avoid: bool) -> Vec<Section> {
    let text = text.replace("**", "").replace("\r\n", "\n");
    let are_bare = prices::are_bare(&text);
    let mut lines = text.split(['\n', '\r']).map(str::trim).filter(|line| !line.starts_with(WARNING)).peekable();
    let (mut sections, mut section) = (Vec::new(), Section { avoid, ..Section::default() });
    let (mut table, mut ends_at_gap) = (Table::default(), false);
    while let Some(line) = lines.next() {
        if line.is_empty() {
            table = Table::default();
            if !section.lines.is_empty() && std::mem::take(&mut ends_at_gap) {
                sections.push(std::mem::replace(&mut section, Section { avoid, ..Section::default() }));
            }
        }
        if line == SECTION_END && !(section.avoid && section.lines.is_empty()) {
            sections.push(std::mem::replace(&mut section, Section { avoid, ..Section::default() }));
            (table, ends_at_gap) = (Table::default(), false);
        }
        if !line.contains(char::is_alphanumeric) {
            continue;
        }
        let (next, plain) = (lines.peek().copied().unwrap_or_default(), without_marks(line));
        if is_quotation(line) && !section.avoid {
            section.lines.push(Line::Text(line.to_owned()));
            continue;
        }
        let (cells, is_rule) = (table::cells(plain), section.avoid || avoid::after_lead(plain).is_some());
        if cells.as_ref().is_some_and(|cells| table.takes_header(cells, next)) {
            continue;
        }
        let items = match &cells {
            _ if is_rule => Vec::new(),
            Some(cells) if table.fits(cells) => {
                let row = table.row(cells);
                let is_priced = row.iter().skip(1).any(|cell| prices::of_cell(cell).is_some());
                section.lines.push(if is_priced { Line::Priced(row) } else { Line::Row(row) });
                continue;
            }
            _ if hours::is_value(plain) => Vec::new(),
            _ => prices::items(plain, are_bare),
        };
        if !items.is_empty() {
            if hours::is_title(&section.heading) {
                sections.push(std::mem::replace(&mut section, Section { avoid, ..Section::default() }));
            }
            section.lines.extend(items.into_iter().map(Line::Priced));
        } else if !is_rule && hours::is_value(without_marks(next)) && hours::is_label(plain) {
            let times = std::iter::from_fn(|| lines.next_if(|next| hours::is_value(without_marks(next))));
            let times: Vec<&str> = times.map(without_marks).collect();
            let gap = if hours::may_be_listed(plain) { "," } else { ":" };
            section.lines.push(Line::Text(format!(
                "{}{gap} {}",
                plain.replace(" |", ":").trim_end_matches(':'),
                times.join(", ")
            )));
        } else if let Some(cells) = cells {
            section.lines.push(Line::Row(table.row(&cells)));
        } else if let Some(title) = heading_of(line, next).filter(|title| states_nothing(title)) {
            let avoid = avoid || avoid::after_lead(&format!("{title}:")).is_some();
            sections.push(std::mem::replace(
                &mut section,
                Section { heading: title.trim_end_matches(':').into(), avoid, lines: Vec::new() },
            ));
            (table, ends_at_gap) = (Table::default(), line.ends_with(':'));
        } else if section.avoid || line.starts_with("# ") {
            section.lines.push(Line::Text(plain.to_owned()));
        } else {
            section.lines.push(Line::Text(paragraph(plain, &mut lines, are_bare)));
        }
    }
    sections.push(section);
    drop_field_labels(&mut sections);
    sections
}

/// A word that stands before one item's price after another, as "Prijs" does, is no item's name.
fn drop_field_labels(sections: &mut [Section]) {
    // for each label, how often it is a box's only one, and how often it isn't
    let mut uses = HashMap::<String, (usize, usize)>::new();
    for section in sections.iter() {
        for (at, line) in section.lines.iter().enumerate() {
            let Line::Priced(cells) = line else { continue };
            let is_text = |at: usize| matches!(section.lines.get(at), Some(Line::Text(_)));
            let is_only = is_text(at.wrapping_sub(1)) && (is_text(at + 1) || at + 1 == section.lines.len());
            let (only, other) = uses.entry(cells.first().cloned().unwrap_or_default()).or_default();
            *(if is_only { only } else { other }) += 1;
        }
    }
    let is_field = |label: &String| {
        let is_repeated = |&(only, other): &(usize, usize)| other == 0 && (only > 2 || (only == 2 && uses.len() == 1));
        !label.contains(' ') && uses.get(label).is_some_and(is_repeated)
    };
    for line in sections.iter_mut().flat_map(|section| &mut section.lines) {
        if let Line::Priced(cells) = line
            && let Some(label) = cells.first_mut().filter(|label| is_field(label))
        {
            label.clear();
        }
    }
}

fn paragraph<'a>(first: &'a str, lines: &mut Peekable<impl Iterator<Item = &'a str>>, are_bare: bool) -> String {
    let (mut text, mut last) = (first.to_owned(), first);
    while let Some(next) = lines.next_if(|next| continues(last, next, are_bare)) {
        text.extend([" ", next]);
        last = next;
    }
    text
}

/// Somebody else's words, as a page's reader writes them. They stay whole.
fn is_quotation(line: &str) -> bool {
    line.starts_with('“') && (line.ends_with('”') || line.contains("” — "))
}

/// Without a bullet or a heading's mark.
fn without_marks(line: &str) -> &str {
    let is_mark = |mark: &str| {
        matches!(mark, "-" | "*" | "+" | ">" | "•" | "–")
            || mark.bytes().all(|byte| byte == b'#')
            || mark.strip_suffix(')').is_some_and(|number| number.parse::<u8>().is_ok())
    };
    line.split_once([' ', '\t']).filter(|(mark, _)| is_mark(mark)).map_or(line, |(_, rest)| rest.trim_start())
}

fn heading_of<'a>(line: &'a str, next: &str) -> Option<&'a str> {
    let marked = line.strip_prefix('#').and_then(|rest| rest.trim_start_matches('#').strip_prefix(' '));
    let underlined = next.starts_with("===").then_some(line);
    let introduces = line.strip_suffix(':').filter(|_| !is_bare_value(next));
    marked
        .or(underlined)
        .or(introduces)
        .or(Some(line).filter(|line| hours::is_title(line)))
        .filter(|title| title.len() <= HEADING_MAX)
}

fn states_nothing(title: &str) -> bool {
    let says_closed = words(title).iter().any(|word| word.is(Class::Close)) && hours::is_label(title);
    (!has_digit(title) && !says_closed)
        || (title.contains(char::is_alphabetic)
            && meaning::values(title, None).iter().all(|found| found.value.kind() == Kind::Number))
}

fn is_bare_value(line: &str) -> bool {
    line.starts_with(|c: char| c.is_ascii_digit() || "€$£".contains(c))
        && line.chars().filter(|c| c.is_alphabetic()).count() <= 6
}

/// Whether `next` is the rest of a wrapped sentence, or the value below a label.
fn continues(line: &str, next: &str, are_bare: bool) -> bool {
    let is_apart = next.is_empty() || next == SECTION_END || is_quotation(next) || next.contains(['|', '\t']);
    if is_apart || without_marks(next) != next || line.ends_with(['.', '!', '?']) {
        return false;
    }
    let is_label = !has_digit(line) && is_bare_value(next);
    if !is_label && line.len() < WRAPPED_MIN {
        return false;
    }
    let last = line.rsplit(' ').next().unwrap_or_default();
    let dangles = last.len() > 2
        && last.chars().all(char::is_lowercase)
        && words(last).iter().all(|word| word.is_function_word());
    let may_wrap = is_label || (line.ends_with(char::is_alphabetic) && next.starts_with(char::is_lowercase));
    line.ends_with([',', '&'])
        || dangles
        || words(last).iter().any(|word| word.is(Class::Copula))
        || (may_wrap && prices::items(next, are_bare).is_empty())
}
