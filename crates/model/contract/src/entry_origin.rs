//! Whether a note in the calendar is stored or computed. This module isn't part of the offered API.

use domain::entry::{Entry, EntryText};
use domain::id::EntryId;
use domain::owners::Owners;
use jiff::Timestamp;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EntryOrigin {
    /// Somebody wrote it, and it can be edited.
    Stored,
    /// It shows a holiday or an event of a persona's dates, and has no record.
    Computed,
}

impl EntryOrigin {
    pub fn of(entry: &Entry) -> Self {
        if entry.created_at == never_stored() { Self::Computed } else { Self::Stored }
    }
}

/// A note whose origin is [`EntryOrigin::Computed`].
pub fn computed_entry(id: EntryId, text: EntryText, owners: Owners) -> Entry {
    Entry { id, text, deleted: false, owners, created_at: never_stored(), updated_at: never_stored() }
}

/// The released `Entry` can't get a field for its origin, and callers of 0.5.0 recognise a computed one by this date.
const fn never_stored() -> Timestamp {
    Timestamp::UNIX_EPOCH
}
