//! The rows of the week's hour grid, and the instants that they stand for on each day.

use domain::schedule::Fold;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::{AmbiguousOffset, TimeZone};

/// An hour on the wall clock. An hour that occurs twice when the clocks go back has two rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Row {
    pub hour: i8,
    pub fold: Fold,
}

impl Row {
    /// The row that an instant is in, and its minute.
    pub fn of(at: Timestamp, zone: &TimeZone) -> (Self, i8) {
        let local = zone.to_datetime(at);
        let second = Self { hour: local.hour(), fold: Fold::Second };
        let is_second = second.at(local.date(), local.minute(), zone).is_some_and(|start| start <= at);
        (if is_second { second } else { Self { fold: Fold::First, ..second } }, local.minute())
    }

    /// `None` if that day has no such time: the clocks skip it, or don't repeat it.
    pub fn at(self, day: Date, minute: i8, zone: &TimeZone) -> Option<Timestamp> {
        let local = day.to_datetime(jiff::civil::Time::new(self.hour, minute, 0, 0).ok()?);
        let offset = match (zone.to_ambiguous_timestamp(local).offset(), self.fold) {
            (AmbiguousOffset::Unambiguous { offset } | AmbiguousOffset::Fold { before: offset, .. }, Fold::First)
            | (AmbiguousOffset::Fold { after: offset, .. }, Fold::Second) => offset,
            _ => return None,
        };
        offset.to_timestamp(local).ok()
    }

    /// The row's last minute on that day; `None` if the day doesn't have this row. Some zones shift by half an hour.
    pub fn end(self, day: Date, zone: &TimeZone) -> Option<Timestamp> {
        self.at(day, 59, zone).or_else(|| self.at(day, 29, zone))
    }
}

/// The 24 hours, and once more those that one of these days repeats.
pub fn rows(days: &[Date], zone: &TimeZone) -> Vec<Row> {
    let all = |fold| (0..24).map(move |hour| Row { hour, fold });
    let repeated: Vec<Row> =
        all(Fold::Second).filter(|row| days.iter().any(|day| row.end(*day, zone).is_some())).collect();
    let last = repeated.last().map_or(23, |row| row.hour);
    let (before, after): (Vec<Row>, Vec<Row>) = all(Fold::First).partition(|row| row.hour <= last);
    [before, repeated, after].concat()
}

/// The minute at a height within a row, from 0.0 at its top to 1.0 at its bottom, in steps of so many minutes.
pub fn minute_at(height: f64, step: i8) -> i8 {
    #[expect(clippy::cast_possible_truncation, reason = "between 0 and 59")]
    let minute = (height * 60.0).clamp(0.0, 59.0) as i8;
    minute - minute % step
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    fn zone(rule: &str) -> TimeZone {
        TimeZone::posix(rule).unwrap()
    }

    const BERLIN: &str = "CET-1CEST,M3.5.0,M10.5.0/3";

    #[test]
    fn a_repeated_hour_has_a_second_row_on_its_day_only() {
        let (zone, saturday, sunday) = (zone(BERLIN), date(2026, 10, 24), date(2026, 10, 25));
        assert_eq!(rows(&[saturday], &zone).len(), 24);
        let rows = rows(&[saturday, sunday], &zone);
        let at = |index: usize, day| rows[index].at(day, 30, &zone).map(|at| at.to_string());
        assert_eq!(rows.len(), 25);
        assert_eq!(at(2, sunday).as_deref(), Some("2026-10-25T00:30:00Z"));
        assert_eq!(at(3, sunday).as_deref(), Some("2026-10-25T01:30:00Z"));
        assert_eq!(at(4, sunday).as_deref(), Some("2026-10-25T02:30:00Z"));
        assert_eq!(at(3, saturday), None);
    }

    #[test]
    fn a_skipped_hour_has_no_instant() {
        let (zone, sunday) = (zone(BERLIN), date(2027, 3, 28));
        let missing = rows(&[sunday], &zone).into_iter().filter(|row| row.end(sunday, &zone).is_none());
        assert_eq!(missing.collect::<Vec<_>>(), [Row { hour: 2, fold: Fold::First }]);
    }

    #[test]
    fn every_instant_has_a_row_that_leads_back_to_it() {
        // Lord Howe shifts by half an hour, and Santiago at midnight
        for rule in [BERLIN, "<+1030>-10:30<+11>-11,M10.1.0,M4.1.0", "<-04>4<-03>,M9.1.6/24,M4.1.6/24"] {
            let zone = zone(rule);
            for change in zone.following("2026-01-01T00:00:00Z".parse().unwrap()).take(2) {
                let mut last = None;
                for quarter in -100..100 {
                    let at = change.timestamp() + jiff::SignedDuration::from_mins(15 * quarter);
                    let (day, (row, minute)) = (zone.to_datetime(at).date(), Row::of(at, &zone));
                    assert_eq!(row.at(day, minute, &zone), Some(at), "{rule}");
                    let index = rows(&[day], &zone).iter().position(|other| *other == row).unwrap();
                    let place = Some((day, index, minute));
                    assert!(last < place, "{rule}: {at} is drawn above an earlier time");
                    last = place;
                }
            }
        }
    }

    #[test]
    fn the_pointer_snaps_to_a_step() {
        assert_eq!([-0.1, 0.24, 0.25, 0.6, 1.2].map(|height| minute_at(height, 15)), [0, 0, 15, 30, 45]);
    }
}
