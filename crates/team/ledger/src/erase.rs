//! Erasure: the only way in which records are removed and earlier log entries change (ADR 97).
//!
//! The chain covers an entry's hash, not its body, so it stays intact. Each step appends an entry that vouches for the new bodies.

use std::collections::BTreeMap;

use domain::id::{OrganisationId, PersonId, PostId};
use domain::privacy::{Cause, Erasure};
use domain::witness::Witnessed;
use domain::{Context, Key, Mutation, Record, Scope};
use wire::hash::{Digest, row_hash};

use crate::batch::{Batch, Kept};
use crate::error::StoreError;
use crate::ledger::Ledger;
use crate::store::{After, LogRow, OrgTx, Page, Stored, StoredRow};

/// The body of a blanked entry: [`Witnessed::Redacted`].
pub const BLANK: &str = r#"{"mutation":"witness","what":{"event":"redacted"}}"#;
const PAGE: Page = Page { rows: 500, bytes: 2 * 1024 * 1024 };

/// A record to replace or remove. A post takes its deliveries and comments with it.
#[derive(Debug, Clone)]
pub struct RowChange {
    pub key: Key,
    /// The hash of the row that the decision was based on.
    pub seen: Digest,
    pub record: Option<Record>,
}

/// One step of an erasure, done in one transaction.
#[derive(Debug, Clone, Copy)]
pub struct Rewrite<'a> {
    pub cause: Cause,
    pub actor: PersonId,
    /// The head before the rows were read.
    pub since: u64,
    pub rows: &'a [RowChange],
    /// Entries with their new bodies, in order.
    pub lines: &'a [(u64, String)],
}

