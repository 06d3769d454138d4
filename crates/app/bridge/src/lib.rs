//! What lies between the interface and the engine, wherever the interface runs: in the window, or in a browser (ADR 194).
//!
//! It reads calls, opens the workspace and keeps the events that a page hasn't fetched yet. It knows neither Tauri nor HTTP.

mod bounds;
mod call;
mod commands;
mod events;
mod program;

pub use bounds::{largest_request, too_large};
pub use call::{Call, malformed};
pub use commands::ShellCommand;
pub use events::{Happened, News, asks_for_a_window, everything_changed, next_event};
pub use program::{Program, Remedy};
