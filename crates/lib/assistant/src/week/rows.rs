//! Finds a value that the quotations have, but for another item or another day.
//!
//! The rows that have a value are its *holders*. It has moved if the words before it name another row, and none names a holder.

use std::ops::Range;

use domain::assist::Problem;
use facts::values::{follows, read};
use meaning::{Fact, Kind, Value};

use super::recheck::GAP;
use super::support::{is_form_of, tokens};
use super::values::weekdays;
use crate::words::cut;

const SENTENCE_ENDS: [&str; 5] = [". ", "! ", "? ", "。", "\n"];
const CLAUSE_ENDS: [&str; 4] = [", ", "; ", " – ", " — "];
/// Of one text's values, so many are placed.
const VALUES_MAX: usize = 50;

/// A quoted line of a table, or a sentence.
struct Row<'a> {
    text: &'a str,
    /// The keywords of its first cell, or else of its heading.
    name: Vec<String>,
    /// Those of its text.
    words: Vec<String>,
    /// Those of its heading, and of the rows without values above it.
    above: Vec<String>,
    days: u8,
    values: Vec<Fact>,
}

pub(super) struct Rows<'a> {
    rows: Vec<Row<'a>>,
    language: Option<&'a str>,
}

/// "10-4" in a table of hours is read as two numbers.
fn is_time(fact: &Fact) -> bool {
    fact.value.kind() == Kind::Time || (fact.value.kind() == Kind::Number && fact.value.amount() <= Some(24.0))
}

fn keywords(text: &str, language: Option<&str>) -> Vec<String> {
    meaning::keywords(text, language).into_iter().map(|(_, stem)| stem).collect()
}

fn has_form(words: &[String], word: &str) -> bool {
    words.iter().any(|other| is_form_of(word, other))
}

/// The word directly after a number, which says what it counts, and where that word ends.
pub(super) fn counted(text: &str, number: &Fact, language: Option<&str>) -> Option<(String, usize)> {
    let rest = text.get(number.span.end..)?;
    let (place, word) = tokens(rest).next().filter(|(place, _)| rest.get(..place.start) == Some(" "))?;
    Some((keywords(&word, language).pop()?, number.span.end + place.end))
}

/// Where the last of `ends` before `at` ends.
fn start_after(ends: &[&str], text: &str, at: usize) -> usize {
    let before = text.get(..at).unwrap_or_default();
    ends.iter().filter_map(|end| Some(before.rfind(end)? + end.len())).max().unwrap_or(0)
}

/// Where the first of `ends` after `at` starts.
fn end_before(ends: &[&str], text: &str, at: usize) -> usize {
    let after = text.get(at..).unwrap_or_default();
    at + ends.iter().filter_map(|end| after.find(end)).min().unwrap_or(after.len())
}

/// The problem names the value with its item, so that it goes when either is corrected.
fn moved(row: &Row<'_>, text: &str, words: Range<usize>) -> Option<Problem> {
    let words = text.get(words)?.trim();
    let to = match words.split_once('\n').zip(words.rsplit_once('\n')) {
        Some(((first, _), (_, last))) => format!("{}{GAP}{}", first.trim(), last.trim()),
        None => words.to_owned(),
    };
    Some(Problem::Changed { from: cut(row.text.trim(), 100), to: cut(&to, 200) })
}

impl Row<'_> {
    fn value_of(&self, stated: &Fact) -> Option<&Fact> {
        self.values.iter().find(|known| follows(&stated.value, &known.value))
    }

    fn is_hours(&self) -> bool {
        self.days != 0 && self.values.iter().filter(|fact| is_time(fact)).count() >= 2
    }

    fn has_word(&self, word: &str) -> bool {
        has_form(&self.words, word) || has_form(&self.above, word)
    }

    /// Whether `label` has half of the name that sets it apart from the `holders`, or most of such words.
    fn is_named(&self, label: &[String], holders: &[&Self]) -> bool {
        let count = |words: &[String]| {
            let own = words.iter().filter(|word| !holders.iter().any(|holder| holder.has_word(word)));
            (own.clone().filter(|word| has_form(label, word)).count(), own.count())
        };
        let (in_name, name_length) = count(&self.name);
        let (in_words, length) = count(&self.words);
        (in_name > 0 && 2 * in_name >= name_length) || 2 * in_words > length
    }
}

