//! Reads days and times as people say them, so that a model can pass the user's words on instead of working out dates.

pub use days::Direction;
use days::{Form, Guess};
use jiff::ToSpan as _;
use jiff::civil::{Date, DateTime, Time};
use meaning::{Fact, Unit, Value};

use crate::words::words;

const LANGUAGES: [&str; 7] = ["en", "de", "es", "fr", "pt", "it", "nl"];
/// Up to this many words, a text's language can't be guessed.
const SHORT: usize = 5;
/// The beginnings of words.
const LATER: [&str; 4] = ["later", "später", "tard", "después"];
const EARLIER: [&str; 4] = ["earlier", "früher", "tôt", "antes"];
const AT: [&str; 6] = ["at", "um", "à", "às", "las", "alle"];

/// The first and the last day that a text names.
pub fn days(text: &str, today: Date, direction: Direction) -> Option<(Date, Date)> {
    let guesses = days::guess(text, today, direction);
    let of = |wanted: fn(Form) -> bool| {
        let named = guesses.iter().filter(|guess| wanted(guess.form)).filter_map(likeliest);
        named.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)))
    };
    let year = || {
        let year = words(text).iter().filter_map(|word| word.parse().ok()).find(|year| (2000..2200).contains(year))?;
        Date::new(year, 1, 1).ok().map(|first| (first, first.last_of_year()))
    };
    of(|form| matches!(form, Form::Date { .. } | Form::Month { .. }))
        .or_else(|| of(|form| form != Form::Length))
        .or_else(|| guesses.first().and_then(likeliest))
        .or_else(year)
}

/// The time of day that a text names.
pub fn time(text: &str) -> Option<Time> {
    if let Ok(local) = text.trim().trim_end_matches('Z').parse::<DateTime>() {
        return text.contains(':').then(|| local.time());
    }
    let (minutes, ambiguous) = readings(text).flatten().find_map(|fact| match fact.value {
        Value::Time { minutes, ambiguous } => Some((minutes, ambiguous)),
        Value::Amount(hour, Unit::None) if hour.fract() == 0.0 && follows(text, &fact, &AT) => {
            Some(((hour as u32).saturating_mul(60), true))
        }
        _ => None,
    })?;
    // nobody means night by "at 4"
    let minutes = if ambiguous && minutes < 7 * 60 { minutes + 12 * 60 } else { minutes };
    Time::new(i8::try_from(minutes / 60).ok()?, i8::try_from(minutes % 60).ok()?, 0, 0).ok()
}

/// The day to which a post of the day `from` is moved. A weekday is the later one of the post's week, or else the nearest.
pub fn moved_to(text: &str, from: Date, today: Date) -> Option<Date> {
    let sign = i64::from(has_word(text, &LATER)) - i64::from(has_word(text, &EARLIER));
    let guesses = days::guess(text, today, Direction::Future);
    let length = guesses.iter().find(|guess| guess.form == Form::Length).and_then(likeliest);
    if let Some((first, last)) = length.filter(|_| sign != 0) {
        return Some(add(from, sign * (i64::from((last - first).get_days()) + 1)));
    }
    let (first, last) = days(text, today, Direction::Future)?;
    if !guesses.is_empty() && guesses.iter().all(|guess| guess.form == Form::Weekday) {
        let step = first.weekday().to_monday_zero_offset() - from.weekday().to_monday_zero_offset();
        let day = add(from, step.into());
        return Some(if step < -3 || step == 0 || day < today { add(day, 7) } else { day });
    }
    let same_weekday = first.series(1.day()).take_while(|day| *day <= last).find(|day| day.weekday() == from.weekday());
    Some(same_weekday.unwrap_or(first))
}

/// As a model is shown a day. [`days`] reads it back.
pub fn written(date: Date, today: Date) -> String {
    let is_near = (add(today, -60)..=add(today, 60)).contains(&date);
    date.strftime(if is_near { "%A %-d %B" } else { "%A %-d %B %Y" }).to_string()
}

fn readings(text: &str) -> impl Iterator<Item = Vec<Fact>> {
    let others = LANGUAGES.into_iter().filter(|_| text.split_whitespace().nth(SHORT).is_none()).map(Some);
    std::iter::once(None).chain(others).map(|language| meaning::values(text, language))
}

fn likeliest(guess: &Guess) -> Option<(Date, Date)> {
    guess.readings.first().copied()
}

