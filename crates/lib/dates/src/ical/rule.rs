//! Expands recurrence rules in wall-clock time, within one budget for the whole calendar.

use std::cell::Cell;

use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use rrule::RRuleSet;

/// Roughly in days that the library examines.
const BUDGET: u64 = 20_000_000;
pub(super) const OCCURRENCE_COST: u64 = 40;
/// The library searches up to the year 10,000 for a day such as 30 February.
const FRUITLESS_COST: u64 = 3_000_000;
const RULE_BYTES_MAX: usize = 1_000;
/// `COUNT` and `UNTIL` are applied here instead, since exporters combine them in ways that the library refuses.
const PASSED_ON: [&str; 11] = [
    "FREQ",
    "INTERVAL",
    "WKST",
    "BYDAY",
    "BYMONTHDAY",
    "BYYEARDAY",
    "BYWEEKNO",
    "BYMONTH",
    "BYSETPOS",
    "BYHOUR",
    "BYMINUTE",
];
/// The other parts of RFC 5545 and RFC 7529. Seconds are never shown.
const NOT_PASSED_ON: [&str; 5] = ["COUNT", "UNTIL", "BYSECOND", "RSCALE", "SKIP"];
/// Starts a program's own part, which RFC 2445 allowed.
const EXTENSION: &str = "X-";

#[derive(Debug, Default)]
pub(super) struct Budget(Cell<u64>);

impl Budget {
    /// `None` once it is used up.
    pub fn spend(&self, cost: u64) -> Option<()> {
        self.0.set(self.0.get().saturating_add(cost));
        (self.0.get() <= BUDGET).then_some(())
    }
}

#[derive(Debug)]
pub(super) struct Rule(String);

impl Rule {
    pub fn new(text: &str) -> Self {
        Self(text.to_ascii_uppercase().replace([' ', '\\'], ""))
    }

    pub fn part(&self, name: &str) -> Option<&str> {
        self.0.split(';').find_map(|part| part.strip_prefix(name)?.strip_prefix('=')).filter(|value| !value.is_empty())
    }

    /// The parts that the rule is read without.
    pub fn extensions(&self) -> impl Iterator<Item = &str> {
        self.0.split(';').filter(|part| part.starts_with(EXTENSION))
    }

    /// Whether each other part is known and has one value. An unknown part may change any of the days.
    fn is_understood(&self) -> bool {
        let is_known = |(name, value): (&str, &str)| {
            let is_standard = PASSED_ON.contains(&name) || NOT_PASSED_ON.contains(&name);
            value.is_empty() || (is_standard && self.part(name) == Some(value))
        };
        let mut parts = self.0.split(';').filter(|part| !part.is_empty() && !part.starts_with(EXTENSION));
        // some programs count an endless series as 0 or -1
        parts.all(|part| part.split_once('=').is_some_and(is_known))
            && self.part("COUNT").is_none_or(|count| count.parse::<i64>().is_ok())
    }

    /// The starts from the day `from` up to `last`, which the caller has limited to `UNTIL`. `None` if the rule can't be read.
    pub fn starts(&self, first: DateTime, from: Date, last: DateTime, budget: &Budget) -> Option<Vec<DateTime>> {
        let mut starts = Vec::new();
        if last < first || last.date() < from {
            return Some(starts);
        }
        let is_usable = self.0.len() <= RULE_BYTES_MAX
            && self.is_understood()
            && !matches!(self.part("FREQ")?, "SECONDLY" | "MINUTELY")
            && self.part("RSCALE").is_none_or(|scale| scale == "GREGORIAN")
            && self.part("SKIP").is_none_or(|skip| skip == "OMIT");
        if !is_usable {
            return None;
        }
        // the library lists a whole year's times at once
        let listed = |name| self.part(name).map_or(1, |list| list.split(',').count() as u64);
        budget.spend(366 * listed("BYHOUR") * listed("BYMINUTE"))?;
        let parts: Vec<_> = PASSED_ON.iter().filter_map(|name| Some(format!("{name}={}", self.part(name)?))).collect();
        // it knows no time without a zone, so UTC stands in
        let text = format!("DTSTART:{}Z\nRRULE:{}", first.strftime("%Y%m%dT%H%M%S"), parts.join(";"));
        let set = text.parse::<RRuleSet>().ok()?.limit();
        let count = self.part("COUNT").and_then(|count| count.parse().ok()).filter(|count| *count > 0);
        let (mut found, mut previous) = ((&set).into_iter(), first);
        for _ in 0..count.unwrap_or(u32::MAX) {
            let Some(at) = found.next().and_then(|at| Timestamp::from_second(at.timestamp()).ok()) else {
                budget.spend(FRUITLESS_COST)?;
                break;
            };
            let start = TimeZone::UTC.to_datetime(at);
            budget.spend(OCCURRENCE_COST + start.duration_since(previous).as_hours().unsigned_abs() / 24)?;
            if start > last {
                break;
            }
            starts.extend((start.date() >= from).then_some(start));
            previous = start;
        }
        Some(starts)
    }
}
