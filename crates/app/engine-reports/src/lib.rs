//! Reports, and the brand that they carry.

mod brand;
pub mod reports;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