fn add(date: Date, days: i64) -> Date {
    date.saturating_add(days.days())
}

fn has_word(text: &str, beginnings: &[&str]) -> bool {
    words(text)
        .iter()
        .any(|word| beginnings.iter().any(|start| word.starts_with(start) && word.len() < start.len() + 5))
}

fn follows(text: &str, fact: &Fact, wanted: &[&str]) -> bool {
    words(text.get(..fact.span.start).unwrap_or_default()).last().is_some_and(|word| wanted.contains(&word.as_str()))
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::Direction::{Future, Past};
    use super::*;

    /// A Thursday.
    const TODAY: Date = date(2026, 12, 31);

    #[test]
    fn days_are_read_as_people_say_them() {
        let cases = [
            ("tomorrow", Future, "2027-01-01 2027-01-01"),
            ("Friday's posts", Future, "2027-01-01 2027-01-01"),
            ("Friday", Past, "2026-12-25 2026-12-25"),
            ("last Thursday", Future, "2026-12-24 2026-12-24"),
            ("next_week", Future, "2027-01-04 2027-01-10"),
            ("Friday next week", Future, "2027-01-08 2027-01-08"),
            ("this weekend", Future, "2027-01-02 2027-01-03"),
            ("letzten Monat", Past, "2026-11-01 2026-11-30"),
            ("la semaine prochaine", Future, "2027-01-04 2027-01-10"),
            ("mañana", Future, "2027-01-01 2027-01-01"),
            ("in the last 30 days", Past, "2026-12-02 2026-12-31"),
            ("in 3 days", Future, "2027-01-03 2027-01-03"),
            ("March", Past, "2026-03-01 2026-03-31"),
            ("Sunday 10 January at 10 am", Future, "2027-01-10 2027-01-10"),
            ("5 March 2040", Future, "2040-03-05 2040-03-05"),
            ("2040-03-02T09:30 to 2040-03-05", Future, "2040-03-02 2040-03-05"),
            ("How did last year go?", Past, "2025-01-01 2025-12-31"),
            ("2025", Past, "2025-01-01 2025-12-31"),
            ("What may I post about the sun?", Future, ""),
            ("whenever", Future, ""),
        ];
        let read = |text, direction| days(text, TODAY, direction).map(|(from, to)| format!("{from} {to}"));
        let found = cases.map(|(text, direction, _)| (text, read(text, direction).unwrap_or_default()));
        assert_eq!(found, cases.map(|(text, _, expected)| (text, expected.to_owned())));
    }

    #[test]
    fn times_are_read_as_people_say_them() {
        let cases = [
            ("Monday at 4", "16:00:00"),
            ("Friday 6 pm", "18:00:00"),
            ("Montag um 9 Uhr", "09:00:00"),
            ("2040-03-02 04:30", "04:30:00"),
            ("2040-03-02T09:30:00Z", "09:30:00"),
            ("2040-03-02", ""),
            ("10 January", ""),
        ];
        let found = cases.map(|(text, _)| (text, time(text).map(|time| time.to_string()).unwrap_or_default()));
        assert_eq!(found, cases.map(|(text, expected)| (text, expected.to_owned())));
    }

    #[test]
    fn a_post_moves_to_the_weekday_that_is_near_it() {
        let (friday, monday) = (date(2027, 1, 15), date(2027, 1, 11));
        let cases = [
            (friday, "Monday"),
            (friday, "Thursday"),
            (monday, "Friday"),
            (friday, "next week"),
            (monday, "2 days later"),
        ];
        let found = cases.map(|(from, text)| moved_to(text, from, TODAY).map(Date::day));
        assert_eq!(found, [18, 14, 15, 8, 13].map(Some));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 100, ..ProptestConfig::default() })]
        #[test]
        fn a_written_day_is_read_back(offset in -800..800_i64, is_past: bool) {
            let day = add(TODAY, offset);
            let direction = if is_past && offset <= 0 { Past } else { Future };
            prop_assert_eq!(days(&written(day, TODAY), TODAY, direction), Some((day, day)));
        }

        #[test]
        fn any_text_gives_days_in_order(text in "(\\PC{0,4}|[0-9:./-]{1,10}| at | last | in | years | Friday | May ){0,6}") {
            prop_assert!(days(&text, TODAY, Past).is_none_or(|(from, to)| from <= to));
            let _ = (time(&text), moved_to(&text, TODAY, TODAY));
        }
    }
}
