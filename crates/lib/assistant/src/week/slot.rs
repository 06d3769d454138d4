//! Reads the slot that a writer names. The brief asks for `YYYY-MM-DD HH:MM`, and chats also answer in their user's own form.

use days::{Direction, Form, Guess};
use jiff::civil::{Date, Time};
use meaning::Value;

/// Characters. A longer text is no slot.
const SLOT_MAX: usize = 80;
/// Those whose times `meaning` reads.
const LANGUAGES: [&str; 7] = ["en", "de", "es", "fr", "pt", "it", "nl"];

/// Without a week to be near to, only a date with its year is a day.
fn day(guess: &Guess, near: Option<Date>) -> Option<Date> {
    let (day, _) = *guess.readings.first()?;
    match (guess.form, near) {
        (Form::Date { .. }, Some(near)) => {
            let is_same_digits =
                |other: &Date| *other == day || (other.day(), other.month()) == (day.month(), day.day());
            let days = guess.readings.iter().map(|(first, _)| *first).filter(is_same_digits);
            days.min_by_key(|day| near.duration_until(*day).abs())
        }
        (Form::Date { has_year: true, .. }, None) | (Form::Weekday, Some(_)) => Some(day),
        _ => None,
    }
}

fn time(values: &[Value]) -> Option<Time> {
    values.iter().find_map(|value| match *value {
        Value::Time { minutes, .. } => {
            Time::new((minutes / 60).try_into().ok()?, (minutes % 60).try_into().ok()?, 0, 0).ok()
        }
        _ => None,
    })
}

/// `HH:MM` right at the start, whatever seconds or offset follow, unless it is of a twelve-hour clock.
fn leading_time(text: &str) -> Option<Time> {
    let text = text.trim_start();
    let is_of_twelve = text.to_lowercase().contains('m');
    text.get(..5)?.parse().ok().filter(|_| !is_of_twelve)
}

/// The day and the time, as far as they can be read. Of several readings, the one that is nearest to the week from `first` counts.
pub(super) fn read(slot: &str, first: Option<Date>) -> (Option<Date>, Option<Time>) {
    if slot.chars().nth(SLOT_MAX).is_some() {
        return (None, None);
    }
    let guesses = days::guess(slot, first.unwrap_or_default(), Direction::Future);
    let guess = guesses.iter().min_by_key(|guess| !matches!(guess.form, Form::Date { .. }));
    let span = guess.map_or(0..0, |guess| guess.span.clone());
    let after = slot.get(span.end..).unwrap_or_default().trim_start_matches(['T', '日']);
    let rest = format!("{} {after}", slot.get(..span.start).unwrap_or_default());
    let facts = LANGUAGES.into_iter().flat_map(|language| meaning::values(&rest, Some(language)));
    let values: Vec<Value> = facts.map(|fact| fact.value).collect();
    (guess.and_then(|guess| day(guess, first)), leading_time(&rest).or_else(|| time(&values)))
}
