//! A note beside the database: when it was last read through, and how it was left since. One that was closed in order and touched
//! by nobody is not read through at every start: that takes the processor from the first screen.

use std::fs::{self, Metadata};
use std::io::Write;
use std::path::Path;
use std::time::UNIX_EPOCH;

use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::files::{self, CHECKED, DATABASE, beside};

/// A disk can forget what nobody touches.
const AGAIN: SignedDuration = SignedDuration::from_hours(7 * 24);

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Note {
    checked_at: Timestamp,
    /// Bytes.
    size: u64,
    /// Nanoseconds since 1970.
    changed_at: u64,
}

/// When the database was last checked, if nothing but its own program has written to it since and that was not long ago.
pub(crate) fn checked_at(dir: &Path, now: Timestamp) -> Option<Timestamp> {
    let path = dir.join(CHECKED);
    let note: Note = serde_json::from_slice(&fs::read(&path).ok()?).ok()?;
    let (size, changed_at) = left(dir)?;
    let same = (note.size, note.changed_at) == (size, changed_at);
    // a file system counts time in steps: within that of the note somebody could have written after it
    let settled = changed_at < nanoseconds(&fs::metadata(&path).ok()?)?;
    let age = now.duration_since(note.checked_at);
    (same && settled && !age.is_negative() && age < AGAIN).then_some(note.checked_at)
}

/// The database was closed in order. Without the note the next start checks it, so that no failure here matters.
pub(crate) fn note(dir: &Path, checked_at: Timestamp) {
    let Some((size, changed_at)) = left(dir) else { return };
    let Ok(text) = serde_json::to_vec(&Note { checked_at, size, changed_at }) else { return };
    let written = files::make_private_file(&dir.join(CHECKED)).map(|mut file| file.write_all(&text));
    if !matches!(written, Ok(Ok(()))) {
        tracing::info!("the database will be checked at the next start");
    }
}

/// Makes the next start check the database. A failing disk changes neither its size nor its time.
pub(crate) fn forget(dir: &Path) {
    fs::remove_file(dir.join(CHECKED)).ok();
}

/// Size and time of a database with nothing beside it that is still to come in.
fn left(dir: &Path) -> Option<(u64, u64)> {
    let database = dir.join(DATABASE);
    if files::COMPANIONS.iter().any(|suffix| beside(&database, suffix).exists()) {
        return None;
    }
    let facts = fs::metadata(&database).ok()?;
    Some((facts.len(), nanoseconds(&facts)?))
}

fn nanoseconds(facts: &Metadata) -> Option<u64> {
    facts.modified().ok()?.duration_since(UNIX_EPOCH).ok()?.as_nanos().try_into().ok()
}
