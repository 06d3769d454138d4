//! What updating a calendar involves besides moves: which event is which, new titles, and the calendar's time zone.

pub(crate) mod identity;
pub(crate) mod renames;
mod rezone;

pub use self::renames::{Rename, moves, renames};
pub use self::rezone::in_zone;
pub use crate::ical::own_zone::own_zone;
