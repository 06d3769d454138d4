//! The assistant outside Compose: its settings, and the parts that Compose shares with them.

pub(super) mod job;
mod local;
mod paste;
mod privacy;
mod provider;
mod rating;
mod settings;
mod setup;
mod sign_in;
mod suggestion;
mod text_models;
mod weekly;
mod who_writes;
mod writer;

pub use self::job::{ModelRequest, Streaming};
pub use self::local::Installing;
pub use self::paste::ChatPaste;
pub use self::settings::AiSettings;
pub use self::suggestion::{Assisted, failure, is_usable, verdict};
pub use self::weekly::WeeklyOffer;
pub use self::who_writes::WhoWrites;
pub use self::writer::{Purpose, Who, Writer, WriterControl, WriterFailure, WriterNeeded, use_writer};
