//! The engine: use cases, the publisher and everything that needs more than one record. It knows the world only through
//! [`ports`], and it changes state only by mutations that [`domain::apply`] decides.

mod ai;
mod approvals;
mod audiences;
mod automations;
mod avatars;
mod best_times;
mod brand;
mod connect;
mod deep_link;
mod dispatch;
mod documents;
mod emoji;
mod engine;
mod errors;
mod export;
mod feed;
mod files;
mod handlers;
mod host;
mod images;
mod import;
mod lines;
mod locks;
mod metrics;
mod metrics_import;
mod network;
mod plans;
pub mod ports;
mod privacy;
mod publisher;
mod recommendations;
mod recurrence;
mod reports;
pub mod sample;
mod series;
mod sessions;
mod settings;
mod sso;
#[cfg(feature = "failpoints")]
mod stop;
pub mod teams;
mod thumbnails;
mod transfers;
mod trends;
mod vault;
mod videos;
mod zone;

pub use dispatch::read as read_request;
pub use host::{Host, Idle, Options, Repair, repair};
