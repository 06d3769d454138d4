//! The server for teams: people, their devices and sessions, and the HTTP surface that other parts are mounted into.
//!
//! The seams for those parts: [`database::Database`] with its [`on!`](crate::on) macro, [`policy::Signed`] as an argument of
//! handlers, [`error::Error`], and [`router::Row`], which gives a route its policy and its bounds.

pub mod access;
pub mod address;
pub mod alerts;
pub mod app;
pub mod at_rest;
pub mod authorize;
pub mod automations;
pub mod backup;
mod brand;
pub mod clock;
pub mod config;
pub mod database;
mod description;
pub mod entrusted;
pub mod error;
pub mod extract;
pub mod factor;
pub mod guests;
pub mod housekeeping;
pub mod id;
mod inbox;
pub mod keys;
pub mod limits;
mod living;
pub mod machine;
pub mod mail;
pub mod media;
pub mod metrics;
pub mod observe;
pub mod operator;
mod organisation_apps;
pub mod organisations;
pub mod people;
pub mod plans;
pub mod policy;
pub mod privacy;
pub mod random;
mod relay;
pub mod rest;
pub mod router;
pub mod serve;
pub mod server;
pub mod sessions;
pub mod sso;
mod stall;
pub mod start;
mod status;
mod texts;
mod throttle;
mod typed;
pub mod verify;
pub mod webhooks;
mod witness;
