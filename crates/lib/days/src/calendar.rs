//! Puts the days of one group on the calendar.

use jiff::ToSpan as _;
use jiff::civil::{Date, Weekday};

use crate::grammar::Day;
use crate::words::{Unit, Word};
use crate::{Direction, Period};

/// A date without a year is at most so many days ago, or else it is a coming one.
const RECENT_DAYS: i64 = 120;
/// The same when the text looks back.
const PAST_DAYS: i64 = 330;
/// An announced date that is longer ago is next year's.
pub const SURELY_PAST_DAYS: i64 = 45;
/// Every day of the month comes within so many days.
const REACH_DAYS: usize = 62;
/// If the next day of a list or a range is further away, the two may be in the wrong order.
const STEP_DAYS_MAX: i64 = 240;

/// The first and the last of some days in a row.
pub type Run = (Date, Date);

pub fn add(day: Date, days: i64) -> Date {
    day.saturating_add(days.days())
}

pub fn add_units(day: Date, count: i16, unit: Unit) -> Date {
    match unit {
        Unit::Day => add(day, count.into()),
        Unit::Week => add(day, 7 * i64::from(count)),
        Unit::Fortnight => add(day, 14 * i64::from(count)),
        Unit::Month => day.saturating_add(count.months()),
        Unit::Year => day.saturating_add(count.years()),
    }
}

pub fn monday_of(day: Date) -> Date {
    add(day, -i64::from(day.weekday().to_monday_zero_offset()))
}

/// The first such weekday from `day` on.
fn coming(weekday: Weekday, day: Date) -> Date {
    add(day, weekday.since(day.weekday()).into())
}

/// The day, week, month or year around `day`.
fn whole(unit: Unit, day: Date) -> Run {
    match unit {
        Unit::Day => (day, day),
        Unit::Week | Unit::Fortnight => (monday_of(day), add(monday_of(day), 6)),
        Unit::Month => (day.first_of_month(), day.last_of_month()),
        Unit::Year => (day.first_of_year(), day.last_of_year()),
    }
}

/// The likeliest reading of a group.
#[derive(Debug, Clone, Default)]
pub struct Placed {
    /// One for each day or range, in order. Empty if a day doesn't exist.
    pub runs: Vec<Run>,
    pub is_doubtful: bool,
    /// Other readings.
    pub others: Vec<Run>,
}

impl Placed {
    pub fn hull(&self) -> Option<Run> {
        self.runs.iter().copied().reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)))
    }

    fn doubt(&mut self, other: Run) {
        self.is_doubtful = true;
        self.others.push(other);
    }
}

#[derive(Debug, Clone, Copy)]
pub struct Calendar {
    pub today: Date,
    pub direction: Direction,
    /// Whether a date without a year may be a few months ago. An announcement means the next such date.
    pub may_be_past: bool,
}

impl Calendar {
    /// `after` is the day from which a bare weekday or number is counted, if that isn't today.
    pub fn place(self, days: &[Day], after: Option<Date>) -> Placed {
        let mut placed = self.place_as_written(days.to_vec(), after);
        if !days.iter().any(|day| day.can_swap) {
            return placed;
        }
        let swap = |day: &Day| {
            if day.can_swap { Day { number: day.month, month: day.number, ..day.clone() } } else { day.clone() }
        };
        let swapped = self.place_as_written(days.iter().map(swap).collect(), after);
        let has_weekday = days.iter().any(|day| day.weekday.is_some());
        let is_out = |one: &Placed, other: &Placed| {
            one.runs.is_empty() || (has_weekday && one.is_doubtful && !other.is_doubtful)
        };
        if is_out(&placed, &swapped) {
            return swapped;
        }
        if let Some(other) = swapped.hull().filter(|_| !is_out(&swapped, &placed) && swapped.runs != placed.runs) {
            placed.doubt(other);
        }
        placed
    }

