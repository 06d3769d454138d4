//! The days that a calendar shows.

use contract::posts::PostLine;
use domain::post::PostStatus;
use jiff::ToSpan;
use jiff::civil::Date;

/// All days from `first` to `last`, both included.
pub fn days(first: Date, last: Date) -> Vec<Date> {
    first.series(1.day()).take_while(|day| *day <= last).collect()
}

pub fn week_start(day: Date) -> Date {
    moved(day, -i32::from(day.weekday().since(super::time_format::first_weekday())))
}

pub fn week_end(day: Date) -> Date {
    moved(week_start(day), 6)
}

/// The posts of a day as the month lists them: problems first, so that "2 more" hides none, and otherwise by time.
pub fn problems_first(lines: &[PostLine]) -> Vec<&PostLine> {
    let mut lines: Vec<&PostLine> = lines.iter().collect();
    lines.sort_by_key(|line| urgency(line.status));
    lines
}

/// Lower comes first.
pub const fn urgency(status: PostStatus) -> u8 {
    match status {
        PostStatus::Unsure => 0,
        PostStatus::YourTurn | PostStatus::Failed | PostStatus::Missed => 1,
        PostStatus::ChangesRequested | PostStatus::Rejected => 2,
        _ => 3,
    }
}

/// `day` moved by whole days; at the edge of time it stays.
pub fn moved(day: Date, by: i32) -> Date {
    day.checked_add(by.days()).unwrap_or(day)
}

/// `day` moved by whole months; the 31st becomes the last day of a shorter month.
pub fn moved_months(day: Date, by: i32) -> Date {
    day.checked_add(by.months()).unwrap_or(day)
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn a_week_goes_from_monday_to_sunday() {
        let sunday = date(2026, 11, 22);
        assert_eq!(days(week_start(sunday), week_end(sunday)).len(), 7);
        assert_eq!(week_start(sunday), date(2026, 11, 16));
        assert_eq!(week_start(date(2026, 11, 16)), date(2026, 11, 16));
        assert_eq!(week_end(date(2026, 11, 16)), sunday);
    }

    #[test]
    fn problems_come_first_and_the_rest_keep_their_order() {
        use PostStatus::{Failed, Published, Scheduled, Unsure};
        let line = |status: PostStatus| {
            let line = serde_json::json!({
                "post": uuid::Uuid::nil(), "title": "Rye", "status": status, "accounts": [], "networks": [],
                "updated_at": "2026-11-22T09:00:00Z", "version": 1, "repeats": false,
            });
            serde_json::from_value::<PostLine>(line).unwrap()
        };
        let lines = [Published, Scheduled, Failed, Published, Unsure].map(line);
        let listed: Vec<PostStatus> = problems_first(&lines).iter().map(|line| line.status).collect();
        assert_eq!(listed, [Unsure, Failed, Published, Scheduled, Published]);
    }

    #[test]
    fn months_of_different_lengths_are_stepped_through() {
        assert_eq!(moved_months(date(2026, 1, 31), 1), date(2026, 2, 28));
        assert_eq!(moved_months(Date::MAX, 1), Date::MAX);
    }
}
