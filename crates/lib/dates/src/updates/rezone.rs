//! Moves a stored copy to another time zone, so that its events don't seem to have moved.

use std::collections::BTreeSet;

use domain::document::event_calendar::{EventCalendar, EventTime};
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::changes::{Slot, slot};
use crate::ical::Reading;

/// `old` in `zone`, in which `reading` was made. Times without a zone are the same in both, and stay.
pub fn in_zone(old: &EventCalendar, zone: &str, reading: &Reading) -> EventCalendar {
    let mut new = old.clone();
    zone.clone_into(&mut new.zone);
    let (Ok(from), Ok(to)) = (TimeZone::get(&old.zone), TimeZone::get(zone)) else { return new };
    let read: BTreeSet<(&str, Slot)> = reading
        .events
        .iter()
        .flat_map(|event| event.times.iter().map(|time| (event.title.as_str(), slot(time))))
        .collect();
    for event in &mut new.events {
        let changed = event.changes.iter_mut().flat_map(|change| change.to.iter_mut().chain([&mut change.from]));
        for time in event.times.iter_mut().chain(changed) {
            if old.zone != zone
                && !read.contains(&(event.title.as_str(), slot(time)))
                && let Some(shifted) = shifted(time, &from, &to)
            {
                *time = shifted;
            }
        }
    }
    new
}

/// `None` for whole days.
fn shifted(time: &EventTime, from: &TimeZone, to: &TimeZone) -> Option<EventTime> {
    let seen = |day: Date, clock| Some(to.to_datetime(from.to_timestamp(day.to_datetime(clock)).ok()?));
    let start = seen(time.day, time.start?)?;
    let end = match time.end {
        Some(end) if end <= crate::ical::NIGHT_END && (time.last_day.is_some() || Some(end) <= time.start) => {
            seen(time.last().tomorrow().ok()?, end)?
        }
        Some(end) => seen(time.last(), end)?,
        None => start,
    };
    let mut shifted = time.clone();
    shifted.day = start.date();
    shifted.start = Some(start.time());
    shifted.end = time.end.map(|_| end.time());
    shifted.last_day = crate::ical::last_day(end).filter(|last| *last > start.date());
    Some(shifted)
}
