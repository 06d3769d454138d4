//! One transaction of SQLite for all organisations that are written to at the same time, so that the disk is waited for once.
//!
//! What an organisation writes was judged by what its readers see, without the database's lock. It stands in line here, and goes in with
//! all that stands there, unless somebody else has written to the organisation meanwhile.

use std::collections::BTreeSet;
use std::sync::{Arc, PoisonError};

use sqlx::sqlite::SqlitePool;
use sqlx::{Row as _, SqliteConnection};
use tokio::sync::oneshot;
use uuid::Uuid;
use wire::hash::{Digest16, key_bytes, kind_of};

use super::json::{hex, list};
use super::{BatchWrite, Head, Receipt, Stored};
use crate::error::StoreError;

/// Bytes of the texts of one transaction, except for the first organisation in it.
const BYTES: usize = 16_000_000;

/// What is written to one organisation.
#[derive(Debug)]
pub(super) struct Part {
    pub org: Uuid,
    /// What it goes on from.
    pub head: Head,
    pub write: BatchWrite,
}

impl Part {
    fn bytes(&self) -> usize {
        let rows = self.write.rows.iter().map(|row| row.data.len());
        rows.chain(self.write.log.iter().map(|line| line.body.len())).sum()
    }
}

#[derive(Debug)]
struct Waits {
    part: Part,
    told: oneshot::Sender<Stored<()>>,
}

#[derive(Debug)]
pub(super) struct Together {
    /// Has one connection.
    writer: SqlitePool,
    line: std::sync::Mutex<Vec<Waits>>,
    turn: tokio::sync::Mutex<()>,
}

impl Together {
    pub fn new(writer: SqlitePool) -> Arc<Self> {
        Arc::new(Self { writer, line: std::sync::Mutex::default(), turn: tokio::sync::Mutex::default() })
    }

    /// # Errors
    /// Nothing of the part is written, or, if the database failed, nobody knows.
    pub async fn write(self: &Arc<Self>, part: Part) -> Stored<()> {
        let (told, answer) = oneshot::channel();
        self.line.lock().unwrap_or_else(PoisonError::into_inner).push(Waits { part, told });
        let together = Arc::clone(self);
        // on its own: others wait for it, whatever becomes of whoever asked. There are as many of these as parts, so none is left
        tokio::spawn(async move { together.next().await });
        answer.await.unwrap_or(Err(StoreError::Unavailable))
    }

    async fn next(&self) {
        let _turn = self.turn.lock().await;
        let (parts, told): (Vec<Part>, Vec<_>) = self.take().into_iter().map(|one| (one.part, one.told)).unzip();
        // somebody who stood before took them along
        if parts.is_empty() {
            return;
        }
        let done = self.commit(&parts).await;
        // what cannot be written of one must not keep the others waiting; what was written nevertheless is found to be overtaken
        let apart = parts.len() > 1 && done.as_ref().is_err_and(|error| *error != StoreError::Busy);
        for (part, told) in parts.iter().zip(told) {
            let done = if apart { self.commit(std::slice::from_ref(part)).await } else { done.clone() };
            let done = done.and_then(|on| if on.contains(&part.org) { Ok(()) } else { Err(StoreError::Overtaken) });
            // whoever waited for it has gone if this fails
            let _ = told.send(done);
        }
    }

    /// Those whose turn it is, each organisation once.
    fn take(&self) -> Vec<Waits> {
        let mut line = self.line.lock().unwrap_or_else(PoisonError::into_inner);
        let (mut bytes, mut taken) = (0_usize, BTreeSet::new());
        line.extract_if(.., |next| {
            bytes = bytes.saturating_add(next.part.bytes());
            (taken.is_empty() || bytes <= BYTES) && taken.insert(next.part.org)
        })
        .collect()
    }

    async fn commit(&self, parts: &[Part]) -> Stored<BTreeSet<Uuid>> {
        let mut transaction = self.writer.begin_with("BEGIN IMMEDIATE").await?;
        let on = flush(&mut transaction, parts).await?;
        transaction.commit().await?;
        Ok(on)
    }
}

