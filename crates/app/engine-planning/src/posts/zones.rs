//! Posts whose time the world changed.

use contract::ApiError;
use contract::zones::{ListZoneChanges, ZoneChange};
use domain::id::PostId;
use domain::post::PostStatus;
use domain::schedule::Schedule;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{internal, storage};
use jiff::Timestamp;
use jiff::tz::{AmbiguousOffset, Offset, TimeZone};
use store::Store;
use tokio::sync::Mutex;

/// The waiting posts in groups of one zone, one stored offset from UTC and at most 30 days. Past ones count too, as the clock
/// may be set back.
const GROUPS: &str = "SELECT zone, unixepoch(data ->> '$.schedule.local') - due_at / 1000000 AS seconds, \
    min(due_at), max(due_at), json_group_array(id) FROM post INDEXED BY post_by_status \
    WHERE deleted = 0 AND status IN ('scheduled', 'held') AND due_at IS NOT NULL \
    GROUP BY zone, seconds, due_at / (30 * 86400 * 1000000)";

/// The last change that was checked, and the posts found until then. The zones' rules are built into the program, so the other
/// posts need another look only when they change.
#[derive(Debug, Default)]
struct Checked(Mutex<Option<(i64, Vec<PostId>)>>);

fn zone_change(post: PostId, title: String, schedule: Schedule) -> Option<ZoneChange> {
    // a zone that this program does not know any more moved nowhere
    let moved = schedule.moved().ok().flatten()?;
    let Schedule { local, zone, at, .. } = schedule;
    let shown = Schedule::at_instant(at, &zone).ok()?.local;
    Some(ZoneChange { post, title, zone, local, at, shown, moved: moved.at })
}

/// Whether every wall-clock time from `first` to `last` can only be read with this offset. Those two are in microseconds.
fn keeps_offset(zone: &str, seconds: i32, [first, last]: [i64; 2]) -> Result<bool, jiff::Error> {
    let zone = TimeZone::get(zone)?;
    let offset = Offset::from_seconds(seconds)?;
    let first = Timestamp::from_microsecond(first)?;
    let last = Timestamp::from_microsecond(last)?;
    let has_only_offset =
        |at| zone.to_ambiguous_timestamp(offset.to_datetime(at)).offset() == AmbiguousOffset::Unambiguous { offset };
    let changes_between = zone.following(first).next().is_some_and(|change| change.timestamp() <= last);
    Ok(has_only_offset(first) && has_only_offset(last) && !changes_between)
}

/// The posts that may have moved. The others are ruled out a group at a time, without being read.
async fn suspects(store: &Store) -> Result<Vec<PostId>, ApiError> {
    let mut suspects = Vec::new();
    for group in store.bulk_query(GROUPS, Vec::new()).await.map_err(storage)? {
        let zone: String = group.get(0).map_err(storage)?;
        let seconds: Option<i32> = group.get(1).map_err(storage)?;
        let span = [group.get(2).map_err(storage)?, group.get(3).map_err(storage)?];
        if !seconds.is_some_and(|seconds| keeps_offset(&zone, seconds, span).unwrap_or(false)) {
            let posts: String = group.get(4).map_err(storage)?;
            suspects.extend(serde_json::from_str::<Vec<PostId>>(&posts).map_err(|error| internal(&error))?);
        }
    }
    Ok(suspects)
}

#[handler]
async fn list_zone_changes(call: &Call, _: ListZoneChanges) -> Result<Vec<ZoneChange>, ApiError> {
    let store = &call.engine.store;
    let now = call.engine.now();
    let mut checked = call.engine.state::<Checked>().0.lock().await;
    let last = store.last_post_change().await.map_err(storage)?;
    let (since, suspects) = match checked.clone() {
        Some(earlier) => earlier,
        None => (last, suspects(store).await?),
    };
    let mut posts = store.changed_posts_ahead(None, since, &suspects).await.map_err(storage)?;
    posts.retain(|post| post.status != PostStatus::InReview);
    let mut changed: Vec<ZoneChange> =
        posts.into_iter().filter_map(|post| zone_change(post.id, post.draft.shown_title(), post.schedule?)).collect();
    *checked = Some((last, changed.iter().map(|change| change.post).collect()));
    drop(checked);
    changed.retain(|change| change.at > now);
    call.with_own_posts(changed, |change| change.post).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_is_ruled_out_only_if_none_of_its_times_can_have_moved() {
        // Berlin's clocks go forward on 30 March 2031 and back on 26 October, at 01:00 UTC
        for (hours, first, last, is_ruled_out) in [
            (1, "2031-01-01T09:00Z", "2031-01-30T09:00Z", true),
            (2, "2031-01-01T09:00Z", "2031-01-30T09:00Z", false),
            (1, "2031-03-20T09:00Z", "2031-04-05T09:00Z", false),
            (1, "2031-03-20T09:00Z", "2031-11-05T09:00Z", false),
            (2, "2031-10-01T09:00Z", "2031-10-26T00:30Z", false),
            (1, "2031-10-26T01:30Z", "2031-11-05T09:00Z", false),
            (1, "2031-10-26T02:00Z", "2031-11-05T09:00Z", true),
        ] {
            let span = [first, last].map(|at| at.parse::<Timestamp>().unwrap().as_microsecond());
            assert_eq!(keeps_offset("Europe/Berlin", hours * 3600, span).unwrap(), is_ruled_out, "{first} to {last}");
        }
    }
}
