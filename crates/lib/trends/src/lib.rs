//! Finds rising topics: reads the sources' responses, keeps their history, detects bursts and matches topics. No I/O and no clock.
//!
//! Times are seconds since 1970.

mod assess;
pub mod burst;
mod history;
pub mod source;
pub mod words;

pub use assess::{Period, Signal, Watch, assess};
pub use history::{Example, History, Mention, Reading, Topic};

pub const HOUR_S: i64 = 60 * 60;
pub const DAY_S: i64 = 24 * HOUR_S;
