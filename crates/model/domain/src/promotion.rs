//! The posts that an offer, an event or a closure gets, and their days.

use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::days::Days;
use crate::document::news::Kind;
use crate::id::DocumentId;

/// Days between an announcement and the first day of an offer or a closure.
const NOTICE: u8 = 3;
/// People keep an evening free earlier than that.
const EVENT_NOTICE: u8 = 6;
/// An event that is announced this many days ahead gets a last call too.
const LONG_NOTICE: i32 = 10;
/// Days between the start, the reminder and the last call, at least.
const GAP: i32 = 2;
/// How far an announcement may stray from its day to take a usual slot. Other parts stray by one day, and a start by none.
const ANNOUNCEMENT_LEEWAY: i32 = 2;
/// A part looks this many days further for one on which the business is open.
const SEARCH_DAYS: usize = 31;

/// What a post does for its promotion. They go out in this order, except that a single day's reminder precedes its start.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Part {
    Announce,
    Start,
    /// It is a Story where an account takes them.
    Remind,
    LastCall,
}

impl Part {
    pub const ALL: [Self; 4] = [Self::Announce, Self::Start, Self::Remind, Self::LastCall];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::Announce => "announce",
            Self::Start => "start",
            Self::Remind => "remind",
            Self::LastCall => "last_call",
        }
    }
}

/// What is promoted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// The fact of one of the owner's items.
    Item(DocumentId),
    Campaign(DocumentId),
    /// The ticked holiday on this day.
    Holiday(Date),
}

/// When one part goes out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Due {
    pub part: Part,
    pub day: Date,
    /// The days whose usual slots it may take instead. No two parts share one, and some may be closed.
    pub near: Days,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Promotion {
    pub kind: Kind,
    /// Only the days that somebody named.
    pub days: Days,
    /// How many days ahead it is announced, if the owner chose that.
    pub notice: Option<u8>,
}

fn plus(day: Date, days: i32) -> Date {
    day.saturating_add(days.days())
}

fn between(first: Date, last: Date) -> i32 {
    first.until(last).map_or(0, |span| span.get_days())
}

/// The first day from `start` towards `end` that is open. Both count, and `end` may be the earlier one.
fn open_day(start: Date, end: Date, is_closed: &dyn Fn(Date) -> bool) -> Option<Date> {
    let step = if end < start { -1 } else { 1 };
    let days = start.series(step.days()).take(SEARCH_DAYS);
    days.take_while(|day| (start.min(end)..=start.max(end)).contains(day)).find(|day| !is_closed(*day))
}

/// The open day of `first..=last` that is nearest to `wanted`, and rather before it.
fn open_near(wanted: Date, first: Date, last: Date, is_closed: &dyn Fn(Date) -> bool) -> Option<Date> {
    let wanted = (first <= last).then(|| wanted.clamp(first, last))?;
    let found = [first, last].into_iter().filter_map(|end| open_day(wanted, end, is_closed));
    found.min_by_key(|day| between(wanted, *day).abs())
}

impl Promotion {
    pub const fn new(kind: Kind, days: Days) -> Self {
        Self { kind, days, notice: None }
    }

    /// Its parts by day, none of them before `told`, the first day on which it is or can be told. Only a closure's
    /// announcement may fall on a day that `is_closed`.
    pub fn parts(&self, told: Date, is_closed: &dyn Fn(Date) -> bool) -> Vec<Due> {
        if self.days.is_all() || self.days.is_empty() || self.days.is_over(told) {
            return Vec::new();
        }
        let days = match (self.kind, self.days.from) {
            (Kind::News | Kind::Review, _) => Vec::new(),
            (Kind::Closure, first) => {
                vec![(Part::Announce, first.map_or(told, |first| self.announced(first, NOTICE).max(told)))]
            }
            (Kind::Offer | Kind::Event, Some(day)) if self.days.until == Some(day) => {
                self.of_one_day(day, told, is_closed)
            }
            (Kind::Offer | Kind::Event, _) => self.of_several_days(told, is_closed),
        };
        let due = |(part, day): (Part, Date)| Due { part, day, near: self.near(part, day, told, &days) };
        days.iter().copied().map(due).collect()
    }

