//! What was written last, for a client that begins.

use std::collections::BTreeSet;

use domain::id::{OrganisationId, PersonId};
use domain::{Key, Record, Scope};
use wire::Fault;
use wire::hash::Kind;
use wire::newest::Newest;

use crate::ledger::{Ledger, active_member};
use crate::names::Names;
use crate::pull::{held, row};
use crate::store::{OrgTx, Stored, StoredRow};

/// The kinds of a group are read together, each group up to its own limit, so that nothing others refer to is crowded out. Jobs come
/// with their posts, and comments with the pull.
const fn group(kind: Kind) -> Option<u8> {
    match kind {
        Kind::Organisation => Some(0),
        Kind::Member => Some(1),
        Kind::Person | Kind::Persona | Kind::Account => Some(2),
        Kind::Series | Kind::Queue | Kind::Snippet | Kind::Board | Kind::Entry | Kind::Document => Some(3),
        Kind::Post | Kind::Media | Kind::Idea => Some(4),
        Kind::Job | Kind::Comment => None,
    }
}

/// Records of a group, and how many of them are read at once.
const MANY: usize = 1_000;
const AT_ONCE: usize = 25;
/// Bytes of the records of a group: what is read when there are more is the last.
const BYTES: usize = 1_000_000;

impl Ledger {
    /// No records are told to somebody who holds `few` or less.
    ///
    /// # Errors
    /// [`Fault`]: no access; the store.
    #[boxed::boxed]
    pub async fn newest(&self, organisation: OrganisationId, person: PersonId, few: u64) -> Result<Newest, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let member = active_member(tx.as_mut(), person).await?;
        let held = held(&member, tx.sums().await?);
        let count = held.values().fold(0_u64, |count, sum| count.saturating_add(sum.rows));
        let (mut rows, mut told) = (Vec::new(), BTreeSet::new());
        if count <= few {
            return Ok(Newest { count, rows });
        }
        let names = Names::of(&member);
        let scopes: Vec<Scope> = held.into_keys().collect();
        for number in Kind::ALL.iter().copied().filter_map(group).collect::<BTreeSet<u8>>() {
            let kinds = Kind::ALL.iter().filter(|kind| group(**kind) == Some(number));
            let kinds: Vec<u8> = kinds.map(|kind| *kind as u8).collect();
            let mut bytes = 0_usize;
            for keys in tx.newest(&scopes, &kinds, MANY).await?.chunks(AT_ONCE) {
                let mut found = tx.rows(keys).await?;
                found.extend(beside(tx.as_mut(), &found).await?);
                for stored in found.into_iter().filter(|row| scopes.contains(&row.scope) && told.insert(row.key)) {
                    bytes = bytes.saturating_add(stored.data.len());
                    rows.push(row(names, stored)?);
                }
                if bytes >= BYTES {
                    break;
                }
            }
        }
        Ok(Newest { count, rows })
    }
}

/// What posts cannot be changed without: their deliveries, and their files.
async fn beside(tx: &mut dyn OrgTx, rows: &[StoredRow]) -> Stored<Vec<StoredRow>> {
    let (mut posts, mut files) = (Vec::new(), BTreeSet::new());
    for stored in rows.iter().filter(|row| matches!(row.key, Key::Post(_))) {
        if let Record::Post(post) = stored.record()? {
            posts.push(post.id);
            files.extend(post.draft.images().into_iter().map(Key::Media));
        }
    }
    if posts.is_empty() {
        return Ok(Vec::new());
    }
    let mut beside = tx.with_posts(&posts).await?;
    beside.extend(tx.rows(&Vec::from_iter(files)).await?);
    Ok(beside)
}
