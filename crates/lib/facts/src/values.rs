//! Reads a text's prices, dates, times and numbers, with the bare hours and short days of opening hours.

use meaning::{Fact, Kind, Unit, Value};

use crate::words::{Class, Word, slice, words};

/// In order. `language` is an ISO 639-1 code, and `None` means that it is guessed.
pub fn read(text: &str, language: Option<&str>) -> Vec<Fact> {
    let mut values = meaning::values(text, language);
    let mut words = words(text);
    if language.is_none() {
        add_short_days(text, &words, &mut values);
    }
    words.retain(|word| !is_inside(&values, word.span.start));
    read_bare_times(text, &words, &mut values);
    values
}

/// As [`Value::follows`].
pub fn follows(stated: &Value, known: &Value) -> bool {
    stated.follows(known)
}

/// Adds the short days that could also be words: "So 9–12" and the first of "Sat and Sun".
fn add_short_days(text: &str, words: &[Word], values: &mut Vec<Fact>) {
    let is_day = |found: &Fact| found.value.kind() == Kind::Weekday;
    for (at, word) in words.iter().enumerate().filter(|(_, word)| (2..=3).contains(&word.span.len())) {
        let Some(next) = words.iter().skip(at + 1).find(|next| !next.is(Class::Conjunction)) else { break };
        let position = values.partition_point(|found| found.span.end <= word.span.start);
        let leads = values.get(position).filter(|found| found.span.start == next.span.start);
        let short = slice(text, word.span.clone());
        let gap = slice(text, word.span.end..next.span.start);
        let starts_hours = at == 0
            && (leads.is_some_and(|found| found.value.kind() == Kind::Time) || next.is(Class::Close))
            && !gap.contains(',');
        let starts_list = leads.is_some_and(is_day) && !gap.trim().is_empty() && !gap.contains(['.', '!', '?', '\n']);
        let is_unread = values.get(position).is_none_or(|found| found.span.start >= word.span.end);
        if (starts_hours || starts_list) && is_unread && short.starts_with(char::is_uppercase) {
            let day = ["en", "de"].into_iter().flat_map(|language| meaning::values(short, Some(language))).find(is_day);
            values.splice(position..position, day.map(|day| Fact { span: word.span.clone(), ..day }));
        }
    }
}

/// The numbers of "open until 6" and "Monday 9–17" are times.
fn read_bare_times(text: &str, words: &[Word], values: &mut [Fact]) {
    let mut previous: Option<Fact> = None;
    for found in values {
        let (before, after) = words.split_at(words.partition_point(|word| word.span.start < found.span.start));
        if let Value::Amount(number @ 0.0..=24.0, Unit::None) = found.value {
            let leads = [Class::Preposition, Class::End, Class::Link, Class::Stop];
            let anchor = before.iter().rev().take(3).find(|word| !word.is_any(&leads));
            let follows_day = previous.as_ref().is_some_and(|last| {
                matches!(last.value.kind(), Kind::Weekday | Kind::Time)
                    && anchor.is_none_or(|word| word.span.start < last.span.start)
                    && !slice(text, last.span.end..found.span.start).contains(['.', '!', '?', '\n'])
            });
            let counts =
                after.first().is_some_and(|word| word.is_name() && slice(text, found.span.end..word.span.start) == " ");
            if !counts && (follows_day || anchor.is_some_and(|word| word.is_any(&[Class::Open, Class::Close]))) {
                let minutes = (number.trunc() * 60.0 + number.fract() * 100.0).round() as u32 % 1_440;
                found.value = Value::Time { minutes, ambiguous: number < 13.0 };
            }
        }
        previous = Some(found.clone());
    }
}

pub(crate) fn is_inside(values: &[Fact], at: usize) -> bool {
    values.get(values.partition_point(|found| found.span.end <= at)).is_some_and(|found| found.span.contains(&at))
}
