//! A database as a stream of statements and rows, for backups. Unlike pages, rows don't depend on the
//! database's key and contain nothing that was deleted.

use std::hash::{DefaultHasher, Hasher as _};
use std::path::Path;

use domain::post::Post;
use futures::TryStreamExt as _;
use sqlx::sqlite::{SqliteJournalMode, SqliteRow, SqliteSynchronous};
use sqlx::{
    AssertSqlSafe, ConnectOptions as _, Connection as _, Row as _, SqliteConnection, TypeInfo as _, ValueRef as _,
};
use tokio::sync::mpsc::Sender;

use crate::error::{OpenError, StoreError};
use crate::open::{connect, files};
use crate::store::Store;
use crate::table::from_json;

const AVERAGE_CHUNK: u64 = 512 << 10;
const LARGEST_CHUNK: usize = 4 << 20;
const VALUES_PER_INSERT: usize = 2_000;

const STATEMENT: u8 = b'S';
const TABLE: u8 = b'T';
const ROW: u8 = b'R';

/// Appends a tag, a length and the bytes.
fn push(out: &mut Vec<u8>, tag: u8, bytes: &[u8]) {
    out.push(tag);
    // SQLite limits a row to 1 GB
    out.extend_from_slice(&(bytes.len() as u32).to_le_bytes());
    out.extend_from_slice(bytes);
}

fn items(mut bytes: &[u8]) -> Result<Vec<(u8, &[u8])>, StoreError> {
    let mut items = Vec::new();
    while let Some((tag, rest)) = bytes.split_first() {
        let (length, rest) = rest.split_first_chunk().ok_or(StoreError::Corrupt)?;
        let (item, rest) = rest.split_at_checked(u32::from_le_bytes(*length) as usize).ok_or(StoreError::Corrupt)?;
        items.push((*tag, item));
        bytes = rest;
    }
    Ok(items)
}

fn text(bytes: &[u8]) -> Result<&str, StoreError> {
    std::str::from_utf8(bytes).map_err(|_| StoreError::Corrupt)
}

fn encode(row: &SqliteRow) -> Result<Vec<u8>, sqlx::Error> {
    let mut out = Vec::new();
    for column in 0..row.len() {
        let value = row.try_get_raw(column)?;
        match value.type_info().name() {
            _ if value.is_null() => push(&mut out, b'n', &[]),
            "INTEGER" => push(&mut out, b'i', &row.try_get_unchecked::<i64, _>(column)?.to_le_bytes()),
            "REAL" => push(&mut out, b'f', &row.try_get_unchecked::<f64, _>(column)?.to_le_bytes()),
            "TEXT" => push(&mut out, b't', row.try_get_unchecked::<&str, _>(column)?.as_bytes()),
            _ => push(&mut out, b'b', row.try_get_unchecked::<&[u8], _>(column)?),
        }
    }
    Ok(out)
}

/// The row's content decides, so a new or deleted row doesn't move later boundaries.
fn ends_chunk(seed: &[u8], row: &[u8]) -> bool {
    let mut hasher = DefaultHasher::new();
    hasher.write(seed);
    hasher.write(row);
    hasher.finish() % AVERAGE_CHUNK < row.len() as u64
}

async fn statements(db: &mut SqliteConnection, query: &'static str) -> Result<Vec<u8>, StoreError> {
    let mut chunk = Vec::new();
    for sql in sqlx::query_scalar::<_, String>(query).fetch_all(db).await? {
        push(&mut chunk, STATEMENT, sql.as_bytes());
    }
    Ok(chunk)
}

