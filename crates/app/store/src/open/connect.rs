//! How this program talks to SQLite: the settings of every connection, the one writer, the few readers.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use encryption::Key;
use sea_orm::{DatabaseConnection, SqlxSqliteConnector};
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};
use sqlx::{ConnectOptions, Connection, SqliteConnection};
use tokio::sync::OnceCell;

use crate::error::{Damage, OpenError, StoreError};

const READERS: u32 = 3;
pub(crate) const BUSY: Duration = Duration::from_millis(5_000);
/// The log is cut back to this size once its content is in the database.
const LOG_KEPT: u32 = 8 << 20;

/// The settings that every connection has.
///
/// Statements are never logged: sqlx prints the SQL of slow ones at `warn`. `trusted_schema` off keeps a prepared
/// database from calling functions through its schema; `mmap_size` 0 turns a failed read into an error and not a signal.
pub(crate) fn options(database: &Path) -> SqliteConnectOptions {
    SqliteConnectOptions::new()
        .filename(database)
        .busy_timeout(BUSY)
        .foreign_keys(true)
        .synchronous(SqliteSynchronous::Full)
        // macOS leaves a commit in the drive's cache otherwise
        .pragma("fullfsync", "1")
        .pragma("checkpoint_fullfsync", "1")
        .pragma("mmap_size", "0")
        .pragma("trusted_schema", "OFF")
        .pragma("cell_size_check", "ON")
        // sorting must not leave texts in temporary files
        .pragma("temp_store", "MEMORY")
        .disable_statement_logging()
}

/// Adds the key of an encrypted database. The result's `Debug` shows it, so never print options.
pub(crate) fn keyed(options: SqliteConnectOptions, key: Option<&Key>) -> SqliteConnectOptions {
    match key {
        Some(key) => options.pragma("key", format!("\"{}\"", raw_key(key))),
        None => options,
    }
}

/// SQLCipher's notation for a key that it uses as it is. A passphrase would cost every connection a slow key derivation.
pub(crate) fn raw_key(key: &Key) -> String {
    let hex: String = key.derive("sendoff database").as_bytes().iter().map(|byte| format!("{byte:02x}")).collect();
    format!("x'{hex}'")
}

/// The schema version and application id in a database's first page. Without `with_log`, no file is created or changed.
pub(crate) async fn header(database: &Path, key: Option<&Key>, with_log: bool) -> Result<(i64, i64), OpenError> {
    let options = SqliteConnectOptions::new().filename(database).read_only(true).immutable(!with_log);
    let mut connection = keyed(options.disable_statement_logging(), key).connect().await.map_err(damaged)?;
    let schema = sqlx::query_scalar("PRAGMA user_version").fetch_one(&mut connection).await;
    let application = sqlx::query_scalar("PRAGMA application_id").fetch_one(&mut connection).await;
    let _ = connection.close().await;
    Ok((schema.map_err(damaged)?, application.map_err(damaged)?))
}

/// For a file that nobody changes: leaves no other file beside it.
pub(crate) fn still(database: &Path) -> SqliteConnectOptions {
    options(database).read_only(true).immutable(true)
}

fn writing(database: &Path) -> SqliteConnectOptions {
    options(database)
        .journal_mode(SqliteJournalMode::Wal)
        .pragma("journal_size_limit", LOG_KEPT.to_string())
        // what is deleted inside a page is overwritten; credentials are deleted more thoroughly than that
        .pragma("secure_delete", "FAST")
        // KiB; a large import stays in memory until its commit
        .pragma("cache_size", "-16000")
}

fn reading(database: &Path, key: Option<&Key>) -> SqliteConnectOptions {
    let options = keyed(options(database), key).pragma("query_only", "ON");
    // KiB; the system's file cache doesn't spare a page its decryption
    if key.is_some() { options.pragma("cache_size", "-48000") } else { options }
}

fn pool(connections: u32) -> SqlitePoolOptions {
    SqlitePoolOptions::new()
        // a file is there or it is not: asking each time costs as much as most reads
        .test_before_acquire(false)
        .max_connections(connections)
        .idle_timeout(None)
        .max_lifetime(None)
}

/// One connection as a pool of its own, which is what SeaORM takes.
pub(crate) async fn single(options: SqliteConnectOptions) -> Result<DatabaseConnection, StoreError> {
    Ok(SqlxSqliteConnector::from_sqlx_sqlite_pool(pool(1).connect_with(options).await?))
}

/// Connects on first use.
pub(crate) fn readers(database: &Path, key: Option<&Key>) -> DatabaseConnection {
    SqlxSqliteConnector::from_sqlx_sqlite_pool(pool(READERS).connect_lazy_with(reading(database, key)))
}

/// One that reads nothing but what SQLite tells it of the others.
pub(crate) async fn watching(database: &Path, key: Option<&Key>) -> Result<DatabaseConnection, StoreError> {
    single(reading(database, key)).await
}

