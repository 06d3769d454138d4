//! What is written to files or read from them, while somebody waits for it.

use serde::{Deserialize, Serialize};

/// How far the export or the import is that this window began last.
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

/// Stops what this window has begun; nothing stays of it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CancelTransfer {}