async fn dump_table(
    db: &mut SqliteConnection,
    table: &str,
    seed: &[u8],
    chunks: &Sender<Vec<u8>>,
) -> Result<(), StoreError> {
    let names = sqlx::query_scalar("SELECT group_concat('\"' || name || '\"', ', ') FROM pragma_table_info(?)");
    let columns: String = names.bind(table).fetch_one(&mut *db).await?;
    // a replica's nonce changes at every start, and a restored copy must not have it
    let values = if table == "replica" { columns.replace("\"nonce\"", "''") } else { columns.clone() };
    let mut chunk = Vec::new();
    // SQLite's own tables and those of the search index aren't empty when they are created
    push(&mut chunk, STATEMENT, format!("DELETE FROM \"{table}\"").as_bytes());
    push(&mut chunk, TABLE, format!("\"{table}\" ({columns})").as_bytes());
    let mut has_rows = false;
    let mut rows = sqlx::query(AssertSqlSafe(format!("SELECT {values} FROM \"{table}\" NOT INDEXED"))).fetch(db);
    while let Some(row) = rows.try_next().await? {
        let row = encode(&row)?;
        push(&mut chunk, ROW, &row);
        has_rows = chunk.len() < LARGEST_CHUNK && !ends_chunk(seed, &row);
        if !has_rows && chunks.send(std::mem::take(&mut chunk)).await.is_err() {
            break;
        }
    }
    if has_rows {
        chunks.send(chunk).await.ok();
    }
    Ok(())
}

async fn dump(db: &mut SqliteConnection, seed: &[u8], chunks: Sender<Vec<u8>>) -> Result<(), StoreError> {
    let before = "SELECT sql FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' \
          AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow') \
        UNION ALL SELECT 'PRAGMA user_version = ' || user_version FROM pragma_user_version \
        UNION ALL SELECT 'PRAGMA application_id = ' || application_id FROM pragma_application_id";
    let tables = "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND name NOT GLOB 'sqlite_stat*' \
        ORDER BY name = 'sqlite_sequence', name";
    let after = "SELECT sql FROM sqlite_schema WHERE type <> 'table' AND sql IS NOT NULL ORDER BY rowid";
    sqlx::query("BEGIN").execute(&mut *db).await?;
    chunks.send(statements(db, before).await?).await.ok();
    for table in sqlx::query_scalar::<_, String>(tables).fetch_all(&mut *db).await? {
        dump_table(db, &table, seed, &chunks).await?;
    }
    chunks.send(statements(db, after).await?).await.ok();
    Ok(())
}

/// As [`Store::dump`], for another program's unencrypted database, which may be in use.
///
/// # Errors
/// The database can't be read.
#[boxed::boxed]
pub async fn dump_file(path: &Path, seed: &[u8], chunks: Sender<Vec<u8>>) -> Result<(), StoreError> {
    let mut db = connect::options(path).read_only(true).connect().await?;
    let dumped = dump(&mut db, seed, chunks).await;
    db.close().await.ok();
    dumped
}

impl Store {
    /// Sends one consistent state of the database in chunks, while reads and writes go on. The secret `seed` keeps the chunks'
    /// sizes from revealing content.
    ///
    /// # Errors
    /// The database can't be read. A receiver that has gone away is not an error.
    #[boxed::boxed]
    pub async fn dump(&self, seed: &[u8], chunks: Sender<Vec<u8>>) -> Result<(), StoreError> {
        // detached, so that a slow upload doesn't occupy one of the readers
        let mut db = self.readers.pool().await.get_sqlite_connection_pool().acquire().await?.detach();
        let dumped = dump(&mut db, seed, chunks).await;
        db.close().await.ok();
        dumped
    }

    /// Roughly how many bytes a dump has.
    pub fn file_size(&self) -> u64 {
        self.dir.join(files::DATABASE).metadata().map_or(0, |file| file.len())
    }

    /// Every post and reply that could still be sent somewhere, including those in the trash.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn unpublished_posts(&self) -> Result<Vec<Post>, StoreError> {
        let query = "SELECT id, data FROM post WHERE status <> 'published' ORDER BY due_sort, id";
        let rows: Vec<(String, String)> =
            sqlx::query_as(query).fetch_all(self.readers.pool().await.get_sqlite_connection_pool()).await?;
        rows.iter().map(|(id, data)| from_json("post", id, data)).collect()
    }

    /// Whether the user has created or connected anything.
    ///
    /// # Errors
    /// The database can't be read.
    #[boxed::boxed]
    pub async fn has_content(&self) -> Result<bool, StoreError> {
        let tables = [
            "post",
            "account",
            "persona",
            "media",
            "queue",
            "snippet",
            "entry",
            "idea",
            "series",
            "document",
            "credential",
        ];
        let any = tables.map(|table| format!("EXISTS (SELECT 1 FROM {table})")).join(" OR ");
        let query = sqlx::query_scalar(AssertSqlSafe(format!("SELECT {any}")));
        Ok(query.fetch_one(self.readers.pool().await.get_sqlite_connection_pool()).await?)
    }
}

