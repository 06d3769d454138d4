//! A value that the original has, but for another item or another day.
//!
//! The rows that have a value are its *holders*. It has moved if the words before it name another row, and none names a holder.

use super::values::{is_same, weekdays_in};
use super::{Change, Difference, Pair, Subject};
use crate::lexicon::Class;
use crate::read::Found;
use crate::tokens::{Gap, is_form_of};
use crate::{Kind, Span, Text, Value};

/// Of one text's values, so many are placed.
const VALUES_MAX: usize = 60;
/// Tokens above a value that may say what it belongs to.
const REACH: usize = 120;
/// Tokens of a line that names an item.
const TITLE_MAX: usize = 7;

/// The line of a table, or the sentence, that has a value.
pub(super) struct Row<'a> {
    pub value: &'a Found,
    pub tokens: Span,
    /// The keywords of its first cell, and of the title above it.
    name: Vec<&'a str>,
    pub words: Vec<&'a str>,
    /// Its own keywords, its heading's, and all since the last value of its kind.
    pub context: Vec<&'a str>,
}

pub(super) fn has_form(words: &[&str], word: &str) -> bool {
    words.iter().any(|other| is_form_of(word, other))
}

pub(super) fn share_word(one: &[&str], other: &[&str]) -> bool {
    one.iter().any(|word| has_form(other, word))
}

/// "10-4" in a table of hours is read as two numbers.
fn is_time(found: &Found) -> bool {
    found.value.kind() == Kind::Time || (found.value.kind() == Kind::Number && found.value.amount() <= Some(24.0))
}

/// The word directly after a number, which says what it counts.
fn counted<'a>(text: &'a Text<'_>, number: &Found) -> Option<&'a str> {
    let end = number.tokens.end;
    text.keywords(end..end + 1).pop().filter(|_| number.value.kind() == Kind::Number && text.gap(end) != Gap::Line)
}

impl<'a> Row<'a> {
    pub(super) fn of(text: &'a Text<'_>, value: &'a Found) -> Self {
        let line = text.line(value.tokens.start);
        let is_table = line.clone().any(|at| text.word(at) == "|");
        let tokens = if is_table { line } else { text.sentence(value.tokens.start) };
        let earliest = tokens.start.saturating_sub(REACH);
        let previous = text.values_in(earliest..tokens.start).rfind(|other| other.value.comparable(&value.value));
        let lines = |from: usize| (from..tokens.start).filter(|at| text.gap(*at) == Gap::Line).map(|at| text.line(at));
        let is_rule = |line: &Span| line.clone().all(|at| text.word(at) == "-");
        let heading = lines(earliest).rfind(|line| text.word(line.start) == "#" || is_rule(line)).unwrap_or_default();
        let above = previous
            .map_or(earliest, |other| text.sentence(other.tokens.start).end)
            .max(heading.start)
            .min(tokens.start);
        let is_title = |line: &Span| {
            line.len() <= TITLE_MAX && text.word(line.end - 1) != "." && text.values_in(line.clone()).next().is_none()
        };
        let title = lines(above).rfind(is_title).unwrap_or(heading.clone());
        let cell = tokens.clone().find(|at| ["|", ":"].contains(&text.word(*at)) && *at < value.tokens.start);
        Self {
            value,
            name: [text.keywords(tokens.start..cell.unwrap_or(tokens.start)), text.keywords(title)].concat(),
            words: text.keywords(tokens.clone()),
            context: [text.keywords(heading), text.keywords(above..tokens.end)].concat(),
            tokens,
        }
    }

    /// Whether `label` has a third of the name that sets it apart from the `holders`' words, or most of such words.
    fn is_named(&self, label: &[&str], holders: &[&str]) -> bool {
        let count = |words: &[&str]| {
            let own = words.iter().filter(|word| !has_form(holders, word));
            (own.clone().filter(|word| has_form(label, word)).count(), own.count())
        };
        let (in_name, name_length) = count(&self.name);
        let (in_words, length) = count(&self.words);
        (in_name > 0 && 3 * in_name >= name_length) || 2 * in_words > length
    }
}

pub(super) fn moved(pair: Pair<'_>) -> Vec<Difference> {
    let Pair { original, text, .. } = pair;
    let rows = original.values.iter().filter(|old| !old.weak).take(4 * VALUES_MAX).map(|old| Row::of(original, old));
    let rows = Vec::from_iter(rows);
    let difference = |new: &Found| {
        let (row, words) = of_other_day(pair, &rows, new)
            .or_else(|| of_other_noun(pair, &rows, new))
            .or_else(|| of_other_item(pair, &rows, new))?;
        Some(Change::Replaced(original.span(row), text.span(words)).of(Subject::Value, true))
    };
    text.values.iter().filter(|new| !new.weak).take(VALUES_MAX).filter_map(difference).collect()
}

