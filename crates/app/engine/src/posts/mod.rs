//! Writing, scheduling and listing posts.

mod cards;
mod commands;
mod join;
mod language;
mod many;
mod people;
pub(crate) mod reading;
mod repeats;
mod upcoming;
pub(crate) mod versions;
mod zones;
