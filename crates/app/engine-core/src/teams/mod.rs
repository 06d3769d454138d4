//! The profile of an organisation and its server: what is sent, what is taken, and what is done when the two know different
//! histories.

mod approvals;
mod bring;
mod commands;
mod entrust;
mod exchange;
mod files;
pub mod history;
mod keep;
mod keeper;
mod line;
pub mod link;
mod listen;
pub mod members;
pub(crate) mod notices;
mod once;
mod phone;
mod presence;
mod purge;
mod receive;
pub mod sample;
pub(crate) mod shared;
pub(crate) mod sign_in;
mod team;
#[cfg(test)]
mod tests;
mod written;

pub use exchange::{Device, Exchanged, NotExchanged, Remote, Trouble, exchange, look_ahead};

pub use files::{fetch, refused as refused_files, share};
pub(crate) use keep::keep;
pub(crate) use keeper::{KnownTeam, Teams};
pub use link::failure;
pub(crate) use purge::compact_later;
pub(crate) use team::Team;

use crate::engine::Engine;

/// Within the own profile, a folder for each organisation.
pub(crate) const FOLDER: &str = "teams";

/// The name of the organisation whose profile this is; empty before the first exchange.
pub(crate) async fn name_of(engine: &Engine) -> String {
    engine.organisation().await.map(|organisation| organisation.name).unwrap_or_default()
}
