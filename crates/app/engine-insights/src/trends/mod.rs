//! Trends: polls the sources, stores their history and answers what is rising. The statistics are in the `trends` crate.

pub mod alarms;
mod commands;
pub mod list;
mod poll;
mod stored;
pub(crate) mod texts;

pub use alarms::Alarm;
pub(crate) use commands::trend_draft;
pub use poll::{record, watch};
