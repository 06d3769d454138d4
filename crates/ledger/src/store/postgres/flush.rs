//! What a batch writes. Each table of a statement is opened and bound to its policy whether a row goes there or not, which costs a small
//! batch as much as its rows: so what every batch writes is one statement and one trip, and what is rare has its own.

use domain::id::PostId;
use sqlx::PgConnection;
use uuid::Uuid;

use super::keys;
use crate::error::StoreError;
use crate::store::column::signed;
use crate::store::{BatchWrite, ClientRow, ExitRow, Receipt, Stored, answer_json};

/// `unnest` beside each other in the list of a `SELECT` step together; after `FROM` each would be stored first.
const ALWAYS: &str = "\
    WITH r AS (INSERT INTO ledger_row (org_id, kind, id, scope, q, hash, post, data) \
        SELECT $1, unnest($4::smallint[]), unnest($5::bytea[]), unnest($6::text[]), unnest($7::bigint[]), unnest($8::bytea[]), \
        unnest($9::uuid[]), unnest($10::text[]) \
        ON CONFLICT (org_id, kind, id) DO UPDATE SET scope = excluded.scope, q = excluded.q, hash = excluded.hash, \
        post = excluded.post, data = excluded.data), \
    s AS (INSERT INTO ledger_scope (org_id, scope, sum, live) \
        SELECT $1, unnest($11::text[]), unnest($12::bytea[]), unnest($13::bigint[]) \
        ON CONFLICT (org_id, scope) DO UPDATE SET sum = excluded.sum, live = excluded.live), \
    l AS (INSERT INTO ledger_log (org_id, seq, client, n, mid, h, v, kind, actor, claimed_at, at, body, result, chain, post) \
        SELECT $1, unnest($14::bigint[]), unnest($15::uuid[]), unnest($16::bigint[]), unnest($17::uuid[]), unnest($18::bytea[]), \
        unnest($19::smallint[]), unnest($20::text[]), unnest($21::uuid[]), unnest($22::bigint[]), unnest($23::bigint[]), \
        unnest($24::text[]), unnest($25::bytea[]), unnest($26::bytea[]), unnest($27::text[])), \
    c AS (INSERT INTO ledger_client (org_id, client, person, last_n) \
        SELECT $1, unnest($28::uuid[]), unnest($29::uuid[]), unnest($30::bigint[]) \
        ON CONFLICT (org_id, client) DO UPDATE SET last_n = excluded.last_n) \
    UPDATE ledger_org SET seq = $2, chain = $3 WHERE org_id = $1";

const EXITS: &str = "\
    INSERT INTO ledger_exit (org_id, scope, kind, id, q) \
    SELECT $1, u.* FROM unnest($2::text[], $3::smallint[], $4::bytea[], $5::bigint[]) u \
    ON CONFLICT (org_id, scope, kind, id) DO UPDATE SET q = excluded.q";

const RECEIPTS: &str = "\
    INSERT INTO ledger_receipt (org_id, client, n, h, answer) \
    SELECT $1, u.* FROM unnest($2::uuid[], $3::bigint[], $4::bytea[], $5::text[]) u";

/// Those that a client can no longer ask for.
const OLD_RECEIPTS: &str = "\
    DELETE FROM ledger_receipt t USING unnest($2::uuid[], $3::bigint[]) u (client, kept) \
    WHERE t.org_id = $1 AND t.client = u.client AND t.n <= u.kept";

/// One column of these rows.
fn each<'a, T, V>(rows: &'a [T], value: impl Fn(&'a T) -> V) -> Vec<V> {
    rows.iter().map(value).collect()
}

pub(super) async fn all(connection: &mut PgConnection, org: Uuid, write: BatchWrite) -> Stored<()> {
    let BatchWrite { seq, chain, rows, exits, sums, log, clients, receipts } = &write;
    let (kinds, ids) = keys(rows.iter().map(|row| row.key));
    let versions = log.iter().map(|line| i16::try_from(line.v).map_err(|_| StoreError::Full));
    sqlx::query(ALWAYS)
        .bind(org)
        .bind(signed(*seq))
        .bind(chain.0)
        .bind(kinds)
        .bind(ids)
        .bind(each(rows, |row| row.scope.to_string()))
        .bind(each(rows, |row| signed(row.q)))
        .bind(each(rows, |row| row.hash.0))
        .bind(each(rows, |row| row.post.map(PostId::uuid)))
        .bind(each(rows, |row| row.data.as_str()))
        .bind(each(sums, |(scope, _)| scope.to_string()))
        .bind(each(sums, |(_, sum)| sum.sum.to_le_bytes()))
        .bind(each(sums, |(_, sum)| signed(sum.rows)))
        .bind(each(log, |line| signed(line.seq)))
        .bind(each(log, |line| line.client))
        .bind(each(log, |line| signed(line.n)))
        .bind(each(log, |line| line.mid))
        .bind(each(log, |line| line.h.0))
        .bind(versions.collect::<Stored<Vec<_>>>()?)
        .bind(each(log, |line| line.kind.as_str()))
        .bind(each(log, |line| line.actor.uuid()))
        .bind(each(log, |line| line.claimed_at.as_microsecond()))
        .bind(each(log, |line| line.at.as_microsecond()))
        .bind(each(log, |line| line.body.as_str()))
        .bind(each(log, |line| line.result.0))
        .bind(each(log, |line| line.chain.0))
        .bind(each(log, |line| line.post().map(|post| post.to_string())))
        .bind(each(clients, |row| row.client))
        .bind(each(clients, |row| row.person.uuid()))
        .bind(each(clients, |row| signed(row.last_n)))
        .execute(&mut *connection)
        .await?;
    if !exits.is_empty() {
        note_exits(connection, org, exits).await?;
    }
    if !receipts.is_empty() {
        keep_receipts(connection, org, receipts, clients).await?;
    }
    Ok(())
}

async fn note_exits(connection: &mut PgConnection, org: Uuid, exits: &[ExitRow]) -> Stored<()> {
    let (kinds, ids) = keys(exits.iter().map(|exit| exit.key));
    let (scopes, qs) = (each(exits, |exit| exit.scope.to_string()), each(exits, |exit| signed(exit.q)));
    sqlx::query(EXITS).bind(org).bind(scopes).bind(kinds).bind(ids).bind(qs).execute(connection).await?;
    Ok(())
}

async fn keep_receipts(
    connection: &mut PgConnection,
    org: Uuid,
    receipts: &[Receipt],
    clients: &[ClientRow],
) -> Stored<()> {
    sqlx::query(RECEIPTS)
        .bind(org)
        .bind(each(receipts, |one| one.client))
        .bind(each(receipts, |one| signed(one.n)))
        .bind(each(receipts, |one| one.h.0))
        .bind(receipts.iter().map(|one| answer_json(&one.answer)).collect::<Stored<Vec<_>>>()?)
        .execute(&mut *connection)
        .await?;
    let long: Vec<&ClientRow> = clients.iter().filter(|row| row.last_n > Receipt::KEPT).collect();
    if !long.is_empty() {
        let kept = each(&long, |row| signed(row.last_n.saturating_sub(Receipt::KEPT)));
        sqlx::query(OLD_RECEIPTS).bind(org).bind(each(&long, |row| row.client)).bind(kept).execute(connection).await?;
    }
    Ok(())
}
