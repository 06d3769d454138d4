//! The assistant outside Compose: its settings, and the parts that Compose shares with them.

pub(super) mod job;
mod local;
mod privacy;
mod provider;
mod rating;
mod settings;
mod setup;
mod suggestion;
mod text_models;

pub use self::job::{ModelRequest, Streaming};
pub use self::local::Installing;
pub use self::settings::AiSettings;
pub use self::setup::ModelSetup;
pub use self::suggestion::{Assisted, destination, failure, is_usable, verdict};
