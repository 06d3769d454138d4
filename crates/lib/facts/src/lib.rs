//! A persona's facts: reads them from files, finds the passages about a topic, and finds the statements that contradict them.
//! No I/O and no model. Where it isn't clear that a statement and a fact are about the same thing, it reports nothing.

mod avoid;
mod check;
mod claims;
mod clauses;
mod hours;
mod index;
mod item;
mod lines;
mod list;
pub mod page_state;
mod passages;
mod prices;
mod questions;
pub mod read;
mod replaced;
mod repriced;
mod subject;
mod table;
pub mod values;
mod words;

pub use self::check::{Conflict, ConflictKind, uses};
pub use self::index::{Index, Replaced, Replacement, Source};
pub use self::passages::Passage;
pub use self::replaced::replaced_values;
pub use self::repriced::Repriced;
