//! What is written to files or read from them, while somebody waits for it.

use serde::{Deserialize, Serialize};

/// The progress of the last export or import that this window started.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TransferProgress {}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferState {
    /// Files that are done.
    pub done: u32,
    /// All of them; 0 as long as that is not known.
    pub all: u32,
}

/// Cancels that export or import. Nothing of it is kept.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CancelTransfer {}
