//! Converts databases between plain SQLite and SQLCipher. A checked copy replaces the original in one rename.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use encryption::Key;
use sea_orm::{ConnectionTrait, DatabaseConnection};

use crate::Store;
use crate::error::{OpenError, StoreError};
use crate::open::connect::{self, Writer};
use crate::open::files::{self, BACKUPS, COMPANIONS, DAMAGED, DATABASE, beside};
use crate::open::lock::{self, Exclusive, ProfileLock};
use crate::open::peek::{APPLICATION, key_for};
use crate::open::{backup, migrate};

/// A query may belong to a task that also waits to write, so the conversion gives up eventually.
const READ_WAIT: Duration = Duration::from_secs(20);

/// How a database is stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    Plain,
    Encrypted,
}

impl Form {
    fn key(self, key: &Key) -> Option<&Key> {
        (self == Self::Encrypted).then_some(key)
    }
}

/// A profile's database files. No backup is made while this exists.
#[derive(Debug)]
pub struct DatabaseFiles {
    pub main: PathBuf,
    /// Backups and other complete copies.
    pub copies: Vec<PathBuf>,
    /// Damaged files, which SQLite may be unable to read.
    pub set_aside: Vec<PathBuf>,
    _no_backup: ProfileLock,
}

impl DatabaseFiles {
    /// The copy that is kept when a workspace moves to an always-on machine.
    pub const BEFORE_MOVE: &str = "before-move.db";

    /// Waits for a running backup, and deletes the partial copies that killed processes left.
    ///
    /// # Errors
    /// The folder can't be read.
    #[boxed::boxed]
    pub async fn of(dir: &Path) -> Result<Self, OpenError> {
        let _no_backup = backup::wait_for_lock(dir).await?;
        let (main, before_move) = (dir.join(DATABASE), dir.join(Self::BEFORE_MOVE));
        for partial in [&main, &before_move].into_iter().flat_map(|path| Self::with_journals(&Self::partial_copy(path)))
        {
            files::remove_if_there(&partial)?;
        }
        if dir.join(BACKUPS).exists() {
            backup::remove_unfinished(&dir.join(BACKUPS))?;
        }
        let backups = Store::backups(dir)?.into_iter().map(|backup| backup.path);
        let copies = backups.chain(before_move.exists().then_some(before_move)).collect();
        let mut set_aside = Vec::new();
        for folder in entries(dir)? {
            if folder.file_name().is_some_and(|name| name.to_string_lossy().starts_with(DAMAGED)) && folder.is_dir() {
                set_aside.extend(entries(&folder)?.into_iter().filter(|path| path.is_file()));
            }
        }
        Ok(Self { main, copies, set_aside, _no_backup })
    }

    /// Where a database's converted copy is written.
    pub fn partial_copy(database: &Path) -> PathBuf {
        beside(database, ".new")
    }

    /// A database and the journals that it may have.
    pub fn with_journals(database: &Path) -> Vec<PathBuf> {
        COMPANIONS.into_iter().chain([""]).map(|suffix| beside(database, suffix)).collect()
    }
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>, OpenError> {
    let listed = std::fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    listed.map_err(OpenError::io(folder))
}

impl Store {
    /// Whether the database is encrypted right now.
    pub fn is_encrypted(&self) -> bool {
        self.key().is_some()
    }

    /// Makes other processes wait to open the profile until the result is dropped.
    ///
    /// # Errors
    /// [`OpenError::InUse`] if another process has it open.
    #[boxed::boxed]
    pub async fn exclusive(&self) -> Result<Exclusive, OpenError> {
        let lock = self.lock.clone();
        tokio::task::spawn_blocking(move || Exclusive::take(lock)).await.unwrap_or(Err(OpenError::InUse))
    }

