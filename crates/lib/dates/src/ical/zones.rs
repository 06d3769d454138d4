//! Times and their zones. A known name wins over the file's own definition, which is often out of date.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;
use std::rc::Rc;

use jiff::Timestamp;
use jiff::civil::{Date, DateTime, Time};
use jiff::tz::{Offset, TimeZone};

use super::rule::{Budget, Rule};
use super::syntax::{Component, Property, unescape};

pub(super) const WINDOWS: &str = include_str!("../../data/windows-zones.tsv");
/// Outlook's rules start in 1601.
const FIRST_YEAR: i16 = 2000;
const LOOKUP_COST: u64 = 5_000;

#[derive(Debug, Clone)]
pub(super) enum Zone {
    Named(TimeZone),
    /// The first offset, and each change in order.
    Defined(Offset, Rc<[(Timestamp, Offset)]>),
}

impl Zone {
    fn offset(&self, at: Timestamp) -> Offset {
        match self {
            Self::Named(zone) => zone.to_offset(at),
            Self::Defined(first, changes) => {
                let latest = changes.partition_point(|(from, _)| *from <= at).checked_sub(1);
                latest.and_then(|index| changes.get(index)).map_or(*first, |(_, offset)| *offset)
            }
        }
    }

    pub fn local(&self, at: Timestamp) -> DateTime {
        self.offset(at).to_datetime(at)
    }

    /// A time that is skipped or repeated has the offset from before the change (RFC 5545 section 3.3.5).
    pub fn instant(&self, local: DateTime) -> Option<Timestamp> {
        let on = |day: DateTime| self.offset(Offset::UTC.to_timestamp(day).ok()?).to_timestamp(local).ok();
        let before = on(local.yesterday().ok()?)?;
        if self.local(before) == local {
            return Some(before);
        }
        on(local.tomorrow().ok()?).filter(|after| self.local(*after) == local).or(Some(before))
    }
}

/// A date or a time as it is written.
#[derive(Debug, Clone)]
pub(super) struct Moment {
    pub local: DateTime,
    pub is_date: bool,
    /// `None` for a date or a floating time.
    pub zone: Option<Zone>,
}

impl Moment {
    pub fn parse(value: &str) -> Option<Self> {
        let value = value.trim().to_ascii_uppercase().replace(['-', ':'], "");
        let digits = value.trim_end_matches('Z');
        let (day, time) = digits.split_once('T').unwrap_or((digits, ""));
        let day = Date::strptime("%Y%m%d", day).ok()?;
        let time = if time.is_empty() { None } else { Some(Time::strptime("%H%M%S", format!("{time:0<6}")).ok()?) };
        let zone = (time.is_some() && value.ends_with('Z')).then_some(Zone::Named(TimeZone::UTC));
        Some(Self { local: day.to_datetime(time.unwrap_or_default()), is_date: time.is_none(), zone })
    }

    /// What the clocks of `zone` show then.
    pub fn seen_in(&self, zone: &Zone) -> DateTime {
        self.zone.as_ref().and_then(|own| own.instant(self.local)).map_or(self.local, |at| zone.local(at))
    }
}

/// The rule's last moment in `zone`, but at most the end of the day `to`.
pub(super) fn end_of(rule: &Rule, zone: &Zone, to: Date) -> Option<DateTime> {
    let limit = to.to_datetime(Time::MAX);
    let Some(until) = rule.part("UNTIL") else { return Some(limit) };
    let until = Moment::parse(until)?;
    Some(limit.min(if until.is_date { until.local.end_of_day() } else { until.seen_in(zone) }))
}

#[derive(Debug)]
pub(super) struct Zones<'a> {
    definitions: HashMap<String, &'a Component<'a>>,
    found: RefCell<HashMap<String, Option<Zone>>>,
    /// A time named a zone that nothing explains.
    pub met_unknown: Cell<bool>,
    to: Date,
    budget: &'a Budget,
}

impl<'a> Zones<'a> {
    pub fn new(calendar: &'a Component<'a>, to: Date, budget: &'a Budget) -> Self {
        let definitions = calendar.children.iter().filter(|child| child.is("VTIMEZONE"));
        let definitions = definitions.map(|zone| (zone.text("TZID").replace('"', ""), zone)).collect();
        Self { definitions, found: RefCell::default(), met_unknown: Cell::default(), to, budget }
    }

    /// One of a property's values. `None` in a zone that nothing explains, because a guess could give the wrong day.
    pub fn moment(&self, property: Property<'_>, value: &str) -> Option<Moment> {
        let mut moment = Moment::parse(value)?;
        if !moment.is_date
            && moment.zone.is_none()
            && let Some(name) = property.parameter("TZID").filter(|name| !name.trim().is_empty())
        {
            moment.zone = self.get(name);
            if moment.zone.is_none() {
                self.met_unknown.set(true);
                return None;
            }
        }
        Some(moment)
    }

