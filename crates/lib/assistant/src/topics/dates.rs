//! Until when a text is worth posting.

use days::{Form, Guess};
use jiff::ToSpan as _;
use jiff::civil::Date;

use super::phrases::Phrases;

/// An earlier year is history, and no forgotten announcement.
const PAST_YEARS: i16 = 20;
/// Words that make a past date part of a story.
const HISTORY: &str = "since, founded, established, opened, born, won, seit, gegründet, eröffnet, gewonnen, fundad*, \
    depuis, fondé*, desde, créé*, sinds, dal, began, started";

/// The last day that a text is about, if it has one. `stored` is when the text was read or written, and settles missing years.
pub fn last_day(text: &str, language: &str, stored: Date) -> Option<Date> {
    let last = |guess: Guess| {
        let ends = guess.readings.iter().map(|(_, last)| *last);
        match guess.form {
            // a page is older than it seems, so the earlier reading is the safe one
            Form::Date { .. } | Form::Month { has_year: true } => ends.min(),
            Form::Relative => {
                let is_month = guess
                    .readings
                    .iter()
                    .any(|(first, last)| first.first_of_month() == *first && last.last_of_month() == *last);
                let last = if is_month { stored.last_of_month() } else { stored.saturating_add(1.day()) };
                // "call us today" names no day
                ends.max().filter(|end| *end > stored || is_month).map(|end| end.min(last))
            }
            Form::Month { has_year: false } | Form::Weekday | Form::Length => None,
        }
    };
    let days = days::read(text, Some(language), stored).guesses().into_iter().filter_map(last);
    days.max().filter(|last| *last >= stored || !Phrases::of(text).has(HISTORY))
}

/// Whether the latest year that a text names is over, and the text isn't telling a story.
pub(crate) fn names_past_year(text: &str, day: Date) -> bool {
    let numbers = text.split(|letter: char| !letter.is_ascii_digit()).filter(|number| number.len() == 4);
    let years = numbers.filter_map(|number| number.parse::<i16>().ok());
    let latest = years.filter(|year| (day.year() - PAST_YEARS..day.year() + PAST_YEARS).contains(year)).max();
    latest.is_some_and(|year| year < day.year()) && !Phrases::of(text).has(HISTORY)
}
