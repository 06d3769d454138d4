//! Plans a week without a writer: the passages that a person can start from, and which topic a slot gets. No model and no I/O.

mod choose;
mod passages;
pub mod piece;

pub use choose::{Recent, choose, related};
pub use passages::{FactText, photo_of, topics_of_facts};
