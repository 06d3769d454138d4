//! Deletes expired snapshots, and then the chunks that no other snapshot needs.

use std::collections::BTreeSet;

use contract::ApiError;
use jiff::Timestamp;

use super::repository::{Repository, SnapshotId};

const DAY_S: i64 = 24 * 60 * 60;
/// However old they are, or seem under a wrong clock.
const ALWAYS_KEPT: usize = 3;

/// Keeps everything from the last 24 hours, and then each day's last snapshot. `snapshots` is oldest first.
fn expired(snapshots: &[SnapshotId], keep_days: u32, now: Timestamp) -> Vec<SnapshotId> {
    let (mut days, mut expired) = (BTreeSet::new(), Vec::new());
    for (rank, id) in snapshots.iter().rev().enumerate() {
        let (age_s, is_last_of_day) = (now.as_second() - id.at.as_second(), days.insert(id.at.as_second() / DAY_S));
        if rank >= ALWAYS_KEPT && age_s > DAY_S * if is_last_of_day { i64::from(keep_days) } else { 1 } {
            expired.push(*id);
        }
    }
    expired
}

pub(super) async fn prune(repository: &Repository, keep_days: u32, now: Timestamp) -> Result<(), ApiError> {
    let mut kept = repository.snapshots();
    let expired = expired(&kept, keep_days, now);
    if expired.is_empty() {
        return Ok(());
    }
    kept.retain(|id| !expired.contains(id));
    for id in expired {
        repository.delete(&id.name()).await?;
    }
    let mut unused: BTreeSet<_> = repository.objects.keys().filter(|name| name.starts_with("data/")).collect();
    for id in kept {
        // if a snapshot can't be read, nobody knows which chunks are unused
        let snapshot = repository.snapshot(id).await?;
        for chunk in snapshot.chunks() {
            unused.remove(&chunk.name());
        }
    }
    for name in unused {
        repository.delete(name).await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_snapshots_are_thinned_and_the_last_three_stay() {
        let hour = |hour: u32| Timestamp::from_second(i64::from(hour) * 3_600).unwrap();
        let all = [1, 50, 60, 100, 101, 102, 103].map(|number| SnapshotId { number, at: hour(number) });
        let expired_at = |now| expired(&all, 3, hour(now)).iter().map(|id| id.number).collect::<Vec<_>>();
        assert_eq!(expired_at(104), [50, 1]);
        assert_eq!(expired_at(100_000), [100, 60, 50, 1]);
    }
}
