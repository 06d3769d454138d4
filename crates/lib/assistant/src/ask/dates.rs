//! Reads days and times as people say them, so that a model can pass the user's words on instead of working out dates.

use jiff::ToSpan as _;
use jiff::civil::{Date, DateTime, Time};
use meaning::{Fact, Unit, Value};

use crate::words::words;

const LANGUAGES: [&str; 7] = ["en", "de", "es", "fr", "pt", "it", "nl"];
/// Up to this many words, a text's language can't be guessed.
const SHORT: usize = 5;
/// The beginnings of words.
const LAST: [&str; 10] =
    ["last", "past", "previous", "letzt", "vergangen", "pasad", "passad", "derni", "últim", "scors"];
const NEXT: [&str; 6] = ["next", "nächst", "kommend", "próxim", "prochain", "prossim"];
const LATER: [&str; 4] = ["later", "später", "tard", "después"];
const EARLIER: [&str; 4] = ["earlier", "früher", "tôt", "antes"];
const IN: [&str; 4] = ["in", "en", "dans", "em"];
const AT: [&str; 6] = ["at", "um", "à", "às", "las", "alle"];
const DAY_S: f64 = 86_400.0;

/// Which Friday or which March is meant, unless the words say so.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    Past,
    Future,
}

/// The first and the last day that a text names.
pub fn days(text: &str, today: Date, direction: Direction) -> Option<(Date, Date)> {
    let exact = text.split(|letter: char| !letter.is_ascii_digit() && letter != '-').filter(|word| word.len() == 10);
    let exact = exact.filter_map(|word| word.parse::<Date>().ok()).map(|date| (date, date));
    // at the start of a sentence, "March" and "May" would be taken for verbs
    let text = format!("for {}", text.replace('_', " "));
    union(exact).or_else(|| readings(&text).find_map(|facts| named_days(&text, &facts, today, direction)))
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
    if let Some(days) = readings(text).flatten().find_map(|fact| length(&fact)).filter(|_| sign != 0) {
        return Some(add(from, sign * days));
    }
    let (first, last) = days(text, today, Direction::Future)?;
    let only_weekday = |facts: Vec<Fact>| {
        facts.iter().any(|fact| matches!(fact.value, Value::Weekdays(_)))
            && facts.iter().all(|fact| !matches!(fact.value, Value::Date { .. } | Value::Period(_)))
    };
    if readings(text).any(only_weekday) && !has_word(text, &NEXT) {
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

fn named_days(text: &str, facts: &[Fact], today: Date, direction: Direction) -> Option<(Date, Date)> {
    let values = || facts.iter().map(|fact| &fact.value);
    let (is_last, is_next) = (has_word(text, &LAST), has_word(text, &NEXT));
    let is_past = is_last || (direction == Direction::Past && !is_next);
    let year = values().find_map(|value| match value {
        Value::Amount(year, Unit::None) if (2000.0..2200.0).contains(year) => Some(*year as i16),
        _ => None,
    });
    let dates = union(values().filter_map(|value| match value {
        Value::Date { month, day, .. } => date(year, *month, *day, today, is_past),
        _ => None,
    }));
    let periods = union(values().filter_map(|value| match value {
        Value::Period(name) => period(name, today),
        _ => None,
    }));
    let week = periods.filter(|(from, to)| add(*from, 6) == *to);
    let weekdays = union(values().filter_map(|value| match (value, week) {
        (Value::Weekdays(mask), Some((monday, _))) => run_of(*mask, monday, 1),
        (Value::Weekdays(mask), None) if is_past => run_of(*mask, add(today, -i64::from(is_last)), -1),
        (Value::Weekdays(mask), None) => run_of(*mask, add(today, is_next.into()), 1),
        _ => None,
    }));
    let counted = facts.iter().find_map(|fact| {
        let days = length(fact)?;
        Some(match (is_past, follows(text, fact, &IN)) {
            (true, _) => (add(today, 1 - days), today),
            (false, true) => (add(today, days), add(today, days)),
            (false, false) => (today, add(today, days - 1)),
        })
    });
    let relative = union(periods.filter(|_| week.is_none() || weekdays.is_none()).into_iter().chain(weekdays));
    let whole_year = || Some((Date::new(year?, 1, 1).ok()?, Date::new(year?, 12, 31).ok()?));
    dates.or(relative).or(counted).or_else(whole_year)
}

/// In days.
fn length(fact: &Fact) -> Option<i64> {
    match fact.value {
        Value::Amount(count, Unit::Measure { dimension: "time", factor }) if factor >= DAY_S => {
            Some((count * factor / DAY_S).round().clamp(1.0, 3_660.0) as i64)
        }
        _ => None,
    }
}

fn date(year: Option<i16>, month: u32, day: Option<u32>, today: Date, is_past: bool) -> Option<(Date, Date)> {
    let (month, first) = (i8::try_from(month).ok()?, i8::try_from(day.unwrap_or(1)).ok()?);
    let earliest = add(today, if is_past { -330 } else { -120 });
    let date = match year {
        Some(year) => Date::new(year, month, first).ok()?,
        None => (-1..=1)
            .filter_map(|step| Date::new(today.year() + step, month, first).ok())
            .find(|date| *date >= earliest)?,
    };
    Some((date, if day.is_some() { date } else { date.last_of_month() }))
}

fn period(name: &str, today: Date) -> Option<(Date, Date)> {
    let (which, unit) = match name {
        "today" => ("this", "day"),
        "tomorrow" => ("next", "day"),
        "yesterday" => ("last", "day"),
        "in two days" => return Some((add(today, 2), add(today, 2))),
        _ => name.split_once(' ')?,
    };
    let step: i64 = i64::from(which == "next") - i64::from(which == "last");
    let monday = add(today, 7 * step - i64::from(today.weekday().to_monday_zero_offset()));
    let (month, year) = (today.saturating_add(step.months()), today.saturating_add(step.years()));
    match unit {
        "day" => Some((add(today, step), add(today, step))),
        "week" => Some((monday, add(monday, 6))),
        "month" => Some((month.first_of_month(), month.last_of_month())),
        "year" => Some((year.first_of_year(), year.last_of_year())),
        _ => None,
    }
}

/// The first days in a row that are in `mask`, going from `start` in steps of one day.
fn run_of(mask: u8, start: Date, step: i64) -> Option<(Date, Date)> {
    let is_in = |day: &Date| mask & (1 << day.weekday().to_monday_zero_offset()) != 0;
    let days = (0..14).map(|count| add(start, count * step)).skip_while(|day| !is_in(day));
    union(days.take_while(is_in).take(7).map(|day| (day, day)))
}

fn union(ranges: impl Iterator<Item = (Date, Date)>) -> Option<(Date, Date)> {
    ranges.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)))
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
