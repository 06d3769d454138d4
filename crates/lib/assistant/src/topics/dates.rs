//! Until when a text is worth posting.

use jiff::ToSpan as _;
use jiff::civil::Date;
use meaning::{Fact, Unit, Value};

use super::phrases::Phrases;

/// A date without a year lies at most this many days after its text was stored. Otherwise it is last year's.
const AHEAD_DAYS: i64 = 240;
/// An earlier year is history, and no forgotten announcement.
const PAST_YEARS: i16 = 20;
/// Bytes between a date and its weekday or year.
const NEAR: usize = 6;
/// Words that make a past date part of a story.
const HISTORY: &str = "since, founded, established, opened, born, won, seit, gegründet, eröffnet, gewonnen, fundad*, \
    depuis, fondé*, desde, créé*, sinds, dal, began, started";

/// The last day that a text is about, if it has one. `stored` is when the text was read or written, and settles missing years.
pub fn last_day(text: &str, language: &str, stored: Date) -> Option<Date> {
    let values = meaning::values(text, Some(language));
    let days = values.iter().filter_map(|fact| match fact.value {
        Value::Date { month, day: Some(day), ambiguous } => {
            // of the two readings of 3/4, the earlier one is safe
            let readings = [Some((month, day)), ambiguous.then_some((day, month))].into_iter().flatten();
            readings.filter_map(|(month, day)| resolve(&values, fact, month, day, stored)).min()
        }
        Value::Date { month, day: None, .. } => {
            Date::new(year_of(&values, fact)?, i8::try_from(month).ok()?, 1).ok().map(Date::last_of_month)
        }
        Value::Period("tomorrow" | "this week" | "next week") => Some(stored.saturating_add(1.day())),
        Value::Period("this month" | "next month") => Some(stored.last_of_month()),
        _ => None,
    });
    days.max().filter(|last| *last >= stored || !Phrases::of(text).has(HISTORY))
}

/// Whether the latest year that a text names is over, and the text isn't telling a story.
pub(crate) fn names_past_year(text: &str, day: Date) -> bool {
    let numbers = text.split(|letter: char| !letter.is_ascii_digit()).filter(|number| number.len() == 4);
    let years = numbers.filter_map(|number| number.parse::<i16>().ok());
    let latest = years.filter(|year| (day.year() - PAST_YEARS..day.year() + PAST_YEARS).contains(year)).max();
    latest.is_some_and(|year| year < day.year()) && !Phrases::of(text).has(HISTORY)
}

fn weekdays_of(values: &[Fact], of: &Fact) -> Option<u8> {
    let before = |other: &&Fact| (other.span.end..=other.span.end + NEAR).contains(&of.span.start);
    values.iter().filter(before).find_map(|other| match other.value {
        Value::Weekdays(days) => Some(days),
        _ => None,
    })
}

fn year(fact: &Fact) -> Option<i16> {
    match fact.value {
        Value::Amount(number, Unit::None) if (1800.0..2200.0).contains(&number) && number.fract() == 0.0 => {
            Some(number as i16)
        }
        _ => None,
    }
}

fn year_of(values: &[Fact], of: &Fact) -> Option<i16> {
    values.iter().filter(|fact| (of.span.start..=of.span.end + NEAR).contains(&fact.span.start)).find_map(year)
}

pub(crate) fn resolve(values: &[Fact], fact: &Fact, month: u32, day: u32, stored: Date) -> Option<Date> {
    let (month, day) = (i8::try_from(month).ok()?, i8::try_from(day).ok()?);
    if let Some(year) = year_of(values, fact) {
        return Date::new(year, month, day).ok();
    }
    let weekdays = weekdays_of(values, fact);
    let latest = stored.saturating_add(AHEAD_DAYS.days());
    let days = [1, 0, -1, -2].into_iter().filter_map(|years| Date::new(stored.year() + years, month, day).ok());
    let mut latest_first = days.filter(|one| *one <= latest);
    match weekdays {
        // if no recent year has the day on that weekday, it is older
        Some(weekdays) => {
            let mut matching = latest_first.clone();
            matching
                .find(|one| weekdays & (1 << one.weekday().to_monday_zero_offset()) != 0)
                .or(latest_first.next_back())
        }
        None => latest_first.next(),
    }
}