    pub fn get(&self, name: &str) -> Option<Zone> {
        self.found.borrow_mut().entry(unescape(name.trim())).or_insert_with_key(|name| self.look_up(name)).clone()
    }

    fn look_up(&self, name: &str) -> Option<Zone> {
        self.budget.spend(LOOKUP_COST)?;
        let named = |name: &str| TimeZone::get(name).ok().map(Zone::Named);
        let windows = WINDOWS.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('\t'));
        // such as "/mozilla.org/20050126_1/Europe/Berlin"
        let endings = name.rmatch_indices('/').take(3).filter_map(|(at, _)| name.get(at + 1..));
        let mut full_names = windows.into_iter().chain([name]).chain(endings).filter(|name| name.contains('/'));
        // a file's "EST" may well have summer time
        full_names
            .find_map(named)
            .or_else(|| self.defined(self.definitions.get(name)?))
            .or_else(|| described(name).map(Zone::Named))
    }

    fn defined(&self, definition: &Component<'_>) -> Option<Zone> {
        let mut changes = Vec::new();
        for period in &definition.children {
            let (before, after) = (offset(period.value("TZOFFSETFROM"))?, offset(period.value("TZOFFSETTO"))?);
            let first = Moment::parse(period.value("DTSTART"))?.local;
            let listed = period.all("RDATE").flat_map(|list| list.value.split(',')).filter_map(Moment::parse);
            let mut starts: Vec<DateTime> = listed.map(|moment| moment.local).chain([first]).collect();
            for rule in period.all("RRULE").map(|rule| Rule::new(rule.value)) {
                let later = first.with().year(FIRST_YEAR).build().ok().filter(|_| rule.part("COUNT").is_none());
                let last = end_of(&rule, &Zone::Named(TimeZone::fixed(before)), self.to)?;
                starts.extend(rule.starts(first.max(later.unwrap_or(first)), Date::MIN, last, self.budget)?);
            }
            changes.extend(starts.into_iter().filter_map(|at| Some((before.to_timestamp(at).ok()?, before, after))));
        }
        changes.sort_unstable();
        Some(Zone::Defined(changes.first()?.1, changes.iter().map(|(at, _, after)| (*at, *after)).collect()))
    }
}

/// The one of a country's `zones` that a calendar names first, or else its usual one if they all agree.
pub fn likely_zone(zones: &[&'static str], file: &[u8], now: Timestamp) -> Option<&'static str> {
    let start = String::from_utf8_lossy(file.get(..64 * 1024).unwrap_or(file));
    let windows = |zone: &str| WINDOWS.lines().find_map(|line| line.strip_suffix(zone)?.strip_suffix('\t'));
    let place = |zone: &str| start.find(zone).or_else(|| start.find(windows(zone)?));
    let named = zones.iter().filter_map(|zone| Some((place(zone)?, *zone))).min();
    named.map(|(_, zone)| zone).or_else(|| {
        let known = || zones.iter().filter_map(|zone| Some((*zone, TimeZone::get(zone).ok()?.to_offset(now))));
        let (usual, offset) = known().min_by_key(|(zone, _)| windows(zone).is_none())?;
        known().all(|(_, other)| other == offset).then_some(usual)
    })
}

/// Reads `CET`, `tzone://Microsoft/Utc`, `GMT+2`, `Eastern Time (US & Canada)` and `(UTC+01:00) Amsterdam, Berlin`.
fn described(name: &str) -> Option<TimeZone> {
    if let Some(shift) = name.strip_prefix("GMT").or_else(|| name.strip_prefix("UTC"))
        && shift.starts_with(['+', '-'])
    {
        let number = i32::from(shift.replace(':', "").parse::<i16>().ok()?);
        let minutes = if shift.len() <= 3 { number * 60 } else { number / 100 * 60 + number % 100 };
        return Offset::from_seconds(minutes * 60).ok().map(TimeZone::fixed);
    }
    // the offset in brackets is that of winter
    let label = name.split_once(") ").map_or(name, |(_, label)| label).trim_start_matches("tzone://Microsoft/");
    let standard = label
        .trim_end_matches(" (US & Canada)")
        .replace(" Standard", "")
        .replace(" Daylight", "")
        .replace(" Time", " Standard Time");
    let cities = Vec::from_iter(label.split(", ").take(8).map(|city| format!("/{}", city.replace(' ', "_"))));
    let known = WINDOWS.lines().filter_map(|line| line.split_once('\t')).find(|(windows, zone)| {
        windows.eq_ignore_ascii_case(&standard) || cities.iter().any(|city| zone.ends_with(city.as_str()))
    });
    TimeZone::get(known.map_or(label, |(_, zone)| zone)).ok()
}

/// Such as `-0330`. Seconds are dropped.
fn offset(value: &str) -> Option<Offset> {
    let number: i32 = value.replace(':', "").chars().take(5).collect::<String>().parse().ok()?;
    Offset::from_seconds(number / 100 * 3_600 + number % 100 * 60).ok()
}
