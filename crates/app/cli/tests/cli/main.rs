//! The command line as a process.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod describe;
mod import;
mod program;
mod reference;
