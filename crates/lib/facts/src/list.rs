//! Puts an item of a menu or a price list into one row, even if its name, description and prices are on several lines.

use crate::lines::Line;
use crate::words::{Class, Word, has_digit, slice, words};
use crate::{avoid, hours};

/// An item's name is at most this many lines above its price.
const REACH: usize = 4;
/// Values of [`likeness`].
const DESCRIPTION: u8 = 6;
const UNCLEAR: u8 = 8;
const TITLE: u8 = 12;

#[derive(Debug)]
pub(crate) enum Entry {
    Line(Line),
    Item {
        /// The name comes first.
        cells: Vec<String>,
        /// The title above it, which may be its real name.
        above: String,
    },
}

pub(crate) fn entries(heading: &str, mut lines: Vec<Line>) -> Vec<Entry> {
    put_prices_last(&mut lines);
    let labels: Vec<Option<&str>> = lines.iter().map(label).collect();
    let first = labels.iter().position(Option::is_some).unwrap_or(0);
    let after_first = labels.iter().skip(first + 1).skip_while(|label| label.is_some_and(is_option));
    let is_about_one = first <= REACH && after_first.flatten().next().is_none();
    let heading = Some(heading).filter(|heading| words(heading).iter().any(|word| word.is_specific()));
    let mut list = List { heading, is_about_one, ..List::default() };
    let mut rest = lines.into_iter();
    while let Some(line) = rest.next() {
        match line {
            Line::Text(text) if !hours::may_be_listed(&text) || is_fragment(&text) => list.waiting.push(text),
            Line::Priced(cells) if is_extra(&cells) => list.add_line(Line::Text(cells.join(" "))),
            Line::Priced(cells) => list.add(cells, rest.as_slice()),
            line => {
                list.add_line(line);
                list.name = None;
            }
        }
    }
    list.end_item(false);
    list.entries
}

fn label(line: &Line) -> Option<&str> {
    if let Line::Priced(cells) = line { cells.first().map(String::as_str) } else { None }
}

/// "Add bacon" isn't an item of its own.
fn is_extra(cells: &[String]) -> bool {
    cells.first().is_some_and(|label| words(label).iter().any(|word| word.is(Class::Extra)))
}

/// Some pages show each price above its name.
fn put_prices_last(lines: &mut [Line]) {
    let prices: Vec<usize> = (0..lines.len()).filter(|at| lines.get(*at).and_then(label) == Some("")).collect();
    let has_name = |at: &usize| matches!(lines.get(at + 1), Some(Line::Text(text)) if likeness(text) > UNCLEAR);
    if prices.len() > 1 && prices.first() == Some(&0) && prices.iter().all(has_name) {
        for at in prices {
            lines.swap(at, at + 1);
        }
    }
}

#[derive(Default)]
struct List<'a> {
    heading: Option<&'a str>,
    /// The section has one item, as a product's card has.
    is_about_one: bool,
    entries: Vec<Entry>,
    /// The lines since the last price.
    waiting: Vec<String>,
    /// Of the last item.
    name: Option<String>,
    was_above: bool,
    above: String,
}