/// Names the next head of those organisations that still stand where their part goes on from.
const MOVE: &str = "\
    UPDATE ledger_org SET seq = j.value ->> 3, chain = unhex(j.value ->> 4) FROM jsonb_each(?1) j \
    WHERE org_id = unhex(j.value ->> 0) AND seq = j.value ->> 1 AND epoch = unhex(j.value ->> 2) RETURNING org_id";

/// Everything else but receipts, which are few: one trip. Each `?` takes the next value that is bound. From `json_each` a row
/// would come as text, and be parsed once more.
const FLUSH: &str = "\
    INSERT INTO ledger_row (org_id, kind, id, scope, q, hash, post, data) SELECT unhex(value ->> 0), value ->> 1, \
    unhex(value ->> 2), value ->> 3, value ->> 4, unhex(value ->> 5), unhex(value ->> 6), value ->> 7 FROM jsonb_each(?) \
    WHERE true ON CONFLICT (org_id, kind, id) DO UPDATE SET scope = excluded.scope, q = excluded.q, hash = excluded.hash, \
    post = excluded.post, data = excluded.data; \
    INSERT INTO ledger_exit (org_id, scope, kind, id, q) SELECT unhex(value ->> 0), value ->> 1, value ->> 2, \
    unhex(value ->> 3), value ->> 4 FROM jsonb_each(?) WHERE true ON CONFLICT (org_id, scope, kind, id) DO UPDATE SET q = excluded.q; \
    INSERT INTO ledger_scope (org_id, scope, sum, live) SELECT unhex(value ->> 0), value ->> 1, unhex(value ->> 2), value ->> 3 \
    FROM jsonb_each(?) WHERE true ON CONFLICT (org_id, scope) DO UPDATE SET sum = excluded.sum, live = excluded.live; \
    INSERT INTO ledger_log (org_id, seq, client, n, mid, h, v, kind, actor, claimed_at, at, body, result, chain) \
    SELECT unhex(value ->> 0), value ->> 1, unhex(value ->> 2), value ->> 3, unhex(value ->> 4), unhex(value ->> 5), \
    value ->> 6, value ->> 7, unhex(value ->> 8), value ->> 9, value ->> 10, value ->> 11, unhex(value ->> 12), \
    unhex(value ->> 13) FROM jsonb_each(?); \
    INSERT INTO ledger_client (org_id, client, person, last_n) SELECT unhex(value ->> 0), unhex(value ->> 1), unhex(value ->> 2), \
    value ->> 3 FROM jsonb_each(?) WHERE true ON CONFLICT (org_id, client) DO UPDATE SET last_n = excluded.last_n";

/// Those that a client can still ask for.
const RECEIPTS: &str = "\
    INSERT INTO ledger_receipt (org_id, client, n, h, answer) SELECT unhex(value ->> 0), unhex(value ->> 1), value ->> 2, \
    unhex(value ->> 3), value ->> 4 FROM jsonb_each(?); \
    DELETE FROM ledger_receipt WHERE (org_id, client, n) IN (SELECT r.org_id, r.client, r.n FROM jsonb_each(?) j \
    CROSS JOIN ledger_receipt r ON r.org_id = unhex(j.value ->> 0) AND r.client = unhex(j.value ->> 1) AND r.n <= j.value ->> 2)";

