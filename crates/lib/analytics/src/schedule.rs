//! When figures are read: often while a post is young, then rarely. Every time follows from what is stored, so a restart or
//! a sleep leads to one catch-up reading.

use domain::job::plus;
use jiff::Timestamp;

const MINUTE_S: i64 = 60;
pub const HOUR_S: i64 = 60 * MINUTE_S;
pub const DAY_S: i64 = 24 * HOUR_S;

/// From publishing to the first reading.
pub const FIRST_S: i64 = 15 * MINUTE_S;
/// Up to this age, a post is read at this interval.
const STEPS: [(i64, i64); 4] = [(DAY_S, HOUR_S), (7 * DAY_S, 6 * HOUR_S), (30 * DAY_S, DAY_S), (90 * DAY_S, 7 * DAY_S)];
/// A post that is due this soon is read with the others, which saves a round of requests.
pub const EARLY_S: i64 = 10 * MINUTE_S;

/// `None` once the post is too old.
pub fn next_reading(published_at: Timestamp, read_at: Timestamp) -> Option<Timestamp> {
    let age_s = read_at.as_second() - published_at.as_second();
    STEPS.iter().find(|(until_s, _)| age_s < *until_s).map(|(_, every_s)| plus(read_at, *every_s))
}

/// Followers, and posts that were made elsewhere, are read daily. An hour less keeps any day from being skipped.
pub fn next_account_reading(collected_at: Timestamp) -> Timestamp {
    plus(collected_at, DAY_S - HOUR_S)
}

/// Five minutes after the first failure, doubling up to six hours.
pub fn retry_at(now: Timestamp, failures: u32) -> Timestamp {
    plus(now, ((5 * MINUTE_S) << failures.saturating_sub(1).min(7)).min(6 * HOUR_S))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_post_is_read_often_at_first_and_not_after_ninety_days() {
        let published = Timestamp::UNIX_EPOCH;
        let readings = std::iter::successors(Some(plus(published, FIRST_S)), |at| next_reading(published, *at));
        let ages: Vec<i64> = readings.map(Timestamp::as_second).collect();
        let within = |days: i64| ages.iter().filter(|age| **age < days * DAY_S).count();
        assert_eq!([within(1), within(7), within(30), within(90), ages.len()], [24, 48, 71, 80, 81]);
    }

    #[test]
    fn retries_slow_down() {
        let minutes = [1, 2, 3, 99].map(|failures| retry_at(Timestamp::UNIX_EPOCH, failures).as_second() / 60);
        assert_eq!(minutes, [5, 10, 20, 360]);
    }
}
