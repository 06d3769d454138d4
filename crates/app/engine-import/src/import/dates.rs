//! The time of a row: its date and time cells, their order and their zone.

use contract::import::DateOrder;
use domain::mutation::When;
use domain::schedule::Fold;
use jiff::civil::Time;
use jiff::tz::TimeZone;
use tabular::clock;
use tabular::dates::{self, NoDate, Order};

/// A date without a time: when most people are at work.
const MORNING: Time = Time::constant(9, 0, 0, 0);

/// Time zones, or their prefixes, of the places that write the month first: the US, English-speaking Canada and the Philippines.
const MONTH_FIRST: &str = "US/ Canada/ America/New_York America/Chicago America/Denver America/Los_Angeles America/Phoenix \
    America/Anchorage America/Adak America/Boise America/Detroit America/Indiana America/Kentucky America/North_Dakota \
    America/Juneau America/Puerto_Rico Pacific/Honolulu Pacific/Guam America/Toronto America/Vancouver America/Edmonton \
    America/Winnipeg America/Regina America/Halifax America/St_Johns Asia/Manila";

/// The order that people in a time zone usually write.
pub(super) fn usual_order(zone: &str) -> DateOrder {
    if MONTH_FIRST.split(' ').any(|place| zone.starts_with(place)) {
        DateOrder::MonthFirst
    } else {
        DateOrder::DayFirst
    }
}

/// The order that a column's dates prove, or else the one in its heading, as in `Date (DD/MM/YYYY)`.
pub(super) fn order<'a>(heading: &str, values: impl Iterator<Item = &'a str>) -> Option<DateOrder> {
    let heading = tabular::text::key(heading);
    let patterns =
        [("ddmmyy", DateOrder::DayFirst), ("ttmmjj", DateOrder::DayFirst), ("mmddyy", DateOrder::MonthFirst)];
    let proven = dates::order(values).map(|order| match order {
        Order::YearFirst => DateOrder::YearFirst,
        Order::DayFirst => DateOrder::DayFirst,
        Order::MonthFirst => DateOrder::MonthFirst,
    });
    proven.or_else(|| patterns.into_iter().find(|(pattern, _)| heading.contains(pattern)).map(|(_, order)| order))
}

/// The zone in a heading such as `Time (UTC)`.
pub(super) fn zone_of_heading(heading: &str) -> Option<TimeZone> {
    let heading = tabular::text::fold(heading);
    clock::zone(heading.split_once('(')?.1.split_once(')')?.0)
}

/// The cells that say when a row goes out.
#[derive(Debug, Clone, Copy)]
pub(super) struct Cells<'a> {
    pub date: &'a str,
    pub time: &'a str,
    pub zone: &'a str,
    pub zone_of_heading: Option<&'a TimeZone>,
}

#[derive(Debug)]
pub(super) struct Reading {
    pub when: When,
    /// It has no time of day.
    pub defaulted: bool,
    /// It was written for a zone with another offset.
    pub converted: bool,
}

/// The time in `zone` that the cells stand for.
pub(super) fn read(cells: Cells<'_>, asked: Option<DateOrder>, zone: &str) -> Result<Reading, NoDate> {
    let order = asked.map(|order| match order {
        DateOrder::YearFirst => Order::YearFirst,
        DateOrder::DayFirst => Order::DayFirst,
        DateOrder::MonthFirst => Order::MonthFirst,
    });
    // an AM/PM column completes the time as a zone column does
    if ["am", "pm"].contains(&tabular::text::key(cells.zone).as_str()) {
        return read(Cells { time: &format!("{} {}", cells.time, cells.zone), zone: "", ..cells }, asked, zone);
    }
    let moment = dates::parse(cells.date, order)?;
    let (time, own_zone) = match cells.time {
        "" => (moment.time, moment.zone),
        cell => {
            // a spreadsheet may keep a date in a cell that shows only the time
            let with_date = || {
                let whole = dates::parse(cell, order).ok().filter(|whole| whole.date == moment.date)?;
                Some(clock::Clock { time: whole.time?, zone: whole.zone })
            };
            let clock = clock::parse(cell).or_else(with_date).ok_or(NoDate::Unreadable)?;
            // and it writes a plain date as midnight
            match moment.time.filter(|time| *time != Time::midnight()) {
                Some(time) if time != clock.time => return Err(NoDate::Unreadable),
                Some(time) => (Some(time), clock.zone.or(moment.zone)),
                None => (Some(clock.time), clock.zone),
            }
        }
    };
    let of_column = match cells.zone {
        "" => cells.zone_of_heading.cloned(),
        cell => Some(clock::zone(cell).ok_or(NoDate::Unreadable)?),
    };
    let written = moment.date.to_datetime(time.unwrap_or(MORNING));
    let mut when = When { local: written, zone: zone.to_owned(), fold: Fold::First };
    if let Some(from) = own_zone.or(of_column) {
        let to = TimeZone::get(zone).map_err(|_| NoDate::Unreadable)?;
        let at = from.to_timestamp(written).map_err(|_| NoDate::Unreadable)?;
        when.local = to.to_datetime(at);
        if to.to_ambiguous_timestamp(when.local).earlier().is_ok_and(|first| first != at) {
            when.fold = Fold::Second;
        }
    }
    Ok(Reading { defaulted: time.is_none(), converted: when.local != written, when })
}
