//! How an audience grows, and when it responds.

use domain::metrics::{AccountDay, Sample};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

/// An account's net new followers on each day that tells. `days` is oldest first.
///
/// It is the difference from the last known total, or else follows less unfollows.
pub fn growth(days: &[AccountDay]) -> Vec<(Date, i64)> {
    let signed = |count: u64| i64::try_from(count).unwrap_or(i64::MAX);
    let mut total: Option<i64> = None;
    let change = |day: &AccountDay| {
        let followers = day.followers.map(signed);
        let counted = day.follows.map(|follows| signed(follows) - day.unfollows.map_or(0, signed));
        let change = followers.zip(total).map(|(now, before)| now.saturating_sub(before)).or(counted);
        total = followers.or(total.map(|total| total.saturating_add(change.unwrap_or(0))));
        Some((day.day, change?))
    };
    days.iter().filter_map(change).collect()
}

/// Engagements by the weekday and hour in which they arrived.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Responses {
    /// Monday first. `None` for an hour in which no post was watched.
    pub hours: [[Option<f64>; 24]; 7],
    /// How many posts contributed.
    pub posts: u32,
}

impl Responses {
    /// Readings that are further apart say too little about the hour.
    const GAP_MAX: SignedDuration = SignedDuration::from_hours(7);
    const STEP: SignedDuration = SignedDuration::from_mins(15);

    /// Spreads what a post gained between two readings evenly over the time between them. `samples` is oldest first.
    pub fn add(&mut self, published_at: Timestamp, samples: &[Sample], zone: &TimeZone) {
        let mut before = (published_at, 0);
        let mut counted = false;
        for (at, engagements) in samples.iter().filter_map(|sample| Some((sample.at, sample.figures.engagements()?))) {
            let gap = at.duration_since(before.0);
            if gap.is_positive() && gap <= Self::GAP_MAX {
                self.spread(before.0, gap, engagements.saturating_sub(before.1) as f64, zone);
                counted = true;
            }
            before = (at, engagements);
        }
        self.posts += u32::from(counted);
    }

    fn spread(&mut self, from: Timestamp, gap: SignedDuration, gained: f64, zone: &TimeZone) {
        let steps = gap.div_duration_f64(Self::STEP).ceil();
        for step in 0..steps as u32 {
            let Ok(at) = from.checked_add(gap.mul_f64((f64::from(step) + 0.5) / steps)) else { continue };
            let local = zone.to_datetime(at);
            let day = self.hours.get_mut(usize::from(local.weekday().to_monday_zero_offset().unsigned_abs()));
            if let Some(hour) = day.and_then(|day| day.get_mut(usize::from(local.hour().unsigned_abs()))) {
                *hour = Some(hour.unwrap_or(0.0) + gained / steps);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::metrics::Figures;
    use jiff::civil::date;

    use super::*;

    #[test]
    fn growth_uses_totals_or_follows_and_counts_nothing_twice() {
        let day = |day, followers, follows| AccountDay {
            day: date(2026, 11, day),
            followers,
            follows,
            ..AccountDay::default()
        };
        let days = [day(1, Some(100), None), day(2, None, Some(4)), day(3, None, None), day(4, Some(103), Some(9))];
        assert_eq!(growth(&days), [(date(2026, 11, 2), 4), (date(2026, 11, 4), -1)]);
    }

    #[test]
    fn engagements_count_for_the_hours_in_which_they_arrived() {
        let monday_at_nine: Timestamp = "2026-11-16T09:00:00Z".parse().unwrap();
        let sample = |hours, likes| Sample {
            at: monday_at_nine + SignedDuration::from_hours(hours),
            figures: Figures { likes: Some(likes), ..Figures::default() },
        };
        let mut responses = Responses::default();
        // a count that falls is no response, and a day between readings says nothing about the hour
        responses.add(monday_at_nine, &[sample(1, 8), sample(3, 12), sample(4, 11), sample(28, 50)], &TimeZone::UTC);
        responses.add(monday_at_nine, &[sample(500, 70)], &TimeZone::UTC);
        assert_eq!(responses.hours[0][8..14], [None, Some(8.0), Some(2.0), Some(2.0), Some(0.0), None]);
        assert_eq!(responses.hours.iter().flatten().flatten().sum::<f64>(), 12.0);
        assert_eq!(responses.posts, 1);
    }
}