impl<'a> Rows<'a> {
    pub(super) fn new(quoted: &'a str, language: Option<&'a str>) -> Self {
        let mut rows = Vec::new();
        let mut heading = Vec::new();
        let mut above = Vec::new();
        for line in quoted.lines() {
            if line.starts_with('#') {
                heading = keywords(line, language);
                above.clear();
            }
            let sentences = meaning::sentences(line).into_iter().filter_map(|sentence| line.get(sentence));
            let is_whole = line.contains('|') || weekdays(&read(line, language)) != 0;
            for text in if is_whole { vec![line] } else { sentences.collect() } {
                let values = read(text, language);
                let words = keywords(text, language);
                if values.is_empty() {
                    above.extend(words);
                    continue;
                }
                let first_cell = text.split_once('|').or_else(|| text.split_once(": "));
                let name = first_cell.map_or_else(|| heading.clone(), |(cell, _)| keywords(cell, language));
                let above = [heading.clone(), std::mem::take(&mut above)].concat();
                rows.push(Row { text, name, words, above, days: weekdays(&values), values });
            }
        }
        Self { rows, language }
    }

    pub(super) fn problems(&self, text: &str) -> Vec<Problem> {
        let all = read(text, self.language);
        let problem = |stated: &Fact| {
            self.of_other_day(text, stated, &all)
                .or_else(|| self.of_other_noun(text, stated))
                .or_else(|| self.of_other_item(text, stated, &all))
        };
        all.iter().take(VALUES_MAX).filter_map(problem).collect()
    }

    /// An hour that the table of hours has, but not for the day before it.
    fn of_other_day(&self, text: &str, stated: &Fact, all: &[Fact]) -> Option<Problem> {
        let sentence = start_after(&SENTENCE_ENDS, text, stated.span.start)..stated.span.start;
        let day = all.iter().rfind(|fact| fact.value.kind() == Kind::Weekday && sentence.contains(&fact.span.start))?;
        let hours = || self.rows.iter().filter(|row| row.is_hours());
        let mut of_day = hours().filter(|row| row.days & weekdays(std::slice::from_ref(day)) != 0);
        let has_it = |row: &Row<'_>| row.value_of(stated).is_some();
        let is_moved = is_time(stated) && hours().any(has_it) && !of_day.clone().any(has_it);
        moved(of_day.next().filter(|_| is_moved)?, text, day.span.start..stated.span.end)
    }

