//! Times of day and time zones as people and spreadsheets write them.

use jiff::SignedDuration;
use jiff::civil::Time;
use jiff::tz::{Offset, TimeZone};

use crate::text::fold;

/// A time of day, and the zone or offset that was written with it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Clock {
    pub time: Time,
    pub zone: Option<TimeZone>,
}

/// Reads `9:30`, `09:30:00.000`, `9.30`, `0930`, `9:30 p.m.`, `9h30`, `9 Uhr`, `17:00+05:30`, `9am ET` or a fraction of a day.
pub fn parse(value: &str) -> Option<Clock> {
    let value = fold(value);
    if let Some(fraction) = value.strip_prefix("0.").or_else(|| value.strip_prefix("0,"))
        && fraction.bytes().all(|byte| byte.is_ascii_digit())
    {
        // 0.25 is six in the morning to a spreadsheet, and 25 past midnight to a person
        let is_ambiguous = fraction.len() == 2 && fraction < "60";
        return of_fraction(fraction).filter(|_| !is_ambiguous).map(|time| Clock { time, zone: None });
    }
    written(&value)
}

/// The decimals of a serial date, to the nearest minute: they are often cut short.
pub(crate) fn of_fraction(decimals: &str) -> Option<Time> {
    let minutes = (format!("0.{decimals}").parse::<f64>().ok()? * 1_440.0).round().min(1_439.0);
    Time::midnight().checked_add(SignedDuration::try_from_secs_f64(minutes * 60.0).ok()?).ok()
}

pub(crate) fn digits(text: &str) -> (&str, &str) {
    text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()))
}

/// `value` is folded.
pub(crate) fn written(value: &str) -> Option<Clock> {
    let value = match value {
        "noon" | "12 noon" => "12:00",
        "midnight" => "0:00",
        other => other,
    };
    let (first, mut rest) = digits(value);
    let mut next = |signs: &[char]| {
        let (number, after) = digits(rest.strip_prefix(signs)?);
        (number.len() == 2).then(|| {
            rest = after;
            number
        })
    };
    let (hour, minute, second) = match first.len() {
        1 | 2 => {
            let minute = next(&[':', '.', 'h', '時', '时']);
            (first, minute, minute.and_then(|_| next(&[':', '.'])))
        }
        3 | 4 => (first.get(..first.len() - 2)?, first.get(first.len() - 2..), None),
        6 => (first.get(..2)?, first.get(2..4), first.get(4..)),
        _ => return None,
    };
    if second.is_some() {
        rest = rest.strip_prefix(['.', ',']).map_or(rest, |fraction| digits(fraction).1);
    }
    let marks =
        [("am", 0), ("a.m.", 0), ("a.m", 0), ("a. m.", 0), ("pm", 12), ("p.m.", 12), ("p.m", 12), ("p. m.", 12)];
    let word =
        |mark: &str| rest.trim_start().strip_prefix(mark).filter(|after| !after.starts_with(char::is_alphabetic));
    let half = marks.into_iter().find_map(|(mark, half)| Some((word(mark)?, half)));
    let unit = ["uhr", "hrs", "h", "o'clock", "分", "時", "时"].into_iter().find_map(word);
    let hour: i8 = hour.parse().ok()?;
    let (hour, rest) = match (half, unit) {
        (Some((rest, half)), _) if (1..=12).contains(&hour) => (hour % 12 + half, rest),
        (Some(_), _) => return None,
        (None, Some(rest)) => (hour, rest),
        (None, None) => (minute.map(|_| hour)?, rest),
    };
    let number = |digits: Option<&str>| digits.map_or(Some(0), |digits| digits.parse().ok());
    let time = Time::new(hour, number(minute)?, number(second)?, 0).ok()?;
    // "9:00-10:00" is a range. An offset without seconds before it is taken only where it cannot be one.
    let rest = rest.trim();
    if second.is_none() && rest.strip_prefix('-').and_then(|end| written(end.trim())).is_some_and(|end| end.time > time)
    {
        return None;
    }
    Some(Clock { time, zone: if rest.is_empty() { None } else { Some(zone(rest)?) } })
}

/// Reads `Europe/Berlin`, `UTC`, `+05:30`, `GMT-4`, or an abbreviation that has one meaning. `CST`, `IST` and `BST` have several.
pub fn zone(value: &str) -> Option<TimeZone> {
    let value = fold(value);
    let value = value.trim_matches(['(', ')', '[', ']']);
    let name = match value {
        "z" | "utc" | "gmt" => return Some(TimeZone::UTC),
        // people write the winter name all year round
        "et" | "est" | "edt" | "eastern" => "America/New_York",
        "ct" | "cdt" | "central" => "America/Chicago",
        "mt" | "mdt" | "mountain" => "America/Denver",
        "pt" | "pst" | "pdt" | "pacific" => "America/Los_Angeles",
        "cet" | "cest" | "mez" | "mesz" => "Europe/Berlin",
        "jst" => "Asia/Tokyo",
        name if name.contains('/') && name.starts_with(char::is_alphabetic) => name,
        other => return offset(other),
    };
    TimeZone::get(name).ok()
}

fn offset(value: &str) -> Option<TimeZone> {
    let value = value.strip_prefix("utc").or_else(|| value.strip_prefix("gmt")).unwrap_or(value).trim_start();
    let sign = if value.starts_with('+') { 1 } else { -1 };
    let (first, rest) = digits(value.strip_prefix(['+', '-', '\u{2212}'])?);
    let (hours, minutes, rest) = match (first.len(), rest.strip_prefix(':').map(digits)) {
        (1 | 2, Some((minutes, rest))) => (first, minutes, rest),
        (1 | 2, None) => (first, "00", rest),
        (4, None) => (first.get(..2)?, first.get(2..)?, rest),
        _ => return None,
    };
    let (hours, minutes): (i32, i32) = (hours.parse().ok()?, minutes.parse().ok()?);
    // the zone's name may follow in brackets
    if hours > 14 || minutes > 59 || !(rest.is_empty() || rest.trim_start().starts_with(['[', '('])) {
        return None;
    }
    Offset::from_seconds(sign * (hours * 3_600 + minutes * 60)).ok().map(TimeZone::fixed)
}
