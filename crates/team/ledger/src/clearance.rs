//! Asks the rules whether an organisation's posts may go out.

use domain::clearance::Obstacles;
use domain::id::{OrganisationId, PersonId};
use domain::post::Post;
use domain::{Context, Step, WorkingSet};
use jiff::Timestamp;
use wire::Fault;

use crate::batch::ROUNDS_MAX;
use crate::ledger::Ledger;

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
) -> Result<Obstacles, Fault> {
    let mut tx = ledger.store().read(organisation).await?;
    let mut set = WorkingSet::default();
    let context = Context::witness(organisation, PersonId::new(organisation.uuid()), now);
    for _ in 0..ROUNDS_MAX {
        let keys = match domain::clearance::obstacles(&context, &set, posts) {
            Step::Done(obstacles) => return Ok(obstacles),
            Step::Need(keys) => Vec::from_iter(keys),
        };
        for key in &keys {
            set.load(*key, None);
        }
        for row in tx.rows(&keys).await? {
            set.load(row.key, Some(row.record()?));
        }
    }
    Err(Fault::Unavailable { retry_after_s: 1 })
}
