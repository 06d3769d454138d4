//! Writing and planning posts: the calendar, queues, ideas, campaigns, undo and exports.

pub mod audiences;
pub mod campaigns;
pub mod changes;
mod comments;
mod contacts;
pub mod dates;
mod edits;
mod emoji;
mod entries;
pub mod export;
mod guests;
pub mod ideas;
mod instagram_grid;
mod owners;
mod persona_summaries;
mod personas;
pub mod posts;
pub mod queues;
mod snippets;
mod trash;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