/// An hour that the table of hours has, but not for the day before it. Or a range of days that takes in one without hours.
fn of_other_day(Pair { original, text, .. }: Pair<'_>, rows: &[Row<'_>], new: &Found) -> Option<(Span, Span)> {
    let days = |row: &Row<'_>| weekdays_in(original, original.line(row.tokens.start));
    let times = |row: &Row<'_>| original.values_in(original.line(row.tokens.start)).filter(|old| is_time(old));
    let hours = rows.iter().filter(|row| days(row) != 0 && times(row).count() >= 2);
    if let Value::Weekdays(range) = new.value {
        let open = hours.fold(0, |all, row| all | days(row));
        let is_closed = |row: &&Row<'_>| {
            original.line(row.tokens.start).any(|at| original.has(at, Class::No)) && days(row) & range & !open != 0
        };
        let is_range = range & open != 0 && new.tokens.len() > 1 && range.count_ones() < 7;
        return Some((rows.iter().find(is_closed).filter(|_| is_range)?.tokens.clone(), new.tokens.clone()));
    }
    let before = text.sentence(new.tokens.start).start..new.tokens.start;
    let day = text.values_in(before).rfind(|day| day.value.kind() == Kind::Weekday)?;
    // in "9 to 5 on Friday, 10 to 2 on Saturday", each day follows its hours
    let leads = text.values_in(text.sentence(new.tokens.start)).next()?.value.kind() == Kind::Weekday;
    let mut of_day = hours.clone().filter(|row| days(row) & weekdays_in(text, day.tokens.clone()) != 0);
    let has_it = |row: &Row<'_>| times(row).any(|old| is_same(&new.value, &old.value));
    let is_moved = leads && is_time(new) && hours.clone().any(has_it) && !of_day.clone().any(has_it);
    Some((of_day.next().filter(|_| is_moved)?.tokens.clone(), day.tokens.start..new.tokens.end))
}

/// "6 tarts" for "6 rolls and 2 tarts".
fn of_other_noun(Pair { original, text, .. }: Pair<'_>, rows: &[Row<'_>], new: &Found) -> Option<(Span, Span)> {
    let noun = counted(text, new)?;
    let counts_it = |row: &Row<'_>| counted(original, row.value).map(|theirs| is_form_of(theirs, noun));
    let mut holders = rows.iter().filter(|row| is_same(&new.value, &row.value.value));
    let other = rows.iter().find(|row| counts_it(row) == Some(true))?;
    let is_moved =
        holders.clone().any(|row| row.tokens == other.tokens) && holders.all(|row| counts_it(row) == Some(false));
    is_moved.then(|| (other.tokens.clone(), new.tokens.start..new.tokens.end + 1))
}

fn of_other_item(Pair { original, text, .. }: Pair<'_>, rows: &[Row<'_>], new: &Found) -> Option<(Span, Span)> {
    let holders = Vec::from_iter(rows.iter().filter(|row| is_same(&new.value, &row.value.value)));
    let held = Vec::from_iter(holders.iter().flat_map(|holder| &holder.context).copied());
    // from the value of its kind before it, to the end of its own clause
    let previous = text.values_in(0..new.tokens.start).rfind(|other| other.value.comparable(&new.value));
    let start = previous.map_or(0, |previous| match text.sentence(previous.tokens.start).end {
        end if end <= new.tokens.start => end,
        _ => previous.tokens.end,
    });
    let said = text.keywords(start..text.clause(new.tokens.start).end);
    let is_foreign = |at: &usize| text.keywords(*at..at + 1).iter().any(|word| !has_form(&held, word));
    let label = text.clause((start..new.tokens.start).rfind(is_foreign)?).start.max(start);
    // numbers must count the same thing
    let is_rival = |holder: &Row<'_>, other: &Row<'_>| {
        let is_alike = match (counted(original, holder.value), counted(original, other.value)) {
            (Some(ours), Some(theirs)) => is_form_of(ours, theirs),
            (None, None) => new.value.kind() != Kind::Number || other.tokens.clone().any(|at| original.word(at) == "|"),
            _ => false,
        };
        is_alike && holder.value.value.comparable(&other.value.value)
    };
    // "twelve pieces for £18" names its row by another value
    let names_holder = text.values_in(start..new.tokens.start).any(|ours| {
        let mut theirs = holders.iter().flat_map(|holder| original.values_in(holder.tokens.clone()));
        ours.value.amount().is_some() && theirs.any(|theirs| is_same(&ours.value, &theirs.value))
    });
    let is_meant = |other: &&Row<'_>| {
        holders.iter().all(|holder| holder.tokens != other.tokens)
            && holders.iter().any(|holder| is_rival(holder, other))
            && other.is_named(&text.keywords(label..new.tokens.start), &held)
            && !said
                .iter()
                .any(|word| holders.iter().any(|row| has_form(&row.name, word)) && !has_form(&other.name, word))
            && !said.iter().any(|word| has_form(&held, word) && !has_form(&other.context, word))
    };
    let first_word = (label..new.tokens.start).find(|at| !text.keywords(*at..at + 1).is_empty())?;
    Some((rows.iter().find(is_meant).filter(|_| !names_holder)?.tokens.clone(), first_word..new.tokens.end))
}
