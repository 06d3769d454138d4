//! Puts a restored workspace in place. One rename commits it, and every step after that can be repeated after a crash.

use std::path::Path;
use std::{fs, io};

use contract::ApiError;
use jiff::Timestamp;

use crate::errors::storage_io;
use crate::files::remove_workspace;
use crate::locks::FileLock;

pub const STAGING: &str = "restore.new";
const READY: &str = "restore.ready";
/// Names the folder for the replaced files, until all of them are in it.
const SET_ASIDE: &str = "set-aside";
/// Logs, locks, models and the window's data stay.
const REPLACED: [&str; 16] = [
    "sendoff.db",
    "sendoff.db-wal",
    "sendoff.db-shm",
    "sendoff.db-journal",
    "checked.json",
    "vault.json",
    "vault.copy.json",
    "vault.spare.json",
    "encryption.json",
    super::STATUS,
    "before-move.db",
    "backups",
    "media",
    "avatars",
    "teams",
    "machine",
];

fn move_all(from: &Path, to: &Path) -> io::Result<()> {
    for name in REPLACED.into_iter().filter(|name| from.join(name).exists()) {
        fail::fail_point!("restore-swap");
        disk::rename(from.join(name), to.join(name))?;
    }
    disk::sync_folder(to).and_then(|()| disk::sync_folder(from))
}

pub fn commit(profile: &Path, now: Timestamp) -> io::Result<()> {
    let (staging, aside) = (profile.join(STAGING), format!("before-restore-{}", now.as_millisecond()));
    crate::files::replace(&staging.join(SET_ASIDE), aside.as_bytes())?;
    disk::rename(staging, profile.join(READY))?;
    disk::sync_folder(profile)
}

fn finish(profile: &Path, ready: &Path) -> io::Result<()> {
    let _one_process = FileLock::take_blocking(&profile.join("restore.lock"))?;
    if !ready.exists() {
        return Ok(());
    }
    let marker = ready.join(SET_ASIDE);
    if marker.exists() {
        // the database is empty, but the vault and media may belong to a damaged one that was set aside
        let aside = profile.join(fs::read_to_string(&marker)?);
        fs::create_dir_all(&aside)?;
        move_all(profile, &aside)?;
        for name in REPLACED.into_iter().filter(|name| name.starts_with("sendoff.db") || *name == "checked.json") {
            fs::remove_file(aside.join(name)).ok();
        }
        // fails unless it is empty
        fs::remove_dir(aside).ok();
        fs::remove_file(marker)?;
        disk::sync_folder(ready)?;
    }
    move_all(ready, profile)?;
    // the workspace is complete, so leftovers must not keep it from opening
    if let Err(error) = remove_workspace(ready) {
        tracing::warn!(%error, "a restore's temporary folder was not deleted");
    }
    Ok(())
}

/// Completes a committed restore, or deletes an interrupted one. Runs before the workspace is opened.
pub(crate) fn finish_restore(profile: &Path) -> Result<(), ApiError> {
    let (staging, ready) = (profile.join(STAGING), profile.join(READY));
    if staging.exists()
        && let Ok(Some(_unused)) = FileLock::try_take(&profile.join(super::LOCK))
    {
        remove_workspace(&staging).ok();
    }
    if ready.exists() { finish(profile, &ready).map_err(|error| storage_io(&error)) } else { Ok(()) }
}
