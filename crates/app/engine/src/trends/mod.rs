//! Trends: polls the sources, stores their history and answers what is rising. The statistics are in the `trends` crate.

mod alarms;
mod commands;
mod list;
mod poll;
mod stored;
mod texts;

pub(crate) use alarms::Alarm;
pub(crate) use poll::{record, watch};
