//! Saved searches and competitors. The lists are documents; what is read for them stays on this computer.

mod access;
mod collect;
mod competitors;
mod history;
mod searches;
mod stored;

pub use self::collect::watch;
pub use self::history::History;
pub use self::stored::{State, put};
