//! The features that use a model: the assistant, facts, semantic search and the tools for agents.

pub mod ai;
pub mod dates;
mod facts;
mod photo_groups;
pub mod photos;
mod questions;
pub mod semantic_search;
mod shared_id;
pub mod tools;

// only its handlers are used
use engine_accounts as _;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
