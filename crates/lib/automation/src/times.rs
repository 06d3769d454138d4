//! The times of a schedule trigger, and the times that rules give to posts.

use domain::automation::{GAP_S, NOTICE_S, Trigger};
use domain::job::plus;
use domain::queue::Day;
use domain::schedule::{Fold, Schedule};
use jiff::Timestamp;
use jiff::tz::TimeZone;

/// Beyond the hour of notice: the server's clock and the round trip must not make a time too early.
const MARGIN_S: i64 = 3 * 60;

/// The times of a schedule trigger after `from` and up to `to`, in order.
pub fn occurrences(trigger: &Trigger, from: Timestamp, to: Timestamp) -> Vec<Schedule> {
    let Trigger::Schedule { time, zone, days, month_day } = trigger else { return Vec::new() };
    let Ok(tz) = TimeZone::get(zone) else { return Vec::new() };
    let last = tz.to_datetime(to).date();
    let dates = std::iter::successors(Some(tz.to_datetime(from).date()), |date| date.tomorrow().ok());
    let dates = dates.take_while(|date| *date <= last).filter(|date| match month_day {
        Some(day) => i64::from(date.day()) == i64::from(*day).min(date.days_in_month().into()),
        None => days.is_empty() || days.contains(&Day::of(*date)),
    });
    let times = dates.filter_map(|date| Schedule::resolve(date.to_datetime(*time), zone, Fold::First).ok());
    times.map(|(time, _)| time).filter(|time| from < time.at && time.at <= to).collect()
}

/// The earliest time that a rule may give to a post at `now`: a whole five minutes.
pub fn earliest(now: Timestamp) -> Timestamp {
    let second = plus(now, NOTICE_S + MARGIN_S).as_second();
    Timestamp::from_second((second + 299).div_euclid(300) * 300).unwrap_or(now)
}

/// Whether `at` keeps its distance from the accounts' other posts.
pub fn is_clear(at: Timestamp, taken: &[Timestamp]) -> bool {
    taken.iter().all(|other| other.as_second().abs_diff(at.as_second()) >= GAP_S.unsigned_abs())
}

/// The first clear time from `from` on.
pub fn first_clear(from: Timestamp, taken: &[Timestamp]) -> Timestamp {
    let mut taken = taken.to_vec();
    taken.sort_unstable();
    taken.into_iter().fold(from, |at, other| if is_clear(at, &[other]) { at } else { plus(other, GAP_S) })
}
