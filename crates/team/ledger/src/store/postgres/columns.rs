//! Converts between the store's types and PostgreSQL's parameters and rows.

use domain::id::{PersonId, PostId};
use domain::{Key, Scope};
use sqlx::Row as _;
use sqlx::postgres::PgRow;
use uuid::Uuid;
use wire::hash::{key_bytes, kind_of};

use crate::error::StoreError;
use crate::store::{After, LogRow, Stored, StoredRow, column};

pub(super) fn limited(limit: usize) -> i64 {
    i64::try_from(limit).unwrap_or(i64::MAX)
}

pub(super) fn keys(keys: impl Iterator<Item = Key>) -> (Vec<i16>, Vec<Vec<u8>>) {
    keys.map(|key| (i16::from(kind_of(key)), key_bytes(key))).unzip()
}

pub(super) type Places = (Vec<String>, Vec<i64>, Vec<i16>, Vec<Vec<u8>>);

pub(super) fn places(places: &[(Scope, After)]) -> Places {
    let mut all = Places::default();
    for (scope, after) in places {
        let (q, kind, id) = column::after(*after);
        all.0.push(scope.to_string());
        all.1.push(q);
        all.2.push(kind);
        all.3.push(id);
    }
    all
}

/// Columns: kind, id, scope, q, hash, post, data.
pub(super) fn stored_row(row: &PgRow) -> Stored<StoredRow> {
    Ok(StoredRow {
        key: column::key(row.try_get(0)?, row.try_get(1)?)?,
        scope: column::scope(row.try_get(2)?)?,
        q: column::number(row.try_get(3)?)?,
        hash: column::digest(row.try_get(4)?)?,
        post: row.try_get::<Option<Uuid>, _>(5)?.map(PostId::new),
        data: row.try_get(6)?,
    })
}

/// Columns: all of [`LogRow`], in its order.
pub(super) fn log_row(row: &PgRow) -> Stored<LogRow> {
    Ok(LogRow {
        seq: column::number(row.try_get(0)?)?,
        client: row.try_get(1)?,
        n: column::number(row.try_get(2)?)?,
        mid: row.try_get(3)?,
        h: column::short(row.try_get(4)?)?,
        v: u16::try_from(row.try_get::<i16, _>(5)?).map_err(|_| StoreError::Damaged)?,
        kind: row.try_get(6)?,
        actor: PersonId::new(row.try_get(7)?),
        claimed_at: column::instant(row.try_get(8)?)?,
        at: column::instant(row.try_get(9)?)?,
        body: row.try_get(10)?,
        result: column::digest(row.try_get(11)?)?,
        chain: column::digest(row.try_get(12)?)?,
    })
}
