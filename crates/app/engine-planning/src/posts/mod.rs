//! Writing, scheduling and listing posts.

pub mod cards;
mod commands;
mod first_comment;
mod hashtags;
mod join;
mod language;
pub mod many;
mod people;
pub mod policies;
pub(crate) mod reading;
pub mod repeats;
mod upcoming;
pub(crate) mod versions;
pub mod views;
mod zones;