impl List<'_> {
    fn add_line(&mut self, line: Line) {
        self.end_item(false);
        self.entries.push(Entry::Line(line));
    }

    fn add(&mut self, mut cells: Vec<String>, following: &[Line]) {
        if let Some(label) = cells.first_mut().filter(|label| !label.is_empty())
            && let Some(start) = self.waiting.pop_if(|line| line.ends_with(','))
        {
            *label = format!("{start} {label}");
        }
        let label = cells.first().cloned().unwrap_or_default();
        let (is_option, own) = (is_option(&label), likeness(&label));
        let near = self.waiting.iter().enumerate().skip(self.waiting.len().saturating_sub(REACH));
        let best = near.map(|(at, line)| (likeness(line), at)).max();
        let (alternates, is_described) = match following {
            [Line::Text(name), next, ..] => {
                (self::label(next).is_some_and(|label| likeness(name) > likeness(label)), is_fragment(name))
            }
            _ => (false, false),
        };
        let is_unclear = own <= DESCRIPTION || (own <= UNCLEAR && !is_described);
        let first_heading = self.heading.filter(|_| self.name.is_none());
        let is_specific =
            |at: usize| self.waiting.get(at).is_some_and(|line| words(line).iter().any(Word::is_specific));
        let above = best.filter(|(likeness, at)| match is_option {
            true => *likeness > DESCRIPTION || (first_heading.is_none() && (label.is_empty() || self.name.is_none())),
            false => {
                *likeness > own.max(DESCRIPTION) && is_specific(*at) && (is_unclear || self.was_above || alternates)
            }
        });
        let mut name = if let Some(heading) =
            first_heading.filter(|_| self.is_about_one && (is_option || is_unclear) || is_option && above.is_none())
        {
            self.above = self.title();
            std::iter::once(heading.to_owned()).chain(self.waiting.drain(..)).collect()
        } else if let Some((_, at)) = above {
            self.waiting.split_off(at)
        } else if is_option {
            Vec::from_iter(self.name.clone().or(self.heading.map(str::to_owned)))
        } else {
            Vec::new()
        };
        if !is_option || above.is_some() {
            self.was_above = above.is_some();
        }
        if (above.is_some() && name.first().map(String::as_str) != self.heading) || !self.waiting.is_empty() {
            self.above = self.title();
        }
        self.end_item(true);
        cells.retain(|cell| !cell.is_empty());
        if name.is_empty() && label.is_empty() {
            return self.entries.push(Entry::Line(Line::Text(cells.join(" "))));
        }
        name.append(&mut cells);
        self.name = name.first().cloned();
        self.entries.push(Entry::Item { cells: name, above: self.above.clone() });
    }

    fn title(&self) -> String {
        self.waiting.last().filter(|line| likeness(line) > UNCLEAR).cloned().unwrap_or_default()
    }

    /// Gives the last item the waiting lines that describe it. The others stay lines of their own.
    fn end_item(&mut self, is_followed: bool) {
        let is_between = (is_followed || self.is_about_one) && self.waiting.len() <= REACH;
        let mut waiting = std::mem::take(&mut self.waiting).into_iter().peekable();
        if let Some(Entry::Item { cells, .. }) = self.entries.last_mut() {
            let describes = |line: &String| {
                let likeness = likeness(line);
                (likeness <= DESCRIPTION && !line.ends_with('.') || is_between && likeness < TITLE)
                    && !is_statement(line)
            };
            cells.extend(std::iter::from_fn(|| waiting.next_if(describes)).take(REACH));
        }
        self.entries.extend(waiting.map(|text| Entry::Line(Line::Text(text))));
    }
}

/// A sentence or a value that is true of more than the item above it.
fn is_statement(line: &str) -> bool {
    let words = words(line);
    let is_subject = |word: &Word| word.is(Class::Stop) && word.span.start == 0;
    line.contains(['€', '$', '£', '%'])
        || avoid::after_lead(line).is_some()
        || words
            .iter()
            .any(|word| is_subject(word) || word.is_any(&[Class::Copula, Class::Negation, Class::Open, Class::Close]))
}

fn is_fragment(text: &str) -> bool {
    text.starts_with(|c: char| c.is_lowercase() || "(&".contains(c))
}

/// How much a line looks like a name rather than a description.
fn likeness(text: &str) -> u8 {
    let (name, words) = (text.split('(').next().unwrap_or(text), words(text));
    // "Duration: 20 minutes" describes an item
    let is_field = text.split_once(": ").is_some_and(|(_, value)| value.starts_with(char::is_numeric));
    if is_fragment(text)
        || is_field
        || !text.contains(char::is_alphabetic)
        || words.first().is_some_and(|word| word.is(Class::With))
    {
        return 0;
    }
    let separators = name.matches([',', '/']).count().min(2) as u8;
    let words: Vec<&Word> = words.iter().filter(|word| word.span.end <= name.len()).collect();
    let is_capitalised =
        |word: &&Word| !word.is_name() || !slice(text, word.span.clone()).starts_with(char::is_lowercase);
    let (is_long, is_sentence) = (words.len() > 7, text.ends_with(['.', '!', '?']) && !text.ends_with(".."));
    match separators + u8::from(is_long) + 2 * u8::from(is_sentence) {
        // a column's title, such as "Price"
        0 if !words.iter().any(|word| word.is_name() && !word.is(Class::Label)) => DESCRIPTION + 1,
        0 if !name.contains(char::is_lowercase) => TITLE + 1,
        0 if words.iter().all(is_capitalised) => TITLE,
        faults => 10 - 2 * faults.min(4),
    }
}

/// Whether a price's label only names a size or a choice, such as "large", "60 minutes" or "with chicken".
fn is_option(label: &str) -> bool {
    let words = words(label);
    let names_size = |word: &Word| {
        word.is_any(&[Class::Variant, Class::Portion])
            || !word.is_name()
            || word.span.len() <= 2
            || has_digit(&word.stem)
    };
    let is_measure = || {
        let values = meaning::values(label, None);
        values
            .first()
            .is_some_and(|found| found.value.kind() == meaning::Kind::Measure && found.span.len() + 1 >= label.len())
    };
    words.iter().all(names_size)
        || words
            .iter()
            .find(|word| !word.is(Class::Conjunction))
            .is_some_and(|word| word.is(Class::With) || (word.is(Class::Variant) && is_fragment(label)))
        || (label.starts_with(|c: char| c.is_ascii_digit()) && words.len() <= 3 && is_measure())
}