    fn announced(&self, first: Date, usual_notice: u8) -> Date {
        plus(first, -i32::from(self.notice.unwrap_or(usual_notice)))
    }

    fn of_one_day(&self, day: Date, told: Date, is_closed: &dyn Fn(Date) -> bool) -> Vec<(Part, Date)> {
        let is_offer = self.kind == Kind::Offer;
        let eve = plus(day, -1);
        let wanted = self.announced(day, if is_offer { NOTICE } else { EVENT_NOTICE });
        let Some(announced) = open_near(wanted, told, eve, is_closed) else {
            return Vec::from_iter((!is_closed(day)).then_some((Part::Start, day)));
        };
        let soonest = plus(announced, GAP);
        let last = open_near(eve, soonest, eve, is_closed);
        let notice = between(announced, day);
        let later = match last {
            Some(last) if !is_offer && notice >= LONG_NOTICE => {
                let midway = open_near(plus(announced, notice / 2), soonest, plus(last, -GAP), is_closed);
                [(Part::Remind, midway), (Part::LastCall, Some(last))]
            }
            // an event may be over before its day's slot
            _ => [(Part::Remind, last), (Part::Start, (is_offer && !is_closed(day)).then_some(day))],
        };
        let later = later.into_iter().filter_map(|(part, day)| Some((part, day?)));
        [(Part::Announce, announced)].into_iter().chain(later).collect()
    }

    fn of_several_days(&self, told: Date, is_closed: &dyn Fn(Date) -> bool) -> Vec<(Part, Date)> {
        let end = self.days.until.unwrap_or(Date::MAX);
        let coming = self.days.from.filter(|first| *first >= told);
        let announced =
            coming.and_then(|first| open_near(self.announced(first, NOTICE), told, plus(first, -1), is_closed));
        let mut parts = vec![(Part::Announce, announced)];
        let opened = open_day(coming.unwrap_or(told), end, is_closed);
        // what has begun can't start any more
        parts.push((if coming.is_some() { Part::Start } else { Part::Announce }, opened));
        if let Some((opened, last)) = opened.zip(self.days.until) {
            let soonest = plus(opened, GAP);
            let called = open_near(plus(last, -1), soonest, last, is_closed);
            let midway = |called: Date| {
                open_near(plus(opened, between(opened, called) / 2), soonest, plus(called, -GAP), is_closed)
            };
            parts.extend([(Part::Remind, called.and_then(midway)), (Part::LastCall, called)]);
        }
        parts.into_iter().filter_map(|(part, day)| Some((part, day?))).collect()
    }

    /// The days around a part's that are nearer to it than to any other of `all`, and on its side of the first day.
    fn near(&self, part: Part, day: Date, told: Date, all: &[(Part, Date)]) -> Days {
        let leeway = match part {
            Part::Announce => ANNOUNCEMENT_LEEWAY,
            Part::Start => 0,
            Part::Remind | Part::LastCall => 1,
        };
        let mut first = plus(day, -leeway).max(told);
        let mut last = plus(day, leeway);
        for distance in all.iter().map(|(_, other)| between(day, *other)) {
            match distance {
                0 => {}
                1.. => last = last.min(plus(day, distance / 2)),
                _ => first = first.max(plus(day, (distance + 1) / 2)),
            }
        }
        let side = match self.days.from {
            Some(start) if day < start => Days { from: None, until: Some(plus(start, -1)) },
            _ => self.days,
        };
        Days { from: Some(first), until: Some(last) }.within(side)
    }

    /// The days on which a part's post is true: never after the last one, and only an announcement long before the first.
    pub fn true_days(&self, part: Part) -> Days {
        let is_one_day = self.days.from == self.days.until;
        let is_running = part == Part::Start || (part != Part::Announce && !is_one_day);
        Days { from: self.days.from.filter(|_| is_running), until: self.days.until }
    }
}