    /// "6 tarts" for "6 rolls and 2 tarts".
    fn of_other_noun(&self, text: &str, stated: &Fact) -> Option<Problem> {
        let (noun, end) = counted(text, stated, self.language).filter(|_| stated.value.kind() == Kind::Number)?;
        let counts_noun = |row: &Row<'_>, known: &Fact| {
            let number = Some(known).filter(|known| known.value.kind() == Kind::Number)?;
            Some(is_form_of(&counted(row.text, number, self.language)?.0, &noun))
        };
        let mut found = None;
        for row in &self.rows {
            let mut same = row.values.iter().filter(|known| follows(&stated.value, &known.value)).peekable();
            if same.peek().is_none() {
                continue;
            }
            if same.any(|known| counts_noun(row, known) != Some(false)) {
                return None;
            }
            found = found.or(row.values.iter().any(|known| counts_noun(row, known) == Some(true)).then_some(row));
        }
        moved(found?, text, stated.span.start..end)
    }

    fn of_other_item(&self, text: &str, stated: &Fact, all: &[Fact]) -> Option<Problem> {
        let (holders, others): (Vec<_>, Vec<_>) = self.rows.iter().partition(|row| row.value_of(stated).is_some());
        let stretch = stretch_of(text, stated, all);
        let (start, label) = self.label(text, stretch.start..stated.span.start, &holders)?;
        let said = keywords(text.get(stretch)?, self.language);
        let is_meant = |other: &&Row<'_>| {
            let names_holder =
                said.iter().any(|word| !other.has_word(word) && holders.iter().any(|holder| holder.has_word(word)));
            let is_rival = holders.iter().any(|holder| self.gives_same_thing(holder, stated, other));
            is_rival && other.is_named(&label, &holders) && !names_holder
        };
        moved(others.into_iter().find(is_meant)?, text, start..stated.span.end)
    }

    /// The start and the keywords of the last clause in `before` that has a word which the `holders` lack.
    fn label(&self, text: &str, before: Range<usize>, holders: &[&Row<'_>]) -> Option<(usize, Vec<String>)> {
        let words = meaning::keywords(text.get(before.clone())?, self.language);
        let (last, _) = words.iter().rfind(|(_, word)| !holders.iter().any(|holder| holder.has_word(word)))?;
        let ends = [&SENTENCE_ENDS[..], &CLAUSE_ENDS].concat();
        let start = start_after(&ends, text, before.start + last.start).max(before.start);
        let label = words.into_iter().filter(|(place, _)| before.start + place.start >= start);
        Some((start, label.map(|(_, word)| word).collect()))
    }

    /// Whether `other` has a value that could stand in the place of the holder's. Numbers must count the same thing.
    fn gives_same_thing(&self, holder: &Row<'_>, stated: &Fact, other: &Row<'_>) -> bool {
        let Some(held) = holder.value_of(stated) else { return false };
        let noun = |row: &Row<'_>, number: &Fact| counted(row.text, number, self.language).map(|(noun, _)| noun);
        let counts_same = |known: &Fact| match (noun(holder, held), noun(other, known)) {
            (Some(ours), Some(theirs)) => is_form_of(&ours, &theirs),
            (None, None) => holder.text.contains('|') && other.text.contains('|'),
            _ => false,
        };
        let mut comparable = other.values.iter().filter(|known| known.value.comparable(&held.value));
        comparable.any(|known| known.value.kind() != Kind::Number || counts_same(known))
    }

    /// Whether a range such as "Monday to Friday" takes in a day that has no hours, or that a quoted range leaves out.
    pub(super) fn stretches(&self, text: &str, stated: &Fact) -> bool {
        let Value::Weekdays(days) = stated.value else { return false };
        let written = text.get(stated.span.clone()).unwrap_or_default();
        let is_range = days.count_ones() > 2 && written.split([' ', '-', '–']).count() >= 2 && days != 0b111_1111;
        let open = self.rows.iter().filter(|row| row.is_hours()).fold(0, |all, row| all | row.days);
        let mut quoted = self.rows.iter().flat_map(|row| &row.values).map(|fact| weekdays(std::slice::from_ref(fact)));
        let is_quoted = quoted.clone().any(|range| days & !range == 0);
        let extends = quoted.any(|range| range.count_ones() > 2 && range & !days == 0);
        is_range && !is_quoted && days & !open != 0 && (days & open != 0 || extends)
    }
}

/// The words that may say what a value belongs to: from the one of its kind before it, to the end of its own clause.
fn stretch_of(text: &str, stated: &Fact, all: &[Fact]) -> Range<usize> {
    let mut alike = all.iter().filter(|fact| fact.value.comparable(&stated.value));
    let previous = alike.clone().rfind(|fact| fact.span.end <= stated.span.start);
    let start = previous.map_or(0, |previous| {
        let sentence_end = end_before(&SENTENCE_ENDS, text, previous.span.end);
        if sentence_end < stated.span.start { sentence_end } else { previous.span.end }
    });
    let next = alike.find(|fact| fact.span.start >= stated.span.end).map_or(text.len(), |next| next.span.start);
    let clause_end = end_before(&[&SENTENCE_ENDS[..], &CLAUSE_ENDS].concat(), text, stated.span.end);
    start..clause_end.min(next)
}
