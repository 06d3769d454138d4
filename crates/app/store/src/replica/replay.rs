use std::collections::{BTreeMap, BTreeSet};

use domain::{Key, Mutation, Reject, Step, WorkingSet, WriteSet};
use jiff::Timestamp;
use sea_orm::{ConnectionTrait, DatabaseTransaction};

use super::pending::Pending;
use super::{shadow, signed, statement};
use crate::error::StoreError;
use crate::{mutate, table};

/// Does what waits again, on top of what the server says, one change after the other over records in memory: trips to the database for
/// each of them would take longer than all the rest. Answers what they changed.
pub(super) async fn replay<F>(
    db: &DatabaseTransaction,
    waiting: &[Pending],
    decide: &mut F,
) -> Result<Vec<Key>, StoreError>
where
    F: FnMut(&WorkingSet, &Mutation, Timestamp) -> Step<Result<WriteSet, Reject>>,
{
    let changes = waiting.iter().map(|pending| Ok((pending, pending.mutation()?)));
    let changes = changes.collect::<Result<Vec<_>, StoreError>>()?;
    let mut set = WorkingSet::default();
    read_ahead(db, &mut set, &changes, decide).await?;
    let mut images = BTreeMap::new();
    for (pending, mutation) in &changes {
        #[cfg(feature = "planted")]
        if domain::planted::is(domain::planted::Planted::PendingNotReplayed) {
            continue;
        }
        let decided = loop {
            match decide(&set, mutation, pending.made_at) {
                Step::Need(keys) => mutate::load(db, &mut set, keys).await?,
                Step::Done(decided) => break decided,
            }
        };
        let doubtful = decided.is_err();
        if let Ok(writes) = decided {
            for key in writes.iter().map(domain::Record::key) {
                if set.get(key).is_none() {
                    mutate::load(db, &mut set, BTreeSet::from([key])).await?;
                }
                images.entry(key).or_insert_with(|| set.get(key).flatten().cloned());
            }
            set.overlay(&writes);
        }
        #[cfg(feature = "planted")]
        if doubtful && domain::planted::is(domain::planted::Planted::DoubtfulIsDropped) {
            db.execute_raw(statement("DELETE FROM pending WHERE n = ?", [signed(pending.n).into()])).await?;
            continue;
        }
        if doubtful != pending.doubtful {
            let values = [doubtful.into(), signed(pending.n).into()];
            db.execute_raw(statement("UPDATE pending SET doubtful = ? WHERE n = ?", values)).await?;
        }
    }
    shadow::keep(db, &images).await?;
    table::save_all(db, images.keys().filter_map(|key| set.get(*key).flatten())).await?;
    Ok(images.into_keys().collect())
}

/// Loads what all of them ask for, in as many questions as the longest of them needs alone. What they decide is not looked at: those
/// before them may change it.
async fn read_ahead<F>(
    db: &DatabaseTransaction,
    set: &mut WorkingSet,
    changes: &[(&Pending, Mutation)],
    decide: &mut F,
) -> Result<(), StoreError>
where
    F: FnMut(&WorkingSet, &Mutation, Timestamp) -> Step<Result<WriteSet, Reject>>,
{
    let mut asking: Vec<&(&Pending, Mutation)> = changes.iter().collect();
    loop {
        let mut keys = BTreeSet::new();
        asking.retain(|(pending, mutation)| match decide(set, mutation, pending.made_at) {
            Step::Need(some) => {
                keys.extend(some);
                true
            }
            Step::Done(_) => false,
        });
        keys.retain(|key| set.get(*key).is_none());
        if keys.is_empty() {
            return Ok(());
        }
        mutate::load(db, set, keys).await?;
    }
}
