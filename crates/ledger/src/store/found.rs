//! [`super::OrgTx::look_up`] as one statement. Clients and lines of the log come in the columns of records, under kinds that no record has.

use domain::id::PersonId;
use sqlx::{ColumnIndex, Decode, Row, Type};
use uuid::Uuid;

use super::{ClientRow, Found, Stored, StoredRow, column};
use crate::error::StoreError;

/// Its id, its last number as `q`, its person as `post`.
const CLIENT: i16 = -1;
/// The id of the mutation, its number as `q`, its hash.
const LINE: i16 = -2;

pub(super) const SQLITE: &str = "\
    SELECT r.kind, r.id, r.scope, r.q, r.hash, r.post, r.data FROM json_each(?4) j CROSS JOIN ledger_row r \
    ON r.org_id = ?1 AND r.kind = j.value ->> 0 AND r.id = unhex(j.value ->> 1) \
    UNION ALL SELECT -1, c.client, NULL, c.last_n, NULL, c.person, NULL FROM json_each(?2) j CROSS JOIN ledger_client c \
    ON c.org_id = ?1 AND c.client = unhex(j.value) \
    UNION ALL SELECT -2, l.mid, NULL, l.seq, l.h, NULL, NULL FROM json_each(?3) j CROSS JOIN ledger_log l \
    ON l.org_id = ?1 AND l.mid = unhex(j.value)";

pub(super) const POSTGRES: &str = "\
    SELECT r.kind, r.id, r.scope, r.q, r.hash, r.post, r.data FROM unnest($4::smallint[], $5::bytea[]) w (kind, id) CROSS JOIN LATERAL (\
    SELECT * FROM ledger_row WHERE org_id = $1 AND kind = w.kind AND id BETWEEN w.id AND w.id ORDER BY id LIMIT 1) r \
    UNION ALL SELECT (-1)::smallint, uuid_send(client), NULL, last_n, NULL, person, NULL FROM ledger_client \
    WHERE org_id = $1 AND client = ANY($2) \
    UNION ALL SELECT (-2)::smallint, uuid_send(l.mid), NULL, l.seq, l.h, NULL, NULL FROM unnest($3::uuid[]) w (mid) CROSS JOIN LATERAL (\
    SELECT mid, h, seq FROM ledger_log WHERE org_id = $1 AND mid BETWEEN w.mid AND w.mid ORDER BY mid LIMIT 1) l";

/// Sorts the answer to one of them apart.
pub(super) fn read<R: Row>(rows: &[R], record: fn(&R) -> Stored<StoredRow>) -> Stored<Found>
where
    usize: ColumnIndex<R>,
    i16: for<'r> Decode<'r, R::Database> + Type<R::Database>,
    i64: for<'r> Decode<'r, R::Database> + Type<R::Database>,
    Uuid: for<'r> Decode<'r, R::Database> + Type<R::Database>,
    Vec<u8>: for<'r> Decode<'r, R::Database> + Type<R::Database>,
{
    let mut found = Found::default();
    for row in rows {
        let id = || Uuid::from_slice(&row.try_get::<Vec<u8>, _>(1)?).map_err(|_| StoreError::Damaged);
        let number = || column::number(row.try_get(3)?);
        match row.try_get::<i16, _>(0)? {
            CLIENT => {
                found.clients.push(ClientRow {
                    client: id()?,
                    person: PersonId::new(row.try_get(5)?),
                    last_n: number()?,
                });
            }
            LINE => drop(found.applied.insert(id()?, (column::short(&row.try_get::<Vec<u8>, _>(4)?)?, number()?))),
            _ => found.rows.push(record(row)?),
        }
    }
    Ok(found)
}
