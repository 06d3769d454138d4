//! Devices of several people and their server, the real ones, with a line between them that loses, repeats and interrupts, servers
//! that come back from a backup, and laptops that are copied, restored and ended at any moment. One number tells the whole story:
//! the same seed gives the same trace.
//!
//! The server's store is memory, the desks' databases are real ones, and time is a figure. Publishers and the network are models that take
//! the real steps at the server, with posts of one part; threads and clocks that are set are in `crates/model/domain/tests/domain/machine`.
//!
//! Those are the sync scenarios. The [`delivery`] scenarios run the whole engine.

mod approvals;
mod check;
pub mod delivery;
mod desk;
mod disk;
mod line;
mod network;
mod office;
pub mod planning;
mod random;
mod story;

pub use office::BEGIN;
pub use story::{Ended, Seen, run};

/// A folder in memory, if this system has such a place.
///
/// # Errors
/// It can't be made.
pub fn temporary_folder() -> std::io::Result<tempfile::TempDir> {
    let memory = std::path::Path::new("/dev/shm");
    if memory.is_dir() { tempfile::tempdir_in(memory) } else { tempfile::tempdir() }
}
