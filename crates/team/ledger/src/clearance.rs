//! Asks the rules whether an organisation's posts may go out.

use std::collections::BTreeMap;

use domain::clearance::Obstacles;
use domain::id::{OrganisationId, PersonId};
use domain::post::Post;
use domain::{Context, Key, Step, WorkingSet};
use jiff::Timestamp;
use wire::{Digest, Fault};

use crate::batch::ROUNDS_MAX;
use crate::ledger::Ledger;

/// The rows that an answer depends on, apart from the posts' own.
#[derive(Debug, Default)]
pub struct Basis {
    /// With those that don't exist.
    keys: Vec<Key>,
    hashes: BTreeMap<Key, Digest>,
}

impl Basis {
    /// Whether none of the rows has been added, changed or removed since. It takes at most one query, and parses nothing.
    ///
    /// # Errors
    /// The store.
    #[boxed::boxed]
    pub async fn is_current(&self, ledger: &Ledger, organisation: OrganisationId) -> Result<bool, Fault> {
        if self.keys.is_empty() {
            return Ok(true);
        }
        let mut tx = ledger.store().read(organisation).await?;
        let rows = tx.rows(&self.keys).await?;
        Ok(rows.len() == self.hashes.len() && rows.iter().all(|row| self.hashes.get(&row.key) == Some(&row.hash)))
    }
}

/// What keeps these posts from their accounts at `now`.
///
/// # Errors
/// The store.
#[boxed::boxed]
pub async fn obstacles(
    ledger: &Ledger,
    organisation: OrganisationId,
    now: Timestamp,
    posts: &[&Post],
) -> Result<(Obstacles, Basis), Fault> {
    let mut tx = ledger.store().read(organisation).await?;
    let mut set = WorkingSet::default();
    let mut basis = Basis::default();
    let context = Context::witness(organisation, PersonId::new(organisation.uuid()), now);
    for _ in 0..ROUNDS_MAX {
        let keys = match domain::clearance::obstacles(&context, &set, posts) {
            Step::Done(obstacles) => return Ok((obstacles, basis)),
            Step::Need(keys) => Vec::from_iter(keys),
        };
        for key in &keys {
            set.load(*key, None);
        }
        for row in tx.rows(&keys).await? {
            set.load(row.key, Some(row.record()?));
            basis.hashes.insert(row.key, row.hash);
        }
        basis.keys.extend(keys);
    }
    Err(Fault::Unavailable { retry_after_s: 1 })
}
