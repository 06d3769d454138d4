//! Runs plug-ins in a sandbox. A module can only compute and ask for HTTP requests; this crate decides which are sent, and adds the
//! login. The interpreter stays private, so that no other crate compiles its generic code.

mod auth;
pub mod catalogue;
pub mod conformance;
mod connection;
mod destination;
mod error;
mod http;
pub mod limits;
mod manifest;
mod markdown;
mod output;
mod package;
mod plugin;
mod redact;
mod sandbox;
mod scope;
mod session;
mod tools;

pub use connection::Connection;
pub use destination::Outcome;
pub use error::{Failure, PackageError, Violation};
pub use manifest::{Permission, parse_manifest, permissions, validate};
pub use package::{EXTENSION, pack, unpack};
pub use plugin::Plugin;
pub use plugin_sdk::{self as sdk, manifest::Manifest};
pub use session::Session;