    fn place_as_written(self, mut days: Vec<Day>, after: Option<Date>) -> Placed {
        share_backwards(&mut days);
        let mut placed = Placed::default();
        let mut previous = None;
        for day in &days {
            let Some((first, last)) = self.run(day, previous.map(|(_, last)| last).or(after), &mut placed) else {
                return Placed { is_doubtful: true, ..Placed::default() };
            };
            if let Some((_, end)) = previous {
                placed.is_doubtful |= last < end || first > add(end, STEP_DAYS_MAX);
                // "Monday to Wednesday" on a Tuesday may have begun
                let alone =
                    self.run(day, None, &mut Placed::default()).filter(|(_, last)| self.today < *last && *last < end);
                let is_placed = days
                    .first()
                    .is_some_and(|day| day.frame.is_some() || day.year.is_some() || day.which == Some(Word::Next));
                if let Some((_, last)) = alone.filter(|_| !is_placed && after.is_none()) {
                    placed.doubt((self.today, last));
                }
            }
            match placed.runs.last_mut() {
                Some(run) if day.ends_range => *run = (run.0.min(first), run.1.max(last)),
                _ => placed.runs.push((first, last)),
            }
            previous = Some((first, last));
        }
        // the Monday of "Monday and Friday 22 March" may be that week's
        let is_mixed = |pair: &[Day]| matches!(pair, [one, other] if one.is_bare() && other.number.is_some());
        let is_far = placed.hull().is_some_and(|(first, last)| last > add(first, 6));
        placed.is_doubtful |= is_far && days.windows(2).any(is_mixed);
        let lacks_year =
            days.iter().all(|day| day.year.is_none() && day.frame.is_none() && day.which != Some(Word::Last));
        let weekday_fits = !placed.is_doubtful && days.iter().any(|day| day.weekday.is_some());
        let past = placed.hull().filter(|(_, last)| *last < add(self.today, -SURELY_PAST_DAYS));
        if past.is_some() && lacks_year && !weekday_fits && !self.may_be_past && after.is_none() {
            placed = self.place_as_written(days, Some(self.today));
            placed.others.extend(past);
        }
        placed
    }

    fn run(self, day: &Day, after: Option<Date>, placed: &mut Placed) -> Option<Run> {
        let frame = day.frame.map(|(unit, step)| (unit, whole(unit, add_units(self.today, step, unit))));
        let (first, last) = match (day.number, day.month, frame) {
            (_, Some(month), _) => self.in_month(day, month, after)?,
            (Some(number), None, Some((Unit::Month, (first, _)))) => {
                whole(Unit::Day, first.with().day(number).build().ok()?)
            }
            (Some(number), None, _) => whole(Unit::Day, self.numbered(day, number, after)?),
            (None, None, Some((Unit::Week, (monday, sunday)))) if day.is_in_week() => {
                let first = coming(day.weekday.unwrap_or(Weekday::Saturday), monday);
                (first, if day.is_weekend { sunday } else { first })
            }
            (None, None, Some((_, run))) => run,
            (None, None, None) => self.in_week(day, after, placed),
        };
        if let Some((unit, (start, end))) = frame {
            placed.is_doubtful |=
                first < start || end < last || (day.is_in_week() && unit != Unit::Week && unit != Unit::Day);
            // on a Sunday, "this week" may be the one that begins
            if day.frame == Some((Unit::Week, 0)) && self.today.weekday() == Weekday::Sunday {
                placed.doubt((add(first, 7), add(last, 7)));
            }
        }
        if let Some(weekday) = day.weekday.filter(|weekday| *weekday != first.weekday()) {
            placed.doubt(whole(Unit::Day, coming(weekday, add(first, -3))));
            // an old page
            let mut earlier = (1..12).map(|years| add_units(first, -years, Unit::Year));
            let earlier =
                earlier.find(|date| date.weekday() == weekday).filter(|_| day.month.is_some() && day.year.is_none());
            placed.others.extend(earlier.map(|date| (date, date)));
        }
        placed.is_doubtful |= day.is_weekend && day.number.is_some();
        Some(match day.edge {
            Some(Word::End) => {
                // a week may end on Friday
                placed.is_doubtful |= matches!(day.frame, Some((Unit::Week, _)));
                (last, last)
            }
            Some(_) => (self.today.clamp(first, last), last),
            None => (first, last),
        })
    }

    fn in_month(self, day: &Day, month: i8, after: Option<Date>) -> Option<Run> {
        let unit = if day.number.is_some() { Unit::Day } else { Unit::Month };
        let of = |year: i16| Date::new(year, month, day.number.unwrap_or(1)).ok().map(|date| whole(unit, date));
        let framed = day.frame.filter(|(unit, _)| *unit == Unit::Year).map(|(_, step)| self.today.year() + step);
        if let Some(year) = day.year.or(framed) {
            return of(year);
        }
        let earliest = match day.which {
            Some(Word::Last) => add_units(self.today, -1, Unit::Year),
            Some(Word::Next) if day.number.is_none() => add(self.today.last_of_month(), 1),
            _ if self.direction == Direction::Past => after.unwrap_or(add(self.today, -PAST_DAYS)),
            _ => after.unwrap_or(add(self.today, -RECENT_DAYS)),
        };
        (earliest.year()..=earliest.year() + 1).filter_map(of).find(|(_, last)| *last >= earliest)
    }

