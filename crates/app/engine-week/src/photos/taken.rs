//! When a photo was taken. Messengers remove the capture time, but most put a date in the file's name.

use jiff::civil::{Date, DateTime, Time};

/// The local time, and whether it is an estimate.
pub(super) fn time(captured: Option<&str>, name: &str, modified: DateTime, now: DateTime) -> (DateTime, bool) {
    let read = |text| find(text).filter(|(day, _)| (1990..=now.year() + 1).contains(&day.year()));
    match (captured.and_then(read), read(name)) {
        (Some((day, Some(time))), _) => (day.to_datetime(time), false),
        (_, Some((day, Some(time)))) => (day.to_datetime(time), true),
        (_, Some((day, None))) if day != modified.date() => (day.at(12, 0, 0, 0), true),
        _ => (modified, true),
    }
}

/// Reads `2026:05:03 10:11:12`, `PXL_20260503_101112345`, `IMG-20260503-WA0007` and `Image 2026-05-03 at 9.11.12 PM`.
fn find(text: &str) -> Option<(Date, Option<Time>)> {
    let numbers: Vec<&str> = text.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty()).collect();
    let (day, rest) = (0..numbers.len()).find_map(|start| date(numbers.get(start..)?))?;
    let says = |word| text.split(|c: char| !c.is_ascii_alphabetic()).any(|other| other == word);
    let time = clock(&rest).and_then(|[hour, minute, second]| {
        let hour = if says("AM") || says("PM") { hour % 12 + 12 * i8::from(says("PM")) } else { hour };
        Time::new(hour, minute, second, 0).ok()
    });
    Some((day, time))
}

/// Also returns the numbers that follow it.
fn date<'a>(numbers: &[&'a str]) -> Option<(Date, Vec<&'a str>)> {
    let (year, month, day, rest) = match *numbers {
        [year, month, day, ref rest @ ..] if year.len() == 4 => (year, month, day, rest.to_vec()),
        [all, ref rest @ ..] if matches!(all.len(), 8 | 14 | 17) => {
            let rest = if all.len() == 8 { rest.to_vec() } else { vec![all.get(8..)?] };
            (all.get(..4)?, all.get(4..6)?, all.get(6..8)?, rest)
        }
        _ => return None,
    };
    Some((Date::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()?, rest))
}

fn clock(numbers: &[&str]) -> Option<[i8; 3]> {
    let (hour, minute, second) = match *numbers {
        [all, ..] if matches!(all.len(), 6 | 9) => (all.get(..2)?, all.get(2..4)?, all.get(4..6)?),
        [hour, minute, second, ..] if hour.len() <= 2 => (hour, minute, second),
        _ => return None,
    };
    Some([hour.parse().ok()?, minute.parse().ok()?, second.parse().ok()?])
}
