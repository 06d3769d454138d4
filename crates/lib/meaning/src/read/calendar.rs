//! Times, dates and weekdays.

use super::Found;
use super::amounts::{Number, number};
use crate::lexicon::{Class, Term};
use crate::tokens::{Gap, Shape};
use crate::{Text, Unit, Value};

/// A month or a weekday, unless it is an ordinary word here, as "may" and "sun" can be.
fn name(text: &Text<'_>, at: usize, class: Class) -> Option<Term> {
    text.term(at, class).filter(|_| !text.has(at, Class::Capital) || text.is(at, |token| token.capitalised))
}

fn after_dot(text: &Text<'_>, at: usize) -> usize {
    at + 1 + usize::from(text.word(at + 1) == "." && text.has(at, Class::Short))
}

fn weekdays(text: &Text<'_>, at: usize) -> Option<Found> {
    let mask = |term: Term| term.key.bytes().fold(0_u8, |mask, day| mask | 1 << (day.saturating_sub(b'1') % 7));
    let first = name(text, at, Class::Weekdays)?;
    let next = after_dot(text, at + first.length - 1);
    let comma = next + usize::from([",", "("].contains(&text.word(next)));
    let excepted = text.skip(comma, Class::Except);
    if let Some(day) = name(text, excepted, Class::Weekdays).filter(|_| excepted > comma && first.key.len() == 7) {
        return Some(text.found(at..excepted + day.length, Value::Weekdays(mask(first) & !mask(day))));
    }
    let last_at = text.skip(next, Class::Range);
    // "moved from Monday to Friday" names two days
    let is_move =
        (at.saturating_sub(8)..last_at + 3).any(|at| text.term(at, Class::Role).is_some_and(|role| role.key == "move"));
    let is_range = (last_at > next && !is_move) || text.gap(next) == Gap::Hyphen;
    if let Some(last) =
        name(text, last_at, Class::Weekdays).filter(|last| is_range && last.key.len() + first.key.len() == 2)
    {
        let (from, to) = (mask(first).trailing_zeros(), mask(last).trailing_zeros());
        let days = (0..=(to + 7 - from) % 7).fold(0, |days, step| days | 1 << ((from + step) % 7));
        return Some(text.found(at..last_at + last.length, Value::Weekdays(days)));
    }
    let leads_words = text.shape(at + 1) == Some(Shape::Word) && !text.has(at + 1, Class::Month);
    let is_loose = text.has(at, Class::Loose);
    // the Czech "po" is a day only in a table
    if is_loose && leads_words && text.word(at).chars().count() <= 3 {
        return None;
    }
    let weak =
        is_loose || (text.has(at, Class::Capital) && text.is_initial(at) && (leads_words || text.word(at + 1) == ","));
    Some(Found { weak, ..text.found(at..at + first.length, Value::Weekdays(mask(first))) })
}

/// In Chinese, Japanese and Korean, the next character says what a number or a day's character is.
pub(super) fn counted(text: &Text<'_>, at: usize) -> Option<Found> {
    let before = |at: usize, marks: [&str; 2]| text.integer(at).filter(|_| marks.contains(&text.word(at + 1)));
    if let Some(day) = ["月", "火", "水", "木", "金", "土", "日"].iter().position(|day| *day == text.word(at)) {
        let is_bracketed =
            ["(", "（"].contains(&text.word(at.wrapping_sub(1))) && [")", "）"].contains(&text.word(at + 1));
        let length = 1
            + usize::from(text.word(at + 1) == "曜")
            + usize::from([text.word(at + 1), text.word(at + 2)] == ["曜", "日"]);
        // a table has only the character, which is also an ordinary word
        let weak = length == 1 && !is_bracketed;
        let is_word = [at.wrapping_sub(1), at + 1]
            .into_iter()
            .any(|beside| text.shape(beside) == Some(Shape::Word) && text.gap(beside.max(at)) == Gap::None);
        return (!weak || !is_word).then(|| Found { weak, ..text.found(at..at + length, Value::Weekdays(1 << day)) });
    }
    if let Some(month) = before(at, ["月", "월"]).filter(|month| (1..=12).contains(month)) {
        let day = before(at + 2, ["日", "일"]);
        return Some(
            text.found(at..at + if day.is_some() { 4 } else { 2 }, Value::Date { month, day, ambiguous: false }),
        );
    }
    let hour = before(at, ["時", "시"]).filter(|hour| *hour <= 24 && !["間", "간"].contains(&text.word(at + 2)))?;
    let (minute, length) = match before(at + 2, ["分", "분"]).filter(|minute| *minute < 60) {
        Some(minute) => (minute, 4),
        None if text.word(at + 2) == "半" => (30, 3),
        None => (0, 2),
    };
    Some(text.found(at..at + length, Value::Time { minutes: (hour * 60 + minute) % 1_440, ambiguous: hour < 12 }))
}

