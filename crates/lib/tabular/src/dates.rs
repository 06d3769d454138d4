//! Dates as people and spreadsheets write them.

use jiff::civil::{Date, Time, date};
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};

use crate::clock::{self, digits};
use crate::text::fold;

/// The order of the numbers in a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Order {
    YearFirst,
    DayFirst,
    MonthFirst,
}

/// What a cell says about a date.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Moment {
    pub date: Date,
    pub time: Option<Time>,
    /// The zone or offset that was written with the time.
    pub zone: Option<TimeZone>,
}

/// Why a cell gives no date.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum NoDate {
    #[error("not a date")]
    Unreadable,
    /// Like `04/03/2031`: it needs an [`Order`].
    #[error("the day or the month may come first")]
    Ambiguous,
}

/// Longer cells are not dates.
const LENGTH_MAX: usize = 100;

/// English, German, French, Spanish, Italian, Portuguese, Dutch, Indonesian, Turkish, Polish and Russian.
/// Three letters or more abbreviate a name.
const MONTHS: [&str; 12] = [
    "january januar jänner janvier enero gennaio janeiro januari ocak stycznia января",
    "february februar février fevrier febrero febbraio fevereiro februari şubat lutego февраля",
    "march märz maerz mrz mars marzo março maart mrt maret mart marca марта",
    "april avril abril aprile nisan kwietnia апреля",
    "may mai mayo maggio maio mei mayıs maja мая",
    "june juni juin junio giugno junho haziran czerwca июня",
    "july juli juillet julio luglio julho temmuz lipca июля",
    "august août aout agosto augustus agustus agt ağustos sierpnia августа",
    "september septembre septiembre settembre setembro eylül września сентября",
    "october oktober octobre octubre ottobre outubro ekim października октября",
    "november novembre noviembre novembro kasım listopada ноября",
    "december dezember décembre decembre diciembre dicembre dezembro desember aralık grudnia декабря",
];
const WEEKDAYS: [&str; 7] = [
    "monday montag lundi lunes",
    "tuesday dienstag di mardi martes",
    "wednesday mittwoch mercredi miércoles",
    "thursday donnerstag jeudi jueves",
    "friday freitag vendredi viernes",
    "saturday samstag samedi sábado",
    "sunday sonntag dimanche domingo",
];
const FILLERS: [&str; 13] = ["st", "nd", "rd", "th", "er", "of", "the", "de", "den", "年", "月", "년", "월"];

/// Reads a date with an optional time and zone: ISO 8601, numbers in any order, month names, a spreadsheet's serial number (1900
/// system) or Unix time. Without an `order`, a date is read only if it has one reading; with dots, the day comes first.
///
/// # Errors
/// It is not a date, has no year, names the wrong weekday, or needs an order.
pub fn parse(value: &str, order: Option<Order>) -> Result<Moment, NoDate> {
    if value.len() > LENGTH_MAX {
        return Err(NoDate::Unreadable);
    }
    let value = fold(value);
    if let Some(moment) = of_number(&value) {
        return Ok(moment);
    }
    let written = Written::of(&value).ok_or(NoDate::Unreadable)?;
    let date = match (order, written.date(Order::DayFirst), written.date(Order::MonthFirst)) {
        (Some(Order::YearFirst), ..) if written.has_short_year() => written.date(Order::YearFirst),
        (Some(Order::DayFirst), day, _) => day,
        (Some(Order::MonthFirst), _, month) => month,
        (_, Some(day), Some(month)) if day != month && !written.dotted => return Err(NoDate::Ambiguous),
        (_, day, month) => day.or(month),
    };
    let date = date.ok_or(NoDate::Unreadable)?;
    let rest = written.rest.trim_start_matches([' ', ',', '.', '@', '-', '–', '日', '일']);
    let rest = ["t", "at ", "um ", "à ", "a las "].iter().find_map(|word| rest.strip_prefix(word)).unwrap_or(rest);
    if rest.is_empty() {
        return Ok(Moment { date, time: None, zone: None });
    }
    let clock = clock::written(rest.trim()).ok_or(NoDate::Unreadable)?;
    Ok(Moment { date, time: Some(clock.time), zone: clock.zone })
}

/// Completes a day and month such as `March 17`, `17. März` or `3月17日`, for [`parse`].
pub fn with_year(value: &str, year: i16) -> String {
    let value = fold(value);
    // Vietnamese counts its months
    if let Some((day, month)) = value.split_once(" tháng ") {
        let names = ["một", "hai", "ba", "tư", "năm", "sáu", "bảy", "tám", "chín", "mười", "mười một", "mười hai"];
        let number = names.iter().position(|name| *name == month);
        return format!("{year}-{}-{day}", number.map_or_else(|| month.to_owned(), |index| (index + 1).to_string()));
    }
    match value.split_once(':').and_then(|(start, end)| Some((start.rsplit_once(' ')?, end))) {
        _ if value.contains(['月', '월']) => format!("{year}年{value}"),
        Some(((day, hour), minutes)) => format!("{day} {year} {hour}:{minutes}"),
        None => format!("{value} {year}"),
    }
}

/// Whether a cell is a date in some order. A bare number does not count: it is a date only in a column of dates.
pub fn looks_like_date(value: &str) -> bool {
    value.len() <= LENGTH_MAX && of_number(value).is_none() && parse(value, None) != Err(NoDate::Unreadable)
}

