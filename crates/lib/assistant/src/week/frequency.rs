//! Chooses well-spread posting times and posts for a number of posts a week.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use domain::days::Days;
use domain::queue::{Day, QueueText, Slot};
use jiff::civil::{Date, Time, time};

/// A posting time that returns every week.
pub type Weekly = (Day, Time);

/// Decides between days that are equally far from the chosen ones.
const PREFERRED_DAYS: [Day; 7] = [Day::Mo, Day::Th, Day::Sa, Day::We, Day::Fr, Day::Tu, Day::Su];
/// For a second post on a day, if the queue has only one time.
const SPARE_TIMES: [Time; 2] = [time(17, 0, 0, 0), time(12, 0, 0, 0)];

pub fn times_of(queue: &QueueText) -> impl Iterator<Item = Weekly> {
    queue.slots.iter().flat_map(|slot| slot.days.iter().map(|day| (*day, slot.time)))
}

fn distance(one: Day, other: Day) -> usize {
    let apart = (one as usize).abs_diff(other as usize);
    apart.min(7 - apart)
}

/// The new time on the emptiest day that is furthest from the `chosen` ones. Of one day's times, it takes the first offered.
fn best(chosen: &BTreeSet<Weekly>, offered: impl Iterator<Item = Weekly>) -> Option<Weekly> {
    offered.filter(|one| !chosen.contains(one)).min_by_key(|(day, _)| {
        let distances = chosen.iter().map(|(other, _)| distance(*day, *other));
        let on_that_day = distances.clone().filter(|distance| *distance == 0).count();
        let room = (distances.clone().min(), distances.sum::<usize>());
        (on_that_day, Reverse(room), PREFERRED_DAYS.iter().position(|preferred| preferred == day))
    })
}

/// The times that no number removes: the `shared` ones, and one of each of the persona's `own` queues.
pub fn fewest(shared: &BTreeSet<Weekly>, own: &[QueueText]) -> BTreeSet<Weekly> {
    let mut chosen = shared.clone();
    for queue in own {
        if !times_of(queue).any(|one| chosen.contains(&one)) {
            chosen.extend(best(&chosen, times_of(queue)));
        }
    }
    chosen
}

/// Removes times from the `own` queues, until `count` or the [`fewest`] are left with the `shared` ones.
pub fn lower(shared: &BTreeSet<Weekly>, own: &mut [QueueText], count: usize) {
    let mut chosen = fewest(shared, own);
    while chosen.len() < count
        && let Some(next) = best(&chosen, own.iter().flat_map(times_of))
    {
        chosen.insert(next);
    }
    for queue in own {
        for Slot { time, days } in &mut queue.slots {
            days.retain(|day| chosen.contains(&(*day, *time)));
        }
        queue.slots.retain(|slot| !slot.days.is_empty());
    }
}

/// Adds times to `queue` until there are `count` with those that exist in `all` queues. They are at the hours that it uses most,
/// or else at the `usual` one.
pub fn raise(all: &BTreeSet<Weekly>, queue: &mut QueueText, usual: Time, count: usize) {
    let mut slots = Vec::from_iter(&queue.slots);
    slots.sort_by_key(|slot| Reverse(slot.days.len()));
    let mut hours = Vec::from_iter(slots.into_iter().map(|slot| slot.time));
    hours.extend(hours.is_empty().then_some(usual));
    hours.extend(SPARE_TIMES);
    let mut chosen = all.clone();
    while chosen.len() < count
        && let Some((day, time)) = best(&chosen, hours.iter().flat_map(|time| Day::ALL.map(|day| (day, *time))))
    {
        chosen.insert((day, time));
        match queue.slots.iter_mut().find(|slot| slot.time == time) {
            Some(slot) => slot.days.extend([day]),
            None => queue.slots.push(Slot { time, days: [day].into() }),
        }
    }
}

/// `count` of them at even distances, starting with the first, and then the others.
pub fn spread<T>(all: Vec<T>, count: usize) -> (Vec<T>, Vec<T>) {
    let length = all.len();
    let mut chosen = Vec::new();
    let mut others = Vec::new();
    for (at, one) in all.into_iter().enumerate() {
        if at * count % length < count { chosen.push(one) } else { others.push(one) }
    }
    (chosen, others)
}

/// Which week of `days` has this `day`, counted from their start or else from `written`. A short rest belongs to the last week.
pub fn week_of(days: Days, written: Date, day: Date) -> Option<i32> {
    let first = days.from.unwrap_or(written);
    let last_week = days.until.map_or(i32::MAX, |last| ((last - first).get_days() - 3).max(0) / 7);
    (first <= day && days.contains(day)).then(|| ((day - first).get_days() / 7).min(last_week))
}