pub(super) fn named(text: &Text<'_>, at: usize) -> Option<Found> {
    if let Some(term) = text.term(at, Class::Time) {
        let (minutes, weak) = term.key.strip_suffix('?').map_or((term.key, false), |minutes| (minutes, true));
        let time = Value::Time { minutes: minutes.parse().ok()?, ambiguous: false };
        return Some(Found { weak, ..text.found(at..at + term.length, time) });
    }
    let period = text.term(at, Class::Period).map(|term| text.found(at..at + term.length, Value::Period(term.key)));
    period.or_else(|| weekdays(text, at))
}

pub(super) fn time(text: &Text<'_>, at: usize, first: Option<Number>) -> Option<Found> {
    let offset = text.term(at, Class::Offset);
    let start = at + offset.map_or(0, |offset| offset.length);
    let hour = if offset.is_some() { number(text, start) } else { first };
    let Number { value, mut end, .. } = hour.filter(|hour| {
        !hour.ordinal
            && (!hour.vague
                || (hour.value == 1.0
                    && !text.has(hour.end, Class::Unit)
                    && text.has(hour.end, Class::Clock)
                    && text.term_before(at, Class::At).is_some()))
            && (offset.is_none() || !text.has(start, Class::Number))
            && hour.value < 25.0
    })?;
    let minute_at = |at: usize| text.integer(at).filter(|minute| text.word(at).len() == 2 && *minute < 60);
    let (mut hour, mut minute, mut is_time) = (value as u32, 0, offset.is_some());
    if let Some((_, written)) = text.word(start).split_once(['.', ',']) {
        minute = written.parse().ok().filter(|minute| written.len() == 2 && *minute < 60)?;
    } else if let Some(written) = minute_at(end + 1).filter(|_| text.links(end, ":")) {
        (minute, end, is_time) = (written, end + 2, true);
    } else if let Some(half) = text.term(end, Class::Fraction) {
        (minute, end) = (30, end + half.length);
    } else if let Some(minutes) = number(text, end).filter(|minutes| [15.0, 30.0, 45.0].contains(&minutes.value))
        && [start, end].iter().all(|at| text.shape(*at) == Some(Shape::Word))
        && !text.has(minutes.end, Class::Unit)
    {
        // "five thirty"
        (minute, end, is_time) = (minutes.value as u32, minutes.end, true);
    }
    let is_announced = text.term_before(at, Class::At).is_some();
    let mut clock = if text.word(start).starts_with('0') { "24" } else { "12" };
    while let Some(term) = text.term(end, Class::Clock).filter(|_| text.gap(end) != Gap::Line) {
        let minutes = minute_at(end + 1).filter(|_| text.word(end) == "h" && !text.has(end + 2, Class::Unit));
        let starts_range = text.has(end + 1, Class::Range) && text.has(end + 3, Class::Clock);
        let ends_range = text.term_before(at, Class::Range).is_some()
            && text.integer(at.wrapping_sub(2)).is_some()
            && (12..24).contains(&hour);
        // "2 h" is a duration unless something marks it as a time
        if term.length == 1
            && text.has(end, Class::Unit)
            && !(is_time || is_announced || minutes.is_some() || starts_range || ends_range)
        {
            break;
        }
        (clock, is_time, minute) = (term.key, true, minutes.unwrap_or(minute));
        end += term.length + usize::from(minutes.is_some());
    }
    if !is_time {
        return None;
    }
    match clock {
        "am" if hour == 12 => hour = 0,
        "pm" if hour < 12 => hour += 12,
        _ => {}
    }
    let is_late = |term: &Term| ["daytime evening", "daytime afternoon"].contains(&term.key);
    let may_be_late = text.slice(at.saturating_sub(6)..end + 3).iter().flat_map(|token| &token.terms).any(is_late);
    let ambiguous = (1..12).contains(&hour)
        && (clock == "12" || (clock == "24" && (may_be_late || text.shape(start) == Some(Shape::Word))));
    let shift = offset.and_then(|offset| offset.key.parse().ok()).unwrap_or(0);
    let minutes = (1_440 + hour * 60 + minute).saturating_add_signed(shift) % 1_440;
    Some(text.found(at..end, Value::Time { minutes, ambiguous }))
}

