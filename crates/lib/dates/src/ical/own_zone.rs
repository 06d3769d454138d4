//! The time zone in which a calendar's events take place.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp, ToSpan as _};

use super::rule::Budget;
use super::zones::{Moment, WINDOWS, Zone, Zones};
use super::{BYTES_MAX, syntax};

/// Two zones are alike if their clocks agree on so many days from now.
const COMPARED_DAYS: i64 = 366;

/// The IANA name of the zone that most events are in, or `usual` if its clocks are the same. Events in UTC count for the zone that
/// the calendar declares. `None` if the file names no zone but UTC, which says nothing about a place. Blocks.
pub fn own_zone(bytes: &[u8], usual: &str, now: Timestamp) -> Option<String> {
    let text = syntax::decode(Some(bytes).filter(|bytes| bytes.len() <= BYTES_MAX)?).ok()?;
    let calendar = syntax::parse(&text).ok()?;
    let declared = calendar.value("X-WR-TIMEZONE");
    let mut counts = BTreeMap::from([(declared, 0_usize)]);
    for start in calendar.children.iter().filter(|child| child.is("VEVENT")).filter_map(|event| event.get("DTSTART")) {
        if let Some(moment) = Moment::parse(start.value).filter(|moment| !moment.is_date) {
            let named = start.parameter("TZID").filter(|_| moment.zone.is_none());
            *counts.entry(named.unwrap_or(declared)).or_default() += 1;
        }
    }
    let mut names = Vec::from_iter(counts);
    names.sort_by_key(|(name, count)| (Reverse(*count), *name != declared));

    let budget = Budget::default();
    let zones = Zones::new(&calendar, TimeZone::UTC.to_datetime(now).date().saturating_add(2.years()), &budget);
    let zone = names.into_iter().filter_map(|(name, _)| zones.get(name)).find(|zone| !is_utc(zone, now))?;
    let alike = WINDOWS.lines().filter_map(|line| Some(line.split_once('\t')?.1));
    let mut candidates = [usual].into_iter().chain(place(&zone)).chain(alike);
    candidates.find(|name| has_clocks_of(&zone, name, now)).map(str::to_owned)
}

/// Such as `Europe/Berlin`.
fn place(zone: &Zone) -> Option<&str> {
    match zone {
        Zone::Named(zone) => zone.iana_name().filter(|name| name.contains('/') && !name.starts_with("Etc/")),
        Zone::Defined(..) => None,
    }
}

fn is_utc(zone: &Zone, now: Timestamp) -> bool {
    place(zone).is_none() && has_clocks_of(zone, "UTC", now)
}

fn has_clocks_of(zone: &Zone, name: &str, now: Timestamp) -> bool {
    let mut days = (0..COMPARED_DAYS).filter_map(|days| now.checked_add(SignedDuration::from_hours(24 * days)).ok());
    TimeZone::get(name).is_ok_and(|other| days.all(|at| zone.local(at) == other.to_datetime(at)))
}