/// Frees the page caches of a pool's idle connections.
pub(crate) async fn shrink(connections: &DatabaseConnection) {
    let pool = connections.get_sqlite_connection_pool();
    let idle: Vec<_> = std::iter::from_fn(|| pool.try_acquire()).collect();
    for mut connection in idle {
        // a cache that stays is no harm
        let _ = sqlx::query("PRAGMA shrink_memory").persistent(false).execute(&mut *connection).await;
    }
}

/// The only connection that writes. Whoever holds it writes; everyone else waits for the lock around it.
#[derive(Debug)]
pub(crate) struct Writer {
    database: PathBuf,
    key: Option<Key>,
    /// It doesn't connect again.
    pub(crate) retired: bool,
    connection: Option<DatabaseConnection>,
    #[cfg(test)]
    pub(crate) extra_pragma: Option<(&'static str, String)>,
}

impl Writer {
    pub(crate) fn new(database: PathBuf, key: Option<Key>) -> Self {
        Self {
            database,
            key,
            retired: false,
            connection: None,
            #[cfg(test)]
            extra_pragma: None,
        }
    }

    pub(crate) fn connected(&self) -> Option<&DatabaseConnection> {
        self.connection.as_ref()
    }

    /// The connection, made anew if the last one failed.
    #[boxed::boxed]
    pub(crate) async fn connection(&mut self) -> Result<DatabaseConnection, StoreError> {
        if let Some(connection) = &self.connection {
            return Ok(connection.clone());
        }
        if self.retired {
            return Err(StoreError::Busy);
        }
        let options = keyed(writing(&self.database), self.key.as_ref());
        #[cfg(test)]
        let options = match self.extra_pragma.clone() {
            Some((name, value)) => options.pragma(name, value),
            None => options,
        };
        // When two processes switch a new or restored database to WAL at once, SQLite refuses one without applying the busy
        // timeout, to avoid a deadlock: https://www.sqlite.org/c3ref/busy_handler.html
        let begun = Instant::now();
        let connection = loop {
            match single(options.clone()).await {
                Err(StoreError::Busy) if begun.elapsed() < BUSY => {}
                result => break result?,
            }
        };
        self.connection = Some(connection.clone());
        Ok(connection)
    }

    /// What was done on a connection is over; if it failed, the connection is given up. `said` is for the log.
    pub(crate) async fn after<T>(&mut self, outcome: Result<T, StoreError>, said: &str) -> Result<T, StoreError> {
        if let Err(error) = &outcome {
            self.discard().await;
            tracing::error!(store.error = %error, "{said}");
        }
        outcome
    }

