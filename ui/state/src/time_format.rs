//! How the user reads and types times of day, and where their week begins.

use std::cell::Cell;

use contract::program::{Settings, TimeFormat, WeekStart};
use jiff::civil::{Time, Weekday};

thread_local! {
    static CHOSEN: Cell<(TimeFormat, WeekStart)> = const { Cell::new((TimeFormat::Hours24, WeekStart::Monday)) };
}

/// The root calls this before anything is drawn with these settings.
pub fn follow(settings: &Settings) {
    CHOSEN.set((settings.time_format, settings.week_start));
}

/// "17:30" or "5:30pm"
pub fn show(time: Time) -> String {
    CHOSEN.get().0.show(time)
}

pub fn first_weekday() -> Weekday {
    match CHOSEN.get().1 {
        WeekStart::Monday => Weekday::Monday,
        WeekStart::Saturday => Weekday::Saturday,
        WeekStart::Sunday => Weekday::Sunday,
    }
}

/// Reads "17:30", "1730", "17.30", "17 h 30", "5:30pm", "5 p.m." and "9". Without am or pm the clock has 24 hours.
pub fn parse(text: &str) -> Option<Time> {
    let text = text.trim().to_lowercase().replace(" h ", "h");
    let number = text.trim_end_matches(|c: char| !c.is_ascii_digit());
    let suffix: String = text.strip_prefix(number)?.chars().filter(|c| *c != '.' && !c.is_whitespace()).collect();
    let (hour, minute) = match number.split_once([':', '.', ',', 'h', ' ']) {
        Some(both) => both,
        None if number.len() <= 2 => (number, "00"),
        None => number.split_at_checked(number.len() - 2)?,
    };
    let digits = |text: &str, least: usize| {
        let is_number = (least..=2).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
        text.parse::<i8>().ok().filter(|_| is_number)
    };
    let (hour, minute) = (digits(hour, 1)?, digits(minute, 2)?);
    let hour = match (suffix.as_str(), hour) {
        ("" | "h" | "uhr", _) => hour,
        ("a" | "am", 1..=12) => hour % 12,
        ("p" | "pm", 1..=12) => hour % 12 + 12,
        ("p" | "pm", 13..) => hour,
        _ => return None,
    };
    Time::new(hour, minute, 0, 0).ok()
}

/// What was typed as `17:30`; empty if it is no time.
pub fn canonical(text: &str) -> String {
    parse(text).map(|time| TimeFormat::Hours24.show(time)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use jiff::civil::{date, time};

    use super::*;
    use crate::month::{week_end, week_start};

    #[test]
    fn a_time_is_read_as_people_type_it() {
        for typed in ["17:30", "1730", "5:30pm", " 5:30 PM ", "530p", "5.30 p.m.", "17.30 Uhr", "17h30", "17:30pm"] {
            assert_eq!(canonical(typed), "17:30", "{typed}");
        }
        for (typed, read) in [("9", "09:00"), ("930", "09:30"), ("12am", "00:00"), ("12pm", "12:00"), ("0:05", "00:05")]
        {
            assert_eq!(canonical(typed), read, "{typed}");
        }
        for wrong in ["", "pm", "24:00", "17:3", "17:60", "17300", "17am", "0pm", "-1", "+1:30", "5:30 tomorrow", "五1"]
        {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn every_minute_that_is_shown_is_read_back() {
        for format in [TimeFormat::Hours12, TimeFormat::Hours24] {
            for at in (0..24).flat_map(|hour| (0..60).map(move |minute| time(hour, minute, 0, 0))) {
                assert_eq!(parse(&format.show(at)), Some(at));
            }
        }
    }

    #[test]
    fn whatever_is_read_from_any_text_is_stable() {
        let signs: Vec<char> = "0123456789:.hapm İ五".chars().collect();
        let mut seed = 77_usize;
        for _ in 0..20_000 {
            let mut next = || {
                seed = (seed * 75 + 74) % 65_537;
                seed
            };
            let text: String = (0..next() % 7).map(|_| signs[next() % signs.len()]).collect();
            assert_eq!(parse(&canonical(&text)), parse(&text), "{text}");
        }
    }

    #[test]
    fn the_settings_decide_the_clock_and_the_week() {
        follow(&Settings { time_format: TimeFormat::Hours12, week_start: WeekStart::Sunday, ..Settings::default() });
        assert_eq!([time(0, 5, 0, 0), time(17, 30, 0, 0)].map(show), ["12:05am", "5:30pm"]);
        let wednesday = date(2026, 11, 18);
        assert_eq!((week_start(wednesday), week_end(wednesday)), (date(2026, 11, 15), date(2026, 11, 21)));
        follow(&Settings::default());
    }
}
