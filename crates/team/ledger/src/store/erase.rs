//! The statements that erase, for both databases.

use domain::Key;
use domain::id::PersonId;
use sqlx::{AssertSqlSafe, PgConnection, SqliteConnection, SqlitePool};
use uuid::Uuid;
use wire::hash::{key_bytes, kind_of};

use super::column::signed;
use super::{Stored, TABLES};

/// Rewriting a larger SQLite file would keep writers waiting for too long.
const VACUUM_MAX: i64 = 256 * 1024 * 1024;

const OF_PERSON: [&str; 2] = [
    "DELETE FROM ledger_quarantine WHERE org_id = $1 AND person = $2",
    "DELETE FROM ledger_receipt WHERE org_id = $1 AND client IN (SELECT client FROM ledger_client WHERE org_id = $1 AND person = $2)",
];

pub(super) async fn in_sqlite(
    connection: &mut SqliteConnection,
    org: Uuid,
    rows: &[Key],
    lines: &[(u64, String)],
    person: Option<PersonId>,
) -> Stored<()> {
    sqlx::query("PRAGMA secure_delete = ON").execute(&mut *connection).await?;
    for key in rows {
        let delete = sqlx::query("DELETE FROM ledger_row WHERE org_id = $1 AND kind = $2 AND id = $3");
        delete.bind(org).bind(i16::from(kind_of(*key))).bind(key_bytes(*key)).execute(&mut *connection).await?;
    }
    for (seq, body) in lines {
        let update = sqlx::query("UPDATE ledger_log SET body = $1 WHERE org_id = $2 AND seq = $3");
        update.bind(body.as_str()).bind(org).bind(signed(*seq)).execute(&mut *connection).await?;
    }
    if let Some(person) = person {
        for sql in OF_PERSON {
            sqlx::query(sql).bind(org).bind(person.uuid()).execute(&mut *connection).await?;
        }
    }
    Ok(())
}

pub(super) async fn in_postgres(
    connection: &mut PgConnection,
    org: Uuid,
    rows: &[Key],
    lines: &[(u64, String)],
    person: Option<PersonId>,
) -> Stored<()> {
    let (kinds, ids): (Vec<i16>, Vec<Vec<u8>>) =
        rows.iter().map(|key| (i16::from(kind_of(*key)), key_bytes(*key))).unzip();
    let (seqs, bodies): (Vec<i64>, Vec<String>) = lines.iter().map(|(seq, body)| (signed(*seq), body.clone())).unzip();
    let erase = sqlx::query("SELECT ledger_erase($1, $2, $3, $4)");
    erase.bind(kinds).bind(ids).bind(seqs).bind(bodies).execute(&mut *connection).await?;
    if let Some(person) = person {
        for sql in OF_PERSON {
            sqlx::query(sql).bind(org).bind(person.uuid()).execute(&mut *connection).await?;
        }
    }
    Ok(())
}

pub(super) async fn destroy_in_sqlite(connection: &mut SqliteConnection, org: Uuid) -> Stored<()> {
    sqlx::query("PRAGMA secure_delete = ON").execute(&mut *connection).await?;
    for table in TABLES {
        let delete = sqlx::query(AssertSqlSafe(format!("DELETE FROM {table} WHERE org_id = $1")));
        delete.bind(org).execute(&mut *connection).await?;
    }
    Ok(())
}

pub(super) async fn destroy_in_postgres(connection: &mut PgConnection) -> Stored<()> {
    sqlx::query("SET LOCAL statement_timeout = '10min'").execute(&mut *connection).await?;
    sqlx::query("SELECT ledger_destroy()").execute(connection).await?;
    Ok(())
}

/// Removes deleted data from a SQLite file's write-ahead log, and from its free space if the file is at most 256 MB.
///
/// # Errors
/// The database can't be written.
#[boxed::boxed]
pub async fn compact_sqlite(writer: &SqlitePool) -> Result<(), sqlx::Error> {
    let size = "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size";
    if sqlx::query_scalar::<_, i64>(size).fetch_one(writer).await? <= VACUUM_MAX {
        sqlx::query("VACUUM").execute(writer).await?;
    }
    sqlx::query("PRAGMA wal_checkpoint(TRUNCATE)").execute(writer).await.map(drop)
}