/// Writes parts of different organisations, and tells of which: the others were overtaken.
pub(super) async fn flush(connection: &mut SqliteConnection, parts: &[Part]) -> Stored<BTreeSet<Uuid>> {
    let heads = parts.iter().map(|Part { org, head, write }| {
        (hex(org.as_bytes()), head.seq, hex(head.epoch.as_bytes()), write.seq, write.chain)
    });
    let moved = sqlx::query(MOVE).bind(list(heads)?).fetch_all(&mut *connection).await?;
    let moved = moved.iter().map(|row| row.try_get(0)).collect::<Result<BTreeSet<Uuid>, _>>()?;
    let parts = parts.iter().filter(|part| moved.contains(&part.org));
    let parts: Vec<(String, &BatchWrite)> = parts.map(|part| (hex(part.org.as_bytes()), &part.write)).collect();
    if parts.is_empty() {
        return Ok(moved);
    }
    let rows = each(&parts, |write| &write.rows).map(|(org, row)| {
        let post = row.post.map(|post| hex(post.uuid().as_bytes()));
        (org, kind_of(row.key), hex(&key_bytes(row.key)), row.scope.to_string(), row.q, row.hash, post, &row.data)
    });
    let exits = each(&parts, |write| &write.exits)
        .map(|(org, exit)| (org, exit.scope.to_string(), kind_of(exit.key), hex(&key_bytes(exit.key)), exit.q));
    let sums = each(&parts, |write| &write.sums)
        .map(|(org, (scope, sum))| (org, scope.to_string(), Digest16(sum.sum.to_le_bytes()), sum.rows));
    let lines = each(&parts, |write| &write.log).map(|(org, line)| {
        let [client, mid, actor] = [line.client, line.mid, line.actor.uuid()].map(|id| hex(id.as_bytes()));
        let (claimed, at) = (line.claimed_at.as_microsecond(), line.at.as_microsecond());
        let (kind, body, result, chain) = (&line.kind, &line.body, line.result, line.chain);
        (org, line.seq, client, line.n, mid, line.h, line.v, kind, actor, claimed, at, body, result, chain)
    });
    let clients = each(&parts, |write| &write.clients)
        .map(|(org, row)| (org, hex(row.client.as_bytes()), hex(row.person.uuid().as_bytes()), row.last_n));
    let lists = [list(rows)?, list(exits)?, list(sums)?, list(lines)?, list(clients)?];
    lists.into_iter().fold(sqlx::query(FLUSH), |query, list| query.bind(list)).execute(&mut *connection).await?;
    if parts.iter().all(|(_, write)| write.receipts.is_empty()) {
        return Ok(moved);
    }
    let receipts = each(&parts, |write| &write.receipts)
        .map(|(org, row)| Ok((org, hex(row.client.as_bytes()), row.n, row.h, super::answer_json(&row.answer)?)));
    let receipts = receipts.collect::<Stored<Vec<_>>>()?;
    let kept = each(&parts, |write| &write.clients)
        .map(|(org, row)| (org, hex(row.client.as_bytes()), row.last_n.saturating_sub(Receipt::KEPT)));
    let both = sqlx::query(RECEIPTS).bind(list(receipts)?).bind(list(kept)?);
    both.execute(&mut *connection).await?;
    Ok(moved)
}

/// What all of them write of one kind, each with its organisation.
fn each<'a, T: 'a>(
    parts: &'a [(String, &'a BatchWrite)],
    of: impl Fn(&'a BatchWrite) -> &'a Vec<T>,
) -> impl Iterator<Item = (&'a str, &'a T)> {
    parts.iter().flat_map(move |(org, write)| of(write).iter().map(|one| (org.as_str(), one)))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use domain::id::{OrganisationId, PersonId};
    use jiff::Timestamp;

    use super::*;
    use crate::store::{LogRow, OrgStore as _, SqliteStore};

    #[tokio::test]
    async fn what_cannot_be_written_of_one_organisation_keeps_no_other_from_being_written() {
        let folder = tempfile::tempdir().unwrap();
        let store = SqliteStore::open(&folder.path().join("ledger.db")).await.unwrap();
        let line = |seq| LogRow {
            seq,
            client: Uuid::nil(),
            n: seq,
            // each of them has one of its own
            mid: Uuid::nil(),
            h: Digest16::default(),
            v: 1,
            kind: "test".to_owned(),
            actor: PersonId::new(Uuid::nil()),
            claimed_at: Timestamp::UNIX_EPOCH,
            at: Timestamp::UNIX_EPOCH,
            body: "{}".to_owned(),
            result: Default::default(),
            chain: Default::default(),
        };
        let mut open = Vec::new();
        for (org, log) in [(1, vec![line(1), line(2)]), (2, vec![line(1)])] {
            let org = OrganisationId::new(Uuid::from_u128(org));
            store.create(org, Uuid::nil()).await.unwrap();
            let mut tx = store.batch(org).await.unwrap();
            tx.flush(BatchWrite { seq: log.len() as u64, log, ..BatchWrite::default() }).await.unwrap();
            open.push(tx);
        }
        let (good, bad) = (open.pop().unwrap(), open.pop().unwrap());
        // both stand in line before anything is written
        let (bad, good) = tokio::join!(bad.commit(), good.commit());
        assert_eq!((bad, good), (Err(StoreError::Unavailable), Ok(())));
    }
}
