//! Lets a model use the other features: Ask, and the tools that it shares with the MCP server.

pub mod ask;
mod claude_bundle;
pub mod tools;

// only its handlers are used
use engine_accounts as _;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
