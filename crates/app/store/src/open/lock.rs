//! The lock file: shared while a store is open, alone while a database is made, upgraded or moved.
//!
//! It keeps whole-file operations apart. Who may *publish* is decided by leases and fences in the database, not here.

use std::fs::{File, OpenOptions, TryLockError};
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use crate::error::OpenError;
use crate::open::files::LOCK;

const SOON: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub(crate) struct ProfileLock {
    file: File,
}

impl ProfileLock {
    pub(crate) fn new(dir: &Path) -> Result<Self, OpenError> {
        let path = dir.join(LOCK);
        match Self::named(dir, LOCK) {
            Err(OpenError::Io { source, .. }) if source.kind() == io::ErrorKind::PermissionDenied && path.exists() => {}
            opened => return opened,
        }
        // NFS grants an exclusive lock only on a file that is open for writing
        bar_older_releases(dir, false);
        let writable = Self::named(dir, LOCK);
        bar_older_releases(dir, true);
        writable.or_else(|_| Ok(Self { file: File::open(&path).map_err(OpenError::io(&path))? }))
    }

    pub(crate) fn named(dir: &Path, name: &str) -> Result<Self, OpenError> {
        let path = dir.join(name);
        let mut options = OpenOptions::new();
        options.read(true).write(true).create(true).truncate(false);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        Ok(Self { file: options.open(&path).map_err(OpenError::io(path))? })
    }

    /// Takes the profile alone, or says that somebody else has it open.
    pub(crate) fn alone(&self) -> Result<(), OpenError> {
        match self.file.try_lock() {
            Ok(()) => Ok(()),
            Err(TryLockError::WouldBlock) => Err(OpenError::InUse),
            Err(TryLockError::Error(error)) => tolerate(error),
        }
    }

    /// Like [`ProfileLock::alone`], for somebody who has just closed it: a program that ends lets go a moment later.
    /// Blocks for half a second at most.
    pub(crate) fn alone_soon(&self) -> Result<(), OpenError> {
        let begun = Instant::now();
        loop {
            match self.alone() {
                Err(OpenError::InUse) if begun.elapsed() < SOON => std::thread::sleep(SOON / 20),
                done => return done,
            }
        }
    }

    pub(crate) fn wait_alone(&self) -> Result<(), OpenError> {
        self.file.lock().or_else(tolerate)
    }

    /// Takes the profile together with others; waits while one has it alone, which is a matter of an upgrade.
    pub(crate) fn shared(&self) -> Result<(), OpenError> {
        self.file.lock_shared().or_else(tolerate)
    }

    pub(crate) fn release(&self) -> Result<(), OpenError> {
        const ERROR_LOCK_VIOLATION: i32 = 33;
        const ERROR_NOT_LOCKED: i32 = 158;
        self.file.unlock().or_else(|error| match error.raw_os_error() {
            // How Wine and Windows say that no lock is left. Wine always does, because Rust unlocks twice.
            Some(ERROR_LOCK_VIOLATION | ERROR_NOT_LOCKED) if cfg!(windows) => Ok(()),
            _ => tolerate(error),
        })
    }
}

/// Closing alone does not let go while a child that another thread is starting has a copy of the file.
impl Drop for ProfileLock {
    fn drop(&mut self) {
        // it goes with the last copy then
        let _ = self.release();
    }
}

/// An open store's lock, held exclusively until this is dropped.
#[derive(Debug)]
pub struct Exclusive(Arc<ProfileLock>);

impl Exclusive {
    pub(crate) fn take(lock: Arc<ProfileLock>) -> Result<Self, OpenError> {
        // Windows can't change a lock's kind in place
        lock.release()?;
        let exclusive = Self(lock);
        exclusive.0.alone_soon()?;
        Ok(exclusive)
    }
}

impl Drop for Exclusive {
    fn drop(&mut self) {
        let _ = self.0.release();
        if let Err(error) = self.0.shared() {
            tracing::warn!(%error, "the profile's lock was lost");
        }
    }
}

/// Releases 0.1 and 0.2 take an encrypted database for a damaged one, and offer to start with an empty one. They open the lock file
/// for writing before they move anything, so a read-only lock file stops them.
pub(crate) fn bar_older_releases(dir: &Path, barred: bool) {
    let path = dir.join(LOCK);
    let Ok(mut permissions) = path.metadata().map(|file| file.permissions()) else { return };
    if permissions.readonly() != barred {
        #[cfg(unix)]
        std::os::unix::fs::PermissionsExt::set_mode(&mut permissions, if barred { 0o400 } else { 0o600 });
        #[cfg(not(unix))]
        permissions.set_readonly(barred);
        // some file systems have no permissions
        let _ = std::fs::set_permissions(path, permissions);
    }
}

/// File systems without locks exist; SQLite's own locks and the checks remain.
fn tolerate(error: io::Error) -> Result<(), OpenError> {
    match error.kind() {
        io::ErrorKind::Unsupported => Ok(()),
        _ => Err(OpenError::io(LOCK)(error)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_let_go_although_somebody_has_a_copy_of_its_file() {
        let dir = tempfile::tempdir().unwrap();
        let lock = ProfileLock::new(dir.path()).unwrap();
        lock.shared().unwrap();
        let _of_a_child = lock.file.try_clone().unwrap();
        drop(lock);
        ProfileLock::new(dir.path()).unwrap().alone().unwrap();
    }
}
