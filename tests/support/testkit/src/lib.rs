//! What the stories are made of: people with accounts at real servers, their devices, a browser that follows a script, and
//! everything that goes wrong between them.
//!
//! Stories are plain functions; whatever is asynchronous inside runs on one runtime of this crate.

pub mod blog;
pub mod catalogue;
pub mod clock;
pub mod device;
pub mod film;
pub mod ghost;
pub mod gotosocial;
pub mod inboxes;
pub mod inside;
pub mod machine;
pub mod model;
pub mod older;
pub mod picture;
pub mod platforms;
pub mod plugin_services;
pub mod prism;
pub mod programs;
pub mod responses;
pub mod services;
pub mod sites;
pub mod stripe;
pub mod synapse;
pub mod teams;
pub mod text_models;
pub mod wat_plugins;
#[cfg(unix)]
pub mod window;
pub mod wordpress;
pub mod writers;
pub mod x;

pub use clock::HandClock;
pub use device::{Device, Failure};
pub use fakes::{app_view, browser, http, people, postgres, process, proxy, s3, scripted, servers, tinyproxy, wait};
pub use http::block_on;
pub use people::{BlueskyPerson, PASSWORD};
pub use proxy::{Asked, Fault, Proxy};
pub use servers::{Mastodon, Pds};
pub use suite;
pub use teams::TeamServer;
pub use wait::{until, until_is};
