//! What stands in a calendar, as one answer.

use domain::entry::Entry;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::analytics::ExternalPost;
use crate::campaigns::Campaigns;
use crate::posts::{Filter, PostLine};
use crate::queues::FreeSlot;
use crate::rows::{Gathered, Known, Row, Written};

/// All scheduled and published posts between two local days, at most 366 days apart.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetCalendar {
    pub from: jiff::civil::Date,
    /// Inclusive.
    pub to: jiff::civil::Date,
    pub filter: Filter,
}

/// Travels as a table ([`crate::rows`]): a month of a busy profile has thousands of posts of a handful of personas and accounts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Calendar {
    pub zone: String,
    pub days: Vec<CalendarDay>,
    /// What stands on any of the days beside the posts, by the first day of each.
    pub entries: Vec<Entry>,
    /// Those that run on any of the days, the earliest first.
    pub campaigns: Campaigns,
}

impl Calendar {
    /// What stands on a day beside the posts.
    pub fn entries_on(&self, day: jiff::civil::Date) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(move |entry| entry.is_on(day))
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CalendarDay {
    pub day: jiff::civil::Date,
    pub lines: Vec<PostLine>,
    /// Posts that were made outside Sendoff, by time.
    pub external: Vec<ExternalPost>,
    /// Times of queues that no post has taken, by time; only those ahead, and only while the filter asks for no text and no state.
    pub free: Vec<FreeSlot>,
    /// The clock changes on this day, by so many minutes.
    pub clock_change_min: i32,
}

impl CalendarDay {
    /// With those made outside Sendoff.
    pub const fn post_count(&self) -> usize {
        self.lines.len() + self.external.len()
    }
}

/// The calendar in JSON.
#[derive(Serialize)]
struct Table<'a> {
    zone: &'a str,
    shared: Written<'a>,
    days: Vec<Day<&'a str, &'a [FreeSlot]>>,
    entries: &'a [Entry],
    #[serde(skip_serializing_if = "Vec::is_empty")]
    campaigns: &'a Campaigns,
}

/// The same, as it is read.
#[derive(Deserialize)]
struct Read {
    zone: String,
    shared: Known,
    days: Vec<Day<String, Vec<FreeSlot>>>,
    entries: Vec<Entry>,
    #[serde(default)]
    campaigns: Campaigns,
}

#[derive(Serialize, Deserialize)]
struct Day<T, F> {
    day: jiff::civil::Date,
    posts: Vec<Row<T>>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    external: Vec<ExternalPost>,
    free: F,
    clock_change_min: i32,
}

impl Serialize for Calendar {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut shared = Gathered::default();
        let mut days = Vec::with_capacity(self.days.len());
        for day in &self.days {
            let posts = day.lines.iter().map(|line| shared.row(line)).collect();
            days.push(Day {
                day: day.day,
                posts,
                external: day.external.clone(),
                free: day.free.as_slice(),
                clock_change_min: day.clock_change_min,
            });
        }
        let (zone, entries) = (self.zone.as_str(), self.entries.as_slice());
        Table { zone, shared: shared.written(), days, entries, campaigns: &self.campaigns }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Calendar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Read { zone, shared, days, entries, campaigns } = Read::deserialize(deserializer)?;
        let day = |day: Day<String, Vec<FreeSlot>>| {
            let lines = day.posts.into_iter().map(|row| shared.line(row)).collect::<Result<_, D::Error>>()?;
            Ok(CalendarDay {
                day: day.day,
                lines,
                external: day.external,
                free: day.free,
                clock_change_min: day.clock_change_min,
            })
        };
        let days = days.into_iter().map(day).collect::<Result<_, D::Error>>()?;
        Ok(Self { zone, days, entries, campaigns })
    }
}