    /// Gives a connection up whose state is not known. After a failed `fsync` the kernel may have dropped pages that
    /// SQLite believes written, so such a connection must never commit again.
    #[boxed::boxed]
    pub(crate) async fn discard(&mut self) {
        if let Some(connection) = self.connection.take() {
            let _ = connection.close().await;
        }
    }
}

/// Refuses a SQLite with the WAL-reset bug (3.7.0 to 3.51.2; repaired in 3.50.7 and 3.44.6) or without FTS5 or SQLCipher.
/// Source: <https://www.sqlite.org/wal.html#walresetbug>, read 2026-11.
pub(crate) async fn assert_engine() -> Result<(), OpenError> {
    // it is part of this program
    static LINKED: OnceCell<()> = OnceCell::const_new();
    LINKED.get_or_try_init(ask_engine).await.copied()
}

async fn ask_engine() -> Result<(), OpenError> {
    let mut connection = SqliteConnectOptions::new()
        .in_memory(true)
        .disable_statement_logging()
        .connect()
        .await
        .map_err(StoreError::from)?;
    let version: String =
        sqlx::query_scalar("SELECT sqlite_version()").fetch_one(&mut connection).await.map_err(StoreError::from)?;
    let search: bool = sqlx::query_scalar("SELECT sqlite_compileoption_used('ENABLE_FTS5')")
        .fetch_one(&mut connection)
        .await
        .map_err(StoreError::from)?;
    // Both settings hold for the whole process, and so for attached databases. SQLCipher's log would go to standard error.
    // SHA-256 is part of the file format: current processors compute it in hardware, unlike the default SHA-512.
    let settings = "PRAGMA cipher_log_level = NONE; PRAGMA cipher_default_hmac_algorithm = HMAC_SHA256";
    sqlx::query(settings).execute(&mut connection).await.map_err(StoreError::from)?;
    // plain SQLite would ignore a key without an error
    let cipher = sqlx::query("PRAGMA cipher_version").fetch_optional(&mut connection).await;
    let encrypts = cipher.map_err(StoreError::from)?.is_some();
    let _ = connection.close().await;
    if is_repaired(&version) && search && encrypts { Ok(()) } else { Err(OpenError::OldEngine { found: version }) }
}

fn is_repaired(version: &str) -> bool {
    let mut numbers = version.split('.').map(|number| number.parse::<u32>().unwrap_or(0));
    let mut next = || numbers.next().unwrap_or(0);
    match (next(), next(), next()) {
        (3, 44, patch) => patch >= 6,
        (3, 50, patch) => patch >= 7,
        version => version >= (3, 51, 3),
    }
}

/// Asks the connection whether it took the settings that durability rests on.
pub(crate) async fn assert_settings(connection: &DatabaseConnection) -> Result<(), OpenError> {
    let pool = connection.get_sqlite_connection_pool();
    let expected = [
        ("synchronous", "PRAGMA synchronous", 2..=2),
        ("fullfsync", "PRAGMA fullfsync", 1..=1),
        ("checkpoint_fullfsync", "PRAGMA checkpoint_fullfsync", 1..=1),
        ("foreign_keys", "PRAGMA foreign_keys", 1..=1),
        ("busy_timeout", "PRAGMA busy_timeout", 5_000..=i64::MAX),
        ("mmap_size", "PRAGMA mmap_size", 0..=0),
        ("trusted_schema", "PRAGMA trusted_schema", 0..=0),
    ];
    let journal: String = sqlx::query_scalar("PRAGMA journal_mode").fetch_one(pool).await.map_err(StoreError::from)?;
    if journal != "wal" {
        return Err(OpenError::Unsupported { setting: "the write-ahead log" });
    }
    for (setting, question, right) in expected {
        // a build without mmap answers nothing, which is as good as 0
        let value: Option<i64> = sqlx::query_scalar(question).fetch_optional(pool).await.map_err(StoreError::from)?;
        if !right.contains(&value.unwrap_or(0)) {
            return Err(OpenError::Unsupported { setting });
        }
    }
    Ok(())
}

/// SQLite's own check of every table and index. Writes nothing: a read-only connection cannot move the log.
///
/// Table by table, because over a whole file SQLite also reads the full-text index word by word, which takes ten times as
/// long as all the rest. Its pages are checked here, its words when they are used: it can be made anew from the posts.
pub(crate) async fn check(options: SqliteConnectOptions) -> Result<(), OpenError> {
    let mut connection = options.read_only(true).connect().await.map_err(damaged)?;
    let result = quick_check(&mut connection).await;
    let _ = connection.close().await;
    result
}

async fn quick_check(connection: &mut SqliteConnection) -> Result<(), OpenError> {
    let question = "SELECT said.quick_check FROM sqlite_schema AS one, pragma_quick_check(one.name) AS said \
                    WHERE one.type = 'table' AND one.rootpage > 0 AND said.quick_check <> 'ok' LIMIT 1";
    let said: Option<String> = sqlx::query_scalar(question).fetch_optional(connection).await.map_err(damaged)?;
    said.map_or(Ok(()), |said| Err(OpenError::Corrupt(Damage::Check(said))))
}

pub(crate) fn damaged(error: impl Into<StoreError>) -> OpenError {
    match error.into() {
        StoreError::Corrupt => OpenError::Corrupt(Damage::Check("the structure cannot be read".to_owned())),
        StoreError::DiskFull => OpenError::DiskFull,
        other => OpenError::Store(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_repaired_engines_are_used() {
        for good in ["3.51.3", "3.52.0", "3.60.1", "4.0.0", "3.50.7", "3.44.6"] {
            assert!(is_repaired(good), "{good}");
        }
        for bad in ["3.51.2", "3.50.4", "3.49.9", "3.44.5", "3.7.0", "", "x.y"] {
            assert!(!is_repaired(bad), "{bad}");
        }
    }

    #[tokio::test]
    async fn the_switch_to_wal_waits_for_another_writer() {
        let dir = tempfile::tempdir().unwrap();
        let database = dir.path().join("new.db");
        let mut other = options(&database).create_if_missing(true).connect().await.unwrap();
        sqlx::raw_sql("CREATE TABLE t (a); BEGIN IMMEDIATE").execute(&mut other).await.unwrap();
        let mut writer = Writer::new(database, None);
        let mut connecting = std::pin::pin!(writer.connection());
        let early = tokio::time::timeout(Duration::from_millis(300), &mut connecting).await;
        assert!(early.is_err(), "it should still be waiting: {early:?}");
        other.close().await.unwrap();
        assert_settings(&connecting.await.unwrap()).await.unwrap();
    }

    #[tokio::test]
    async fn the_linked_engine_is_good_enough() {
        assert_engine().await.unwrap();
    }

    #[tokio::test]
    async fn the_linked_engine_parses_a_statement_once() {
        let mut connection = SqliteConnectOptions::new().in_memory(true).connect().await.unwrap();
        let asked = sqlx::query_scalar("SELECT sqlite_compileoption_used('ENABLE_QPSG')");
        let plans_stay: bool = asked.fetch_one(&mut connection).await.unwrap();
        assert!(plans_stay, "`.cargo/config.toml` was not read when it was built");
    }
}
