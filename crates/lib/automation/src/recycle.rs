//! Chooses the post to recycle.

use std::collections::BTreeMap;

use domain::automation::{DAY_S, Recycled, Step};
use domain::id::PostId;
use domain::job::plus;
use jiff::Timestamp;
use jiff::tz::TimeZone;

/// The post that has rested longest among `published`, if one is ready at `now`.
pub fn choose(
    step: &Step,
    published: &[(PostId, Timestamp)],
    recycled: &BTreeMap<PostId, Recycled>,
    now: Timestamp,
) -> Option<PostId> {
    let Step::Recycle { rest_days, times, until, .. } = step else { return None };
    if until.is_some_and(|until| TimeZone::UTC.to_datetime(now).date() > until) {
        return None;
    }
    let ready = published.iter().filter(|(post, _)| !post.is_automated()).filter_map(|(post, at)| {
        let before = recycled.get(post);
        let last = before.map_or(*at, |before| before.at.max(*at));
        let rested = plus(last, i64::from(*rest_days) * DAY_S) <= now;
        (rested && before.is_none_or(|before| before.times < *times)).then_some((last, *post))
    });
    ready.min().map(|(_, post)| post)
}
