//! The engine: use cases, the publisher and everything that needs more than one record. It knows the world only through
//! [`ports`], and it changes state only by mutations that [`domain::apply`] decides.

extern crate self as engine_core;

mod accounts;
mod ai;
mod api;
mod approvals;
mod at_rest;
mod attachments;
mod audiences;
mod automations;
mod avatars;
mod backup;
mod best_times;
mod blocking;
mod brand;
mod campaigns;
mod changes;
mod comments;
mod connect;
mod connection_check;
mod contacts;
mod deep_link;
mod dispatch;
mod documents;
mod edits;
mod emoji;
mod engine;
mod entries;
mod errors;
mod events;
mod export;
mod facts;
mod feed;
mod files;
mod host;
mod ideas;
mod images;
mod import;
mod inbox;
mod instagram_grid;
mod library;
mod lines;
mod listening;
mod locks;
mod machine;
mod metrics;
mod metrics_import;
mod network;
mod personas;
mod plans;
mod plugins;
pub mod ports;
mod posts;
mod privacy;
mod program;
mod publisher;
mod queues;
mod recommendations;
mod recurrence;
mod replies;
mod reports;
pub mod sample;
mod semantic_search;
mod series;
mod services;
mod sessions;
mod settings;
mod snippets;
mod sorting;
mod sso;
#[cfg(feature = "failpoints")]
mod stop;
pub mod teams;
mod texts;
mod thumbnails;
pub mod tools;
mod transfers;
mod trash;
mod trends;
mod vault;
mod videos;
mod zone;

pub use connection_check::{ReadBack, test_image};
pub use dispatch::read as read_request;
pub use host::{Host, Idle, Launcher, Options, Repair, repair};

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
