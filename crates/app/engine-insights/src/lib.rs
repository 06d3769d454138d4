//! What to post and when: trends, listening, best times and recommendations.

pub mod best_times;
pub mod listening;
pub mod recommendations;
pub mod trends;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