/// The order that the dates of a column prove; `None` if they prove none, or contradict each other.
pub fn order<'a>(values: impl Iterator<Item = &'a str>) -> Option<Order> {
    let (mut day, mut month, mut dotted, mut open, mut year) = (false, false, false, false, false);
    for value in values.filter(|value| value.len() <= LENGTH_MAX) {
        let value = fold(value);
        let Some(written) = Written::of(&value) else { continue };
        match (written.date(Order::DayFirst), written.date(Order::MonthFirst)) {
            (Some(_), None) => day = true,
            (None, Some(_)) => month = true,
            (Some(_), Some(_)) if written.is_numeric() && written.dotted => dotted = true,
            (Some(_), Some(_)) if written.is_numeric() => open = true,
            (Some(_), Some(_)) => year = true,
            (None, None) => {}
        }
    }
    match (day, month) {
        (true, false) => Some(Order::DayFirst),
        (false, true) => Some(Order::MonthFirst),
        (false, false) if !open && dotted => Some(Order::DayFirst),
        (false, false) if !open && year => Some(Order::YearFirst),
        _ => None,
    }
}

/// A serial number between 1982 and 2119, or Unix time in seconds or milliseconds.
fn of_number(value: &str) -> Option<Moment> {
    let (whole, rest) = digits(value);
    let decimals = if rest.is_empty() { rest } else { rest.strip_prefix(['.', ','])? };
    let number: i64 = whole.parse().ok().filter(|_| digits(decimals).1.is_empty())?;
    let at = match number {
        30_000..80_000 => {
            let date = date(1899, 12, 30).checked_add(Span::new().try_days(number).ok()?).ok()?;
            let has_time = decimals.contains(|digit| digit != '0');
            return Some(Moment { date, time: clock::of_fraction(decimals).filter(|_| has_time), zone: None });
        }
        1_000_000_000..4_000_000_000 => Timestamp::from_second(number),
        1_000_000_000_000..4_000_000_000_000 => Timestamp::from_second(number / 1_000),
        _ => return None,
    };
    let at = TimeZone::UTC.to_datetime(at.ok()?);
    Some(Moment { date: at.date(), time: Some(at.time()), zone: Some(TimeZone::UTC) })
}

/// The parts of a date before their order is known.
struct Written<'a> {
    /// Two with a month's name, else three.
    numbers: Vec<&'a str>,
    month: Option<i8>,
    /// From 0 for Monday.
    weekday: Option<i8>,
    dotted: bool,
    rest: &'a str,
}

impl<'a> Written<'a> {
    fn of(value: &'a str) -> Option<Self> {
        let mut found = Self { numbers: Vec::new(), month: None, weekday: None, dotted: false, rest: value };
        while found.numbers.len() + usize::from(found.month.is_some()) < 3 {
            let rest = found.rest.trim_start_matches([' ', ',', '.', '/', '-', '–', '\'']);
            found.dotted |= found.numbers.len() == 1 && found.rest.starts_with('.');
            let (number, after_number) = digits(rest);
            let (word, after_word) = rest.split_at(rest.find(|c: char| !c.is_alphabetic()).unwrap_or(rest.len()));
            found.rest = if number.is_empty() { after_word } else { after_number };
            match number.len() {
                8 if found.numbers.is_empty() => {
                    found.numbers = vec![number.get(..4)?, number.get(4..6)?, number.get(6..)?]
                }
                // "March 4 10:30" has no year
                1 | 2 | 4 if !after_number.starts_with(':') => found.numbers.push(number),
                0 if FILLERS.contains(&word) => {}
                0 => match (named(&MONTHS, word, 3), named(&WEEKDAYS, word, 2)) {
                    (Some(month), _) if found.month.is_none() => found.month = Some(month + 1),
                    (None, Some(day)) if found.weekday.is_none() => found.weekday = Some(day),
                    _ => return None,
                },
                _ => return None,
            }
        }
        // nor has "March 4 10 am"
        let after = found.rest.trim_start();
        let is_hour = ["am", "pm", "a.m", "p.m", "uhr", "h"].iter().any(|mark| after.starts_with(mark))
            || found.rest.strip_prefix('.').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
        (!is_hour).then_some(found)
    }

    /// Day and month are both numbers, and the year does not lead.
    fn is_numeric(&self) -> bool {
        self.month.is_none() && self.numbers.first().is_some_and(|first| first.len() < 4)
    }

    fn has_short_year(&self) -> bool {
        self.is_numeric() && self.numbers.last().is_some_and(|last| last.len() < 4)
    }

    fn date(&self, order: Order) -> Option<Date> {
        let (year, month, day) = match (self.numbers.as_slice(), self.month, order) {
            ([year, day], Some(month), _) if year.len() == 4 => (year, month, day),
            ([day, year], Some(month), _) => (year, month, day),
            ([year, month, day], None, _) if year.len() == 4 => (year, month.parse().ok()?, day),
            ([year, month, day], None, Order::YearFirst)
            | ([day, month, year], None, Order::DayFirst)
            | ([month, day, year], None, Order::MonthFirst) => (year, month.parse().ok()?, day),
            _ => return None,
        };
        let century = match year.len() {
            2 => 2_000,
            4 => 0,
            _ => return None,
        };
        let date = Date::new(century + year.parse::<i16>().ok()?, month, day.parse().ok()?).ok()?;
        let fits = self.weekday.is_none_or(|day| day == date.weekday().to_monday_zero_offset());
        (fits && date.year() >= 1_900).then_some(date)
    }
}

/// The index of the entry that has the name `word`, or of the only one with a name that begins with it.
fn named(table: &[&str], word: &str, shortest: usize) -> Option<i8> {
    let fits = |names: &str| word.chars().count() >= shortest && names.split(' ').any(|name| name.starts_with(word));
    if let Some((index, _)) = (0..).zip(table).find(|(_, names)| names.split(' ').any(|name| name == word)) {
        return Some(index);
    }
    let mut found = (0..).zip(table).filter(|(_, names)| fits(names));
    let (index, _) = found.next()?;
    found.next().is_none().then_some(index)
}
