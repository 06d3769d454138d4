use std::path::{Path, PathBuf};
use std::sync::{Arc, PoisonError, RwLock};

use encryption::Key;
use jiff::Timestamp;
use sqlx::sqlite::SqliteConnectOptions;
use tokio::sync::Mutex;

use crate::error::{Damage, OpenError, StoreError};
use crate::open::connect::{self, Writer};
use crate::open::files::DATABASE;
use crate::open::lock::ProfileLock;
use crate::open::place::Warning;
use crate::open::sound;
use crate::readers::{Readers, Watch};

/// An open profile. Cheap to share behind an `Arc`; all methods take `&self`.
#[derive(Debug)]
pub struct Store {
    pub(crate) dir: PathBuf,
    pub(crate) writer: Mutex<Writer>,
    pub(crate) readers: Readers,
    pub(crate) watch: Mutex<Watch>,
    /// `None` while the database is plain.
    key: RwLock<Option<Key>>,
    warnings: Vec<Warning>,
    /// When the whole database was last read through.
    checked_at: Timestamp,
    /// Held until the store is dropped: files are not moved from under it.
    pub(crate) lock: Arc<ProfileLock>,
}

impl Store {
    pub(crate) fn new(
        dir: PathBuf,
        writer: Writer,
        key: Option<Key>,
        warnings: Vec<Warning>,
        lock: ProfileLock,
        checked_at: Timestamp,
    ) -> Self {
        let readers = Readers::new(connect::readers(&dir.join(DATABASE), key.as_ref()));
        let (writer, key, lock) = (Mutex::new(writer), RwLock::new(key), Arc::new(lock));
        Self { dir, writer, readers, watch: Mutex::default(), key, warnings, checked_at, lock }
    }

    pub(crate) fn key(&self) -> Option<Key> {
        self.key.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn set_key(&self, key: Option<Key>) {
        *self.key.write().unwrap_or_else(PoisonError::into_inner) = key;
    }

    /// For another connection to the database.
    pub(crate) fn options(&self) -> SqliteConnectOptions {
        connect::keyed(connect::options(&self.dir.join(DATABASE)), self.key().as_ref())
    }

    /// The folder of the profile.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// What is questionable about the place the profile lies in.
    pub fn warnings(&self) -> &[Warning] {
        &self.warnings
    }

    /// [`Store::end`], and lets go of the files.
    #[boxed::boxed]
    pub async fn close(self) {
        self.end().await;
    }

    /// Ends all connections once nobody uses them; the last one moves the log into the database. A store that is only dropped is as
    /// safe, and leaves that work and a look at the whole database to the next start.
    #[boxed::boxed]
    pub async fn end(&self) {
        self.writer.lock().await.discard().await;
        self.watch.lock().await.close().await;
        let _ = self.readers.pool().await.clone().close().await;
        if StoreError::is_doubtful() {
            sound::forget(&self.dir);
        } else {
            sound::note(&self.dir, self.checked_at);
        }
    }

    /// [`Store::end`] for a profile that this process opens again: the lock is released, and late writes fail.
    #[boxed::boxed]
    pub async fn retire(&self) {
        self.writer.lock().await.retired = true;
        self.end().await;
        let _ = self.lock.release();
    }

    /// Frees the page caches of the connections that are idle. It waits for no query and no write.
    #[boxed::boxed]
    pub async fn release_memory(&self) {
        if let Ok(writer) = self.writer.try_lock()
            && let Some(connection) = writer.connected()
        {
            connect::shrink(connection).await;
        }
        connect::shrink(&*self.readers.pool().await).await;
    }

    /// A number that stays as long as nothing in the database is changed, by this program or another.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn change(&self) -> Result<i64, StoreError> {
        let mut watch = self.watch.lock().await;
        let connection = match watch.connection.clone() {
            Some(connection) => connection,
            None => connect::watching(&self.dir.join(DATABASE), self.key().as_ref()).await?,
        };
        let pool = watch.connection.insert(connection).get_sqlite_connection_pool();
        // it tells a connection of the others alone, so this one writes nothing: sqlite.org/pragma.html#pragma_data_version
        let version: i64 = sqlx::query_scalar("PRAGMA data_version").fetch_one(pool).await?;
        Ok(watch.offset + version)
    }

    /// Reads the whole database, word by word, and says whether it is sound: structure, indexes, references between
    /// records. A damaged search index is made anew.
    ///
    /// # Errors
    /// [`OpenError::Corrupt`] with SQLite's words.
    #[boxed::boxed]
    pub async fn verify(&self) -> Result<(), OpenError> {
        let tables = connect::check(self.options()).await;
        let mut whole = self.integrity().await?;
        if tables.is_ok() && whole.is_some() {
            self.rebuild_search().await?;
            whole = self.integrity().await?;
        }
        if let Some(said) = whole {
            return Err(OpenError::Corrupt(Damage::Check(said)));
        }
        let readers = self.readers.pool().await;
        let pool = readers.get_sqlite_connection_pool();
        let dangling = sqlx::query("PRAGMA foreign_key_check").fetch_optional(pool).await.map_err(StoreError::from)?;
        match dangling {
            Some(_) => Err(OpenError::Corrupt(Damage::Check("a record names one that is not there".to_owned()))),
            None => tables,
        }
    }

    async fn integrity(&self) -> Result<Option<String>, StoreError> {
        let readers = self.readers.pool().await;
        let pool = readers.get_sqlite_connection_pool();
        let said: String = sqlx::query_scalar("PRAGMA integrity_check(1)").fetch_one(pool).await?;
        Ok((said != "ok").then_some(said))
    }
}
