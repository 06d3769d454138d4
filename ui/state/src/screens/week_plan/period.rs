//! The weeks that the plan shows. A week is seven days from any day.

use jiff::civil::Date;

use crate::month::moved;
use crate::time::days_between;

pub const WEEK_DAYS: i32 = 7;
/// The engine plans at most a year ahead.
const AHEAD_DAYS_MAX: i32 = 52 * WEEK_DAYS;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Weeks {
    #[default]
    One,
    Two,
    Four,
}

impl Weeks {
    pub const ALL: [Self; 3] = [Self::One, Self::Two, Self::Four];

    pub const fn count(self) -> u8 {
        match self {
            Self::One => 1,
            Self::Two => 2,
            Self::Four => 4,
        }
    }

    /// One, unless `count` is another of them.
    pub fn of(count: Option<u8>) -> Self {
        Self::ALL.into_iter().find(|weeks| Some(weeks.count()) == count).unwrap_or_default()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Period {
    pub first: Date,
    pub last: Date,
    pub weeks: Weeks,
    /// It starts today, so it also has the drafts whose time has passed.
    pub is_current: bool,
}

impl Period {
    /// One week from now ends on today's weekday. It has that day only if it `ends_late`, with a post or a free slot there.
    pub fn new(from: Date, weeks: Weeks, today: Date, ends_late: bool) -> Self {
        let first = from.clamp(today, moved(today, AHEAD_DAYS_MAX));
        let is_current = first == today;
        let has_eighth_day = ends_late && is_current && weeks == Weeks::One;
        let days = WEEK_DAYS * i32::from(weeks.count()) + i32::from(has_eighth_day);
        Self { first, last: moved(first, days - 1), weeks, is_current }
    }

    pub fn is_grid(self) -> bool {
        self.weeks != Weeks::One
    }

    pub fn has(self, day: Date) -> bool {
        day <= self.last && (self.is_current || self.first <= day)
    }

    /// As the commands take it.
    pub fn start(self) -> Option<Date> {
        (!self.is_current || self.is_grid()).then_some(self.first)
    }

    /// The first day of each week.
    pub fn rows(self) -> impl Iterator<Item = Date> {
        (0..i32::from(self.weeks.count())).map(move |week| moved(self.first, week * WEEK_DAYS))
    }

    /// The day after it.
    pub fn following(self) -> Date {
        moved(self.last, 1)
    }

    /// Where the arrow to the left leads.
    pub fn earlier(self, today: Date) -> Option<Date> {
        let first = moved(self.first, -WEEK_DAYS);
        // the week after one that ends late starts on the ninth day
        (!self.is_current).then_some(if days_between(today, first) <= 1 { today } else { first })
    }

    /// Where the arrow to the right leads.
    pub fn later(self, today: Date) -> Option<Date> {
        let first = if self.is_grid() { moved(self.first, WEEK_DAYS) } else { self.following() };
        (days_between(today, first) <= AHEAD_DAYS_MAX).then_some(first)
    }

    /// The plan opens on this period, unless a draft that is `waiting` lies beyond it. Then it starts with the first of them.
    pub fn opening_day(self, waiting: &[Date]) -> Date {
        let are_all_shown = waiting.iter().all(|day| self.has(*day));
        waiting.iter().copied().min().filter(|_| !are_all_shown).unwrap_or(self.first)
    }

    /// Of the posts on these `days`, the nearest to the one at `index` in the next row that has any, below or above.
    pub fn in_next_row(self, days: &[Date], index: usize, is_down: bool) -> Option<usize> {
        let place = |day: &Date| {
            let offset = days_between(self.first, *day).max(0);
            (offset / WEEK_DAYS, offset % WEEK_DAYS)
        };
        let (row, column) = place(days.get(index)?);
        let others = days.iter().map(place).enumerate();
        let beyond = others.filter(|(_, (other, _))| if is_down { *other > row } else { *other < row });
        beyond.min_by_key(|(_, other)| (other.0.abs_diff(row), other.1.abs_diff(column))).map(|(index, _)| index)
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    const TODAY: Date = date(2027, 1, 11);

    fn day(ahead: i32) -> Date {
        moved(TODAY, ahead)
    }

    #[test]
    fn the_arrows_show_each_day_in_one_week_and_lead_back_to_today() {
        for ends_late in [false, true] {
            let at = |from: Date| Period::new(from, Weeks::One, TODAY, ends_late);
            let weeks: Vec<Period> = std::iter::successors(Some(at(TODAY)), |week| week.later(TODAY).map(at)).collect();
            for ahead in -3..AHEAD_DAYS_MAX {
                assert_eq!(weeks.iter().filter(|week| week.has(day(ahead))).count(), 1, "{ahead}");
            }
            for [before, week] in weeks.array_windows() {
                assert_eq!(week.earlier(TODAY), Some(before.first));
            }
            assert_eq!(at(TODAY).earlier(TODAY), None);
        }
    }

    #[test]
    fn several_weeks_are_whole_days() {
        let month = Period::new(day(-2), Weeks::Four, TODAY, true);
        assert_eq!((month.start(), month.last), (Some(TODAY), day(27)));
        assert_eq!(Vec::from_iter(month.rows()), [0, 7, 14, 21].map(day));
        assert_eq!(Period::new(TODAY, Weeks::One, TODAY, false).start(), None);
    }

    #[test]
    fn it_opens_where_the_drafts_wait() {
        let week = Period::new(TODAY, Weeks::One, TODAY, false);
        assert_eq!(week.opening_day(&[]), TODAY);
        assert_eq!(week.opening_day(&[2, 6].map(day)), TODAY);
        assert_eq!(week.opening_day(&[4, 10].map(day)), day(4));
    }

    #[test]
    fn up_and_down_keep_to_the_weekday_and_skip_empty_weeks() {
        let month = Period::new(TODAY, Weeks::Four, TODAY, false);
        let days = [0, 5, 7, 11, 26].map(day);
        assert_eq!(month.in_next_row(&days, 1, true), Some(3));
        assert_eq!(month.in_next_row(&days, 2, true), Some(4));
        assert_eq!(month.in_next_row(&days, 2, false), Some(0));
        assert_eq!(month.in_next_row(&days, 4, true), None);
    }
}
