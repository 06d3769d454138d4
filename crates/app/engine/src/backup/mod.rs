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

use encryption::hex;

pub(crate) use self::problem::failure;
pub(crate) use self::schedule::run;
pub(crate) use self::swap::finish_restore;
pub(crate) use self::task::State;
use crate::blocking::blocking;

/// Held during a backup, a test or a restore, and while the workspace is encrypted or decrypted.
pub(crate) const LOCK: &str = "workspace-backup.lock";