    /// Converts the open database. Reads continue and writes wait. No other process may have it open: see [`Store::exclusive`].
    ///
    /// # Errors
    /// The disk is full or fails, or the database is damaged. The store stays usable.
    #[boxed::boxed]
    pub async fn convert(&self, key: &Key, form: Form) -> Result<(), OpenError> {
        let mut writer = self.writer.lock().await;
        let (database, from, to) = (self.dir.join(DATABASE), self.key(), form.key(key));
        if from.is_some() == to.is_some() {
            return Ok(());
        }
        let copy = Converted::export(&database, from.as_ref(), to).await?;

        let idle = async { (self.readers.replace().await, self.watch.lock().await) };
        let (mut readers, mut watch) = tokio::time::timeout(READ_WAIT, idle).await.map_err(|_| StoreError::Busy)?;
        writer.discard().await;
        watch.close().await;
        let _ = readers.clone().close().await;
        lock::bar_older_releases(&self.dir, true);
        let replaced = copy.replace(&database, from.as_ref()).await;
        let current = if replaced.is_ok() { to.cloned() } else { from };
        lock::bar_older_releases(&self.dir, current.is_some());
        *writer = Writer::new(database.clone(), current.clone());
        // the writer first, because it turns the write-ahead log back on
        let connected = writer.connection().await;
        *readers = connect::readers(&database, current.as_ref());
        self.set_key(current);
        replaced?;
        files::sync_dir(&self.dir)?;
        Ok(connected.map(drop)?)
    }

    /// Converts a database that nobody has open, unless it has that form already.
    ///
    /// # Errors
    /// The disk is full or fails, or [`OpenError::Corrupt`]. Its content is then unchanged.
    #[boxed::boxed]
    pub async fn convert_file(database: &Path, key: &Key, form: Form) -> Result<(), OpenError> {
        connect::assert_engine().await?;
        let (from, to) = (key_for(database, Some(key))?, form.key(key));
        if from.is_some() == to.is_some() {
            // a plain file with a damaged header looks encrypted
            return connect::header(database, from, false).await.map(drop);
        }
        Converted::export(database, from, to).await?.replace(database, from).await?;
        database.parent().map_or(Ok(()), files::sync_dir)
    }
}

/// A copy in the other form, which is deleted unless it replaces the original.
struct Converted(PathBuf);

impl Converted {
    async fn export(database: &Path, from: Option<&Key>, to: Option<&Key>) -> Result<Self, OpenError> {
        let copy = Self(DatabaseFiles::partial_copy(database));
        files::make_private_file(&copy.0)?;
        let source = connect::single(connect::keyed(connect::options(database), from)).await;
        let source = source.map_err(connect::damaged)?;
        let exported = export(&source, &copy.0, to).await;
        let _ = source.close().await;
        exported.map_err(connect::damaged)?;
        connect::check(connect::keyed(connect::still(&copy.0), to)).await?;
        files::sync_file(&copy.0)?;
        Ok(copy)
    }

    async fn replace(self, database: &Path, key: Option<&Key>) -> Result<(), OpenError> {
        // SQLite would apply the original's log to the copy. Leaving WAL mode merges and deletes the log, and is refused
        // while another connection is open.
        let options = connect::keyed(connect::options(database), key).pragma("journal_mode", "DELETE");
        let begun = Instant::now();
        let last = loop {
            match connect::single(options.clone()).await {
                Err(StoreError::Busy) if begun.elapsed() < connect::BUSY => {}
                Err(StoreError::Busy) => return Err(OpenError::InUse),
                result => break result?,
            }
        };
        let _ = last.close().await;
        disk::rename(&self.0, database).map_err(OpenError::io(database))
    }
}

impl Drop for Converted {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

async fn export(source: &DatabaseConnection, target: &Path, key: Option<&Key>) -> Result<(), StoreError> {
    attach(source, target, "target", key).await?;
    // `sqlcipher_export` leaves out the header's fields
    let schema = migrate::version(source).await?;
    let script = format!(
        "PRAGMA target.journal_mode = OFF; PRAGMA target.synchronous = OFF; SELECT sqlcipher_export('target'); \
         PRAGMA target.user_version = {schema}; PRAGMA target.application_id = {APPLICATION}; DETACH target"
    );
    // it also reports every failure under the generic code, with SQLite's message
    source.execute_unprepared(&script).await.map(drop).map_err(|error| match error.to_string() {
        message if message.contains("disk is full") => StoreError::DiskFull,
        message if message.contains("malformed") => StoreError::Corrupt,
        _ => error.into(),
    })
}

/// Attaches another database, with the driver itself: SeaORM traces a statement's values.
pub(crate) async fn attach(
    connection: &DatabaseConnection,
    path: &Path,
    name: &str,
    key: Option<&Key>,
) -> Result<(), StoreError> {
    let (path, key) = (path.to_string_lossy().into_owned(), key.map(connect::raw_key).unwrap_or_default());
    let query = sqlx::query("ATTACH ? AS ? KEY ?").bind(path).bind(name.to_owned()).bind(key);
    Ok(query.execute(connection.get_sqlite_connection_pool()).await.map(drop)?)
}