    /// A day without its month.
    fn numbered(self, day: &Day, number: i8, after: Option<Date>) -> Option<Date> {
        let step = if self.direction == Direction::Past && after.is_none() { -1 } else { 1 };
        let start = after.unwrap_or(self.today);
        let nearest = start.series(step.days()).take(REACH_DAYS).find(|date| date.day() == number)?;
        let fits = |date: &Date| Some(date.weekday()) == day.weekday;
        let recent = (1..7).map(|days| add(self.today, -days)).find(|date| date.day() == number && fits(date));
        Some(recent.filter(|_| after.is_none() && !fits(&nearest)).unwrap_or(nearest))
    }

    /// A weekday or a weekend without a date.
    fn in_week(self, day: &Day, after: Option<Date>, placed: &mut Placed) -> Run {
        let today = self.today;
        let weekday = day.weekday.unwrap_or(Weekday::Sunday);
        let run = |last: Date| (add(last, -i64::from(day.is_weekend)), last);
        let nearest = coming(weekday, today);
        let has_begun = run(nearest).0 <= today;
        let following = if has_begun { add(nearest, 7) } else { nearest };
        let last = match (day.which, after) {
            (Some(Word::Last), _) => coming(weekday, add(today, -7)),
            (Some(Word::Coming), _) => following,
            (Some(Word::Next | Word::AfterNext), _) => {
                // early in a week, people disagree on which Friday is the next
                let is_near = monday_of(following) == monday_of(today) || following == add(today, 1);
                let last = add(following, if day.which == Some(Word::AfterNext) { 7 } else { 0 });
                if is_near {
                    placed.doubt(run(add(last, 7)));
                }
                last
            }
            (None, Some(after)) => coming(weekday, add(after, 1)),
            _ if self.direction == Direction::Past => coming(weekday, add(today, -6)),
            (None, None) if nearest == today => {
                placed.doubt(run(following));
                nearest
            }
            _ => nearest,
        };
        run(last)
    }
}

/// Gives the month of "18 to 22 March" and the week of "Monday to Wednesday next week" to the days before them.
fn share_backwards(days: &mut [Day]) {
    let mut later: Option<Day> = None;
    for day in days.iter_mut().rev() {
        if let Some(later) = later.filter(|_| day.frame.is_none()) {
            if day.number.is_some() && day.month.is_none() && !later.is_month_first && later.number.is_some() {
                let is_earlier_month = day.number > later.number;
                day.month = later.month.map(|month| if is_earlier_month { (month + 10) % 12 + 1 } else { month });
                day.frame = later
                    .frame
                    .filter(|(unit, _)| *unit == Unit::Month)
                    .map(|(unit, step)| (unit, step - i16::from(is_earlier_month)));
            }
            if day.month.is_some() && day.year.is_none() {
                day.year = later.year.map(|year| year - i16::from(day.month > later.month && !day.can_swap));
            }
            if day.is_bare() && later.is_in_week() {
                day.frame = later.frame.filter(|(unit, _)| *unit == Unit::Week);
            }
        }
        later = Some(day.clone());
    }
}

/// The days on which these words mean the same `run` as on `today`. `None` if they always do.
pub fn same_meaning(days: &[Day], (first, last): Run, today: Date) -> Option<Period> {
    let of = |day: &Day| match (day.frame, day.which) {
        (Some((unit, _)), _) => Some(whole(unit, today)),
        (None, Some(Word::Next | Word::AfterNext | Word::Last)) if day.weekday.is_some() || day.is_weekend => {
            let end = whole(Unit::Week, today).1;
            Some((today, if first > today { end.min(add(first, -2)).max(today) } else { today }))
        }
        _ if last < today && day.month.is_none() => Some((today, today)),
        (None, Some(_)) if day.weekday.is_some() => Some((monday_of(first).min(today), last)),
        _ if day.month.is_some() => None,
        _ if day.is_in_week() => Some((monday_of(first).min(today), last)),
        _ => Some((first.first_of_month().min(today), last)),
    };
    let mut days = days.to_vec();
    share_backwards(&mut days);
    // a later day that is counted from the first is as lasting as that one
    let own = days.iter().enumerate().filter(|(place, day)| *place == 0 || day.frame.is_some() || day.which.is_some());
    let (from, until) =
        own.filter_map(|(_, day)| of(day)).reduce(|one, other| (one.0.max(other.0), one.1.min(other.1)))?;
    Some(Period { from: Some(from), until: Some(until) })
}