pub(super) fn date(text: &Text<'_>, at: usize, first: Option<Number>) -> Option<Found> {
    let is_day = |day: &Number| !day.vague && day.value.fract() == 0.0 && (1.0..=31.0).contains(&day.value);
    let month_at = |at: usize| name(text, at, Class::Month)?.key.parse::<u32>().ok();
    let date =
        |month, day: Option<Number>| Value::Date { month, day: day.map(|day| day.value as u32), ambiguous: false };
    if let Some(day) = first.filter(is_day) {
        let next = text.skip(day.end + usize::from(text.word(day.end) == "."), Class::Of);
        return Some(
            text.found(at..next + 1, date(month_at(next).filter(|_| text.gap(next) != Gap::Line)?, Some(day))),
        );
    }
    let (month, next) = (month_at(at)?, text.skip(after_dot(text, at), Class::Of));
    let is_other = |day: &Number| {
        [Class::Unit, Class::Currency, Class::Percent].into_iter().any(|class| text.has(day.end, class))
            || time(text, next, Some(*day)).is_some()
            || (text.shape(next) == Some(Shape::Word) && !day.ordinal)
            || text.gap(next) == Gap::Line
    };
    // only English puts the day after the month
    let day = number(text, next).filter(|day| text.language() == "en" && is_day(day) && !is_other(day));
    let weak = day.is_none()
        && (text.has(at, Class::Short)
            || text.has(at, Class::Loose)
            || (text.has(at, Class::Capital) && text.is_initial(at)));
    Some(Found { weak, ..text.found(at..day.map_or(at + 1, |day| day.end), date(month, day)) })
}

/// `2027-03-04`, `4.3.2027`, `4.3.` or `3/4/27`, and its year.
pub(super) fn numeric_date(text: &Text<'_>, at: usize) -> Option<(Found, Option<Found>)> {
    if text.shape(at)? != Shape::Digits || text.has(at, Class::Period) {
        return None;
    }
    let mark = ["/", "-"].into_iter().find(|mark| text.links(at + 1, mark) && text.integer(at).is_some());
    let mut end = at + mark.map_or(1, |mark| if text.links(at + 3, mark) { 5 } else { 3 });
    let parts = (at..end).step_by(2).flat_map(|at| text.word(at).split('.'));
    let parts: Vec<u32> = parts.map(|part| part.parse().ok()).collect::<Option<_>>()?;
    let is_announced = text.term_before(at, Class::At).is_some() || text.word(at.wrapping_sub(1)) == ",";
    let is_unfinished = text.is(end + 1, |next| !next.capitalised && next.gap != Gap::Line);
    let (day, month, year) = match (mark, parts.as_slice()) {
        (Some(_), &[year @ 1900..=2200, month, day]) => (day, month, Some(year)),
        (_, &[day, month, year @ (20..=99 | 1900..=2200)]) => {
            (day, month, Some(if year < 100 { year + 2000 } else { year }))
        }
        (Some("/"), &[day, month]) if is_announced || day > 10 || month > 10 => (day, month, None),
        (None, &[day, month])
            if text.word(end) == "." && text.has(end, Class::Of) && (is_announced || is_unfinished) =>
        {
            end += 1;
            (day, month, None)
        }
        _ => return None,
    };
    let ambiguous = mark == Some("/") && text.language() == "en";
    let (day, month) = if ambiguous && month > 12 { (month, day) } else { (day, month) };
    let date = text.found(at..end, Value::Date { month, day: Some(day), ambiguous });
    let year = year.map(|year| text.found(at..end, Value::Amount(year.into(), Unit::None)));
    ((1..=31).contains(&day) && (1..=12).contains(&month)).then_some((date, year))
}
