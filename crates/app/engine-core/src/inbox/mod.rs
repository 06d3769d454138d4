//! The inbox: collecting messages, sharing them, and working through conversations (ADR 128).

mod access;
mod accounts;
mod background;
mod collect;
mod forget;
mod ingest;
mod list;
mod notices;
mod presence;
mod sync;
mod tables;
mod thread;
mod undo;
mod update;
mod vectors;
mod view;

use contract::{ApiError, Code};
use domain::job::DAY_S;

pub use self::accounts::sources;
pub(crate) use self::background::{keep, keep_shared, notice_others};
pub(crate) use self::sync::{CURSOR, SYNC_LOCK, share, share_after_erasure, share_quietly};

pub(crate) fn invalid(field: &str, message: impl Into<String>) -> ApiError {
    ApiError { path: Some(field.to_owned()), ..ApiError::new(Code::BadRequest, message) }
}
