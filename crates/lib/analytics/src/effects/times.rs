//! From a block of hours that did better to a time that can be scheduled.

use domain::queue::Day;
use jiff::civil::Time;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _};

/// The median of the times at which a block's posts went out, rounded down to a quarter of an hour.
/// The evidence is about those times: a block from 04:00 that was only tried at 07:30 says nothing about 04:00.
pub fn typical_time(mut times: Vec<Time>) -> Option<Time> {
    times.sort_unstable();
    let median = times.get(times.len() / 2)?;
    Time::new(median.hour(), median.minute() / 15 * 15, 0, 0).ok()
}

/// The first moment after `after` at which the clocks of `zone` show `time` on one of `days`.
pub fn next_occurrence(time: Time, days: &[Day], zone: &TimeZone, after: Timestamp) -> Option<Timestamp> {
    let dates = zone.to_datetime(after).date().series(1.day()).take(8).filter(|date| days.contains(&Day::of(*date)));
    dates.filter_map(|date| zone.to_timestamp(date.to_datetime(time)).ok()).find(|at| *at > after)
}

#[cfg(test)]
mod tests {
    use jiff::civil::time;
    use jiff::tz::offset;

    use super::*;

    #[test]
    fn the_typical_time_is_where_the_posts_were() {
        assert_eq!(typical_time(vec![time(7, 50, 0, 0), time(4, 0, 0, 0), time(7, 38, 9, 0)]), Some(time(7, 30, 0, 0)));
        assert_eq!(typical_time(Vec::new()), None);
    }

    #[test]
    fn the_next_occurrence_is_in_the_future_on_an_allowed_day() {
        let zone = TimeZone::fixed(offset(2));
        let friday_at_nine: Timestamp = "2026-11-20T07:00:00Z".parse().unwrap();
        let next = |hour, days: &[Day]| {
            next_occurrence(time(hour, 0, 0, 0), days, &zone, friday_at_nine).map(|at| at.to_string())
        };
        assert_eq!(next(10, &Day::ALL).unwrap(), "2026-11-20T08:00:00Z");
        assert_eq!(next(9, &Day::ALL).unwrap(), "2026-11-21T07:00:00Z");
        assert_eq!(next(9, &[Day::Fr]).unwrap(), "2026-11-27T07:00:00Z");
        assert_eq!(next(9, &[]), None);
    }
}
