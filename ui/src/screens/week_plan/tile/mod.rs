//! The parts of one post's tile, which [`super::card`] puts together.

pub mod ask;
pub mod caption;
pub mod change_lines;
pub mod checked;
mod offer;
mod photos;
pub mod picture;
mod popover;
pub mod reel;
pub mod time;
pub mod versions;
mod words;
