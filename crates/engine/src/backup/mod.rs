//! Encrypted, incremental backups of a workspace and its organisations. docs/backup.md describes the format.

mod commands;
mod create;
mod location;
mod problem;
mod prune;
mod repository;
mod restore;
mod schedule;
mod swap;
mod task;

use contract::ApiError;

pub(crate) use self::problem::failure;
pub(crate) use self::schedule::run;
pub(crate) use self::swap::finish_restore;
pub(crate) use self::task::State;
use crate::errors::internal;

/// Held during a backup, a test or a restore, and while the workspace is encrypted or decrypted.
pub(crate) const LOCK: &str = "workspace-backup.lock";

async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, ApiError> {
    tokio::task::spawn_blocking(work).await.map_err(|error| internal(&error))
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
