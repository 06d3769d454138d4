//! The engine's core: workspaces, the vault, accounts, the publisher and team sync, with the features that these depend on.
//! Its public items serve the other engine crates and may change. Programs use the crate `engine` (ADR 149).

// the path by which `#[handler]` names this crate
extern crate self as engine_core;

mod accounts;
pub mod alarms;
mod api;
mod approvals;
pub mod at_rest;
pub mod attachments;
pub mod avatars;
pub mod blocking;
mod connect;
mod deep_link;
pub mod dispatch;
pub mod documents;
pub mod edits;
pub mod engine;
pub mod errors;
pub mod events;
pub mod feed;
mod file_texts;
pub mod files;
pub mod host;
pub mod images;
pub mod inbox;
mod library;
pub mod lines;
pub mod locks;
mod machine;
pub mod metrics;
mod model_access;
pub mod network;
mod owners;
mod personas;
mod plans;
pub mod plugins;
pub mod ports;
mod privacy;
mod program;
mod proxy;
pub mod publisher;
mod recurrence;
pub mod replies;
pub mod reposts;
pub mod restore;
mod series;
mod services;
pub mod sessions;
pub mod settings;
mod sorting;
mod sso;
mod stay_awake;
#[cfg(feature = "failpoints")]
mod stop;
pub mod teams;
pub mod texts;
pub mod thumbnails;
pub mod transfers;
pub mod vault;
pub mod videos;
mod zone;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
