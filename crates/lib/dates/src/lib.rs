//! Holidays and iCalendar events: their days, what changed between two copies of a calendar, and which posts that outdates.

pub mod changes;
pub mod holidays;
pub mod ical;
pub mod mentions;
pub mod updates;
pub mod wording;

locale::texts! { "engine-": dates }