/// What an entry vouches for, if it is a step of an erasure.
pub fn erasure_in(line: &LogRow) -> Option<Erasure> {
    match serde_json::from_str::<Mutation>(Some(&line.body).filter(|body| body.contains(r#""erased""#))?).ok()? {
        Mutation::Witness { what: Witnessed::Erased { erasure } } => Some(erasure),
        _ => None,
    }
}

fn vouching(cause: Cause, records: usize, lines: &[(u64, String)]) -> Erasure {
    let mut erasure = Erasure { cause, records: records as u64, blanked: Vec::new(), edited: Vec::new() };
    for (seq, body) in lines {
        match erasure.blanked.last_mut() {
            _ if body != BLANK => erasure.edited.push((*seq, row_hash(body).to_string())),
            Some((_, last)) if last.saturating_add(1) == *seq => *last = *seq,
            _ => erasure.blanked.push((*seq, *seq)),
        }
    }
    erasure
}

pub(crate) async fn scopes(tx: &mut dyn OrgTx) -> Stored<Vec<Scope>> {
    Ok(tx.sums().await?.into_iter().map(|(scope, _)| scope).collect())
}

/// Whether a record that was written since the decision uses a file that is about to be removed.
async fn files_are_in_use(tx: &mut dyn OrgTx, rewrite: &Rewrite<'_>) -> Stored<bool> {
    let file = |change: &RowChange| match (change.key, &change.record) {
        (Key::Media(file), None) => Some(file.to_string()),
        _ => None,
    };
    let files: Vec<String> = rewrite.rows.iter().filter_map(file).collect();
    if files.is_empty() {
        return Ok(false);
    }
    let (scopes, mut after) = (scopes(tx).await?, After { q: rewrite.since, key: None });
    loop {
        let places: Vec<(Scope, After)> = scopes.iter().map(|scope| (*scope, after)).collect();
        let rows = tx.rows_after(&places, PAGE).await?;
        let Some(last) = rows.last() else { return Ok(false) };
        after = After { q: last.q, key: Some(last.key) };
        if rows.iter().any(|row| files.iter().any(|file| row.data.contains(file))) {
            return Ok(true);
        }
    }
}

impl Ledger {
    /// A page of all records, whatever their scope, in the order of their keys. An empty page is the end.
    ///
    /// # Errors
    /// The store; an organisation that doesn't exist.
    #[boxed::boxed]
    pub async fn rows_page(&self, organisation: OrganisationId, after: Option<Key>) -> Stored<Vec<StoredRow>> {
        let mut tx = self.store().read(organisation).await?;
        let scopes = scopes(tx.as_mut()).await?;
        tx.rows_by_key(&scopes, after, PAGE).await
    }

    /// A page of the log, oldest first. An empty page is the end.
    ///
    /// # Errors
    /// The store; an organisation that doesn't exist.
    #[boxed::boxed]
    pub async fn log_page(&self, organisation: OrganisationId, after: u64) -> Stored<Vec<LogRow>> {
        let mut tx = self.store().read(organisation).await?;
        tx.log(after, PAGE).await
    }

    /// Does one step of an erasure. Clients pull changed records as usual, and get exit rows for removed ones.
    /// The erasure of an account also drops what that person's devices had handed over.
    ///
    /// # Errors
    /// [`StoreError::Overtaken`] if a record changed since it was read: nothing was done, decide again. The store.
    pub async fn erase(&self, organisation: OrganisationId, rewrite: Rewrite<'_>) -> Stored<()> {
        let mut tx = self.store().write(organisation).await?;
        let keys: Vec<Key> = rewrite.rows.iter().map(|change| change.key).collect();
        let found: BTreeMap<Key, StoredRow> = tx.rows(&keys).await?.into_iter().map(|row| (row.key, row)).collect();
        if files_are_in_use(tx.as_mut(), &rewrite).await? {
            return Err(StoreError::Overtaken);
        }

        let (mut changes, mut posts) = (BTreeMap::new(), Vec::<PostId>::new());
        for change in rewrite.rows {
            let old = found.get(&change.key).filter(|row| row.hash == change.seen).ok_or(StoreError::Overtaken)?;
            changes.insert(change.key, (old.clone(), change.record.clone()));
            if let (Key::Post(post), None) = (change.key, &change.record) {
                posts.push(post);
            }
        }
        changes.extend(tx.with_posts(&posts).await?.into_iter().map(|row| (row.key, (row, None))));
        let removed: Vec<Key> = changes.iter().filter(|(_, (_, new))| new.is_none()).map(|(key, _)| *key).collect();

        let context = Context::witness(organisation, rewrite.actor, tx.head().now);
        let erasure = vouching(rewrite.cause, changes.len(), rewrite.lines);
        let mut batch = Batch::new(tx.head().clone(), Kept::default());
        batch.sums = Some(tx.sums().await?.into_iter().collect());
        batch.erase(&context, organisation, changes.into_values().collect(), erasure)?;
        let (_, write, _) = batch.finish();
        tx.flush(write.ok_or(StoreError::Damaged)?).await?;
        let person = (rewrite.cause == Cause::Account).then_some(rewrite.actor);
        tx.erase(&removed, rewrite.lines, person).await?;
        tx.commit().await
    }

    /// Deletes an organisation's whole ledger. Doing it again changes nothing.
    ///
    /// # Errors
    /// The store.
    #[boxed::boxed]
    pub async fn destroy(&self, organisation: OrganisationId) -> Stored<()> {
        let mut tx = match self.store().write(organisation).await {
            Err(StoreError::Unknown) => return Ok(()),
            tx => tx?,
        };
        tx.destroy().await?;
        tx.commit().await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_blank_entry_is_a_mutation_and_neighbours_share_a_range() {
        assert_eq!(serde_json::to_string(&Mutation::Witness { what: Witnessed::Redacted }).unwrap(), BLANK);
        let lines = [(2, BLANK), (3, BLANK), (4, "{}"), (5, BLANK)].map(|(seq, body)| (seq, body.to_owned()));
        let erasure = vouching(Cause::Retention, 0, &lines);
        assert_eq!((erasure.blanked, erasure.edited), (vec![(2, 3), (5, 5)], vec![(4, row_hash("{}").to_string())]));
    }
}