/// Builds a database from the chunks of [`Store::dump`]. They contain SQL, so the caller must have authenticated them.
#[derive(Debug)]
pub struct DumpLoader {
    db: SqliteConnection,
    path: std::path::PathBuf,
    /// The current table and its columns.
    table: String,
}

impl DumpLoader {
    /// Creates the database of a new profile in `dir`.
    ///
    /// # Errors
    /// The disk fails.
    #[boxed::boxed]
    pub async fn create(dir: &Path, key: Option<&encryption::Key>) -> Result<Self, OpenError> {
        Self::create_named(dir, files::DATABASE, key).await
    }

    /// As [`DumpLoader::create`], under another file name.
    ///
    /// # Errors
    /// The disk fails.
    #[boxed::boxed]
    pub async fn create_named(dir: &Path, name: &str, key: Option<&encryption::Key>) -> Result<Self, OpenError> {
        let path = dir.join(name);
        files::make_private_dir(dir)?;
        files::make_private_file(&path)?;
        let options = connect::keyed(connect::options(&path), key).foreign_keys(false).pragma("cache_size", "-16000");
        // an interrupted load is thrown away
        let options = options.journal_mode(SqliteJournalMode::Memory).synchronous(SqliteSynchronous::Off);
        Ok(Self { db: options.connect().await.map_err(StoreError::from)?, path, table: String::new() })
    }

    /// # Errors
    /// The chunk is malformed, or the disk fails.
    #[boxed::boxed]
    pub async fn load(&mut self, chunk: &[u8]) -> Result<(), StoreError> {
        let (mut values, mut columns) = (Vec::new(), 1);
        sqlx::query("BEGIN").execute(&mut self.db).await?;
        for (tag, item) in items(chunk)? {
            if tag != ROW || values.len() >= VALUES_PER_INSERT {
                self.insert(std::mem::take(&mut values), columns).await?;
            }
            match tag {
                STATEMENT => sqlx::query(AssertSqlSafe(text(item)?)).execute(&mut self.db).await.map(drop)?,
                TABLE => text(item)?.clone_into(&mut self.table),
                ROW => {
                    let row = items(item)?;
                    columns = row.len().max(1);
                    values.extend(row);
                }
                _ => return Err(StoreError::Corrupt),
            }
        }
        self.insert(values, columns).await?;
        sqlx::query("COMMIT").execute(&mut self.db).await?;
        Ok(())
    }

    async fn insert(&mut self, values: Vec<(u8, &[u8])>, columns: usize) -> Result<(), StoreError> {
        if values.is_empty() {
            return Ok(());
        }
        let rows = vec![format!("({})", vec!["?"; columns].join(",")); values.len() / columns].join(",");
        let sql = format!("INSERT INTO {} VALUES {rows}", self.table);
        let mut query = sqlx::query(AssertSqlSafe(sql)).persistent(false);
        for (tag, bytes) in values {
            query = match (tag, <[u8; 8]>::try_from(bytes)) {
                (b'n', _) => query.bind(None::<i64>),
                (b'i', Ok(number)) => query.bind(i64::from_le_bytes(number)),
                (b'f', Ok(number)) => query.bind(f64::from_le_bytes(number)),
                (b't', _) => query.bind(text(bytes)?),
                (b'b', _) => query.bind(bytes),
                _ => return Err(StoreError::Corrupt),
            };
        }
        query.execute(&mut self.db).await?;
        Ok(())
    }

    /// Makes the database durable.
    ///
    /// # Errors
    /// The disk fails.
    #[boxed::boxed]
    pub async fn finish(self) -> Result<(), OpenError> {
        self.db.close().await.map_err(StoreError::from)?;
        files::sync_file(&self.path)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn items_round_trip_and_a_cut_one_is_refused(tag: u8, bytes: Vec<u8>, cut in 1..5_usize) {
            items(&bytes).ok();
            let mut chunk = Vec::new();
            push(&mut chunk, tag, &bytes);
            prop_assert_eq!(items(&chunk).unwrap(), [(tag, bytes.as_slice())]);
            prop_assert!(items(&chunk[..chunk.len() - cut]).is_err());
        }
    }
}
