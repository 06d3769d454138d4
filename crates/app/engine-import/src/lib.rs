//! Imports of posts and of figures.

mod import;
mod metrics_import;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
