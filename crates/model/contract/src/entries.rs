//! What stands in the calendar beside the posts. [`crate::calendar::Calendar`] carries it.

use domain::entry::{Entry, EntryText};
use domain::id::EntryId;
use serde::{Deserialize, Serialize};

/// Adds a calendar note, or edits the one that `entry` names.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveEntry {
    pub entry: Option<EntryId>,
    pub text: EntryText,
    /// What the writer changed it from: with it only what differs is written, and what others wrote since stays.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<EntryText>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntrySaved {
    pub entry: Entry,
    pub undo: Option<u64>,
}

/// Deletes a calendar note.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteEntry {
    pub entry: EntryId,
}
