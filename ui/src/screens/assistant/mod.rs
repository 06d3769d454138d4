//! The assistant outside Compose: its settings, "Plan my week", and the parts that Compose shares with them.

pub(super) mod job;
mod local;
mod plan;
mod privacy;
mod provider;
mod rating;
mod settings;
mod setup;
mod suggestion;
mod text_models;

pub use self::job::{ModelRequest, Streaming};
pub use self::local::Installing;
pub use self::plan::PlanWeekButton;
pub use self::settings::AiSettings;
pub use self::setup::{ModelSetup, ModelSetup as SetUpNotice};
pub use self::suggestion::{Assisted, destination, failure, is_usable, verdict};
