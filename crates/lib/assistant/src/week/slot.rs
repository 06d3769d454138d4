//! Reads the slot that a writer names. The brief asks for `YYYY-MM-DD HH:MM`, and chats also answer in their user's own form.

use jiff::ToSpan as _;
use jiff::civil::{Date, Time};
use meaning::Value;

/// Characters. A longer text is no slot.
const SLOT_MAX: usize = 80;
/// Those whose months and weekdays `meaning` reads.
const LANGUAGES: [&str; 7] = ["en", "de", "es", "fr", "pt", "it", "nl"];
/// What parts the numbers of a date.
const SEPARATORS: [char; 5] = ['-', '/', '.', '年', '月'];

/// A run of digits, and what follows it up to the next one.
#[derive(Clone, Copy)]
struct Number<'a> {
    start: usize,
    digits: &'a str,
    gap: &'a str,
}

impl Number<'_> {
    fn small(self) -> Option<i8> {
        self.digits.parse().ok().filter(|_| self.digits.len() <= 2)
    }

    fn year(self) -> Option<i16> {
        self.digits.parse().ok().filter(|_| self.digits.len() == 4)
    }

    fn is_parted(self) -> bool {
        self.gap.trim_end().strip_prefix(SEPARATORS) == Some("")
    }
}

fn numbers(text: &str) -> Vec<Number<'_>> {
    let mut numbers = Vec::new();
    let mut rest = text.trim_start_matches(|letter: char| !letter.is_ascii_digit());
    while !rest.is_empty() {
        let after = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let next = after.trim_start_matches(|letter: char| !letter.is_ascii_digit());
        let digits = rest.strip_suffix(after).unwrap_or_default();
        let gap = after.strip_suffix(next).unwrap_or_default();
        numbers.push(Number { start: text.len() - rest.len(), digits, gap });
        rest = next;
    }
    numbers
}

/// The days that three numbers can mean.
fn readings([first, second, third]: [Number<'_>; 3]) -> Option<Vec<Date>> {
    let middle = second.small().filter(|_| first.is_parted() && second.is_parted())?;
    if let Some(year) = first.year() {
        return Some(vec![Date::new(year, middle, third.small()?).ok()?]);
    }
    // "16.01. 10:00" has no year
    let short_year = third.small().filter(|_| second.gap == first.gap && !second.gap.ends_with(' '));
    let year = third.year().or_else(|| Some(2000 + i16::from(short_year?)))?;
    let start = first.small()?;
    let days = [Date::new(year, middle, start), Date::new(year, start, middle)];
    Some(Vec::from_iter(days.into_iter().flatten())).filter(|days| !days.is_empty())
}

/// The days that a date in digits can mean, and the text without it.
fn in_digits(text: &str) -> Option<(Vec<Date>, String)> {
    numbers(text).windows(3).find_map(|three| {
        let [first, second, third] = <[Number<'_>; 3]>::try_from(three).ok()?;
        let days = readings([first, second, third])?;
        let after = text.get(third.start + third.digits.len()..)?.trim_start_matches(['T', '日']);
        Some((days, format!("{} {after}", text.get(..first.start)?)))
    })
}

/// The days that a month and a day can mean: in the year that the text names, or else around `near`.
fn in_words(text: &str, values: &[Value], near: Option<Date>) -> Vec<Date> {
    let years = match (numbers(text).into_iter().find_map(Number::year), near) {
        (Some(year), _) => vec![year],
        (None, Some(near)) => vec![near.year(), near.year() + 1, near.year() - 1],
        (None, None) => Vec::new(),
    };
    let mut days = Vec::new();
    for value in values {
        let Value::Date { month, day: Some(day), ambiguous } = *value else { continue };
        for (month, day) in [Some((month, day)), ambiguous.then_some((day, month))].into_iter().flatten() {
            let date = |year: &i16| Date::new(*year, month.try_into().ok()?, day.try_into().ok()?).ok();
            days.extend(years.iter().filter_map(date));
        }
    }
    days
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
    let (mut days, rest) = in_digits(slot).unwrap_or_else(|| (Vec::new(), slot.to_owned()));
    let facts = LANGUAGES.into_iter().flat_map(|language| meaning::values(&rest, Some(language)));
    let values: Vec<Value> = facts.map(|fact| fact.value).collect();
    if days.is_empty() {
        days = in_words(&rest, &values, first);
    }
    let weekdays = values.iter().find_map(|value| match *value {
        Value::Weekdays(days) if days.count_ones() == 1 => Some(days),
        _ => None,
    });
    let is_that_weekday = |day: &Date| weekdays == Some(1 << day.weekday().to_monday_zero_offset());
    if days.is_empty() {
        days.extend(first.and_then(|first| first.series(1.day()).take(7).find(is_that_weekday)));
    }
    let distance = |day: &Date| first.map(|first| first.duration_until(*day).abs());
    let day = days.into_iter().min_by_key(|day| (distance(day), !is_that_weekday(day)));
    (day, leading_time(&rest).or_else(|| time(&values)))
}
