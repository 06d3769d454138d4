pub mod range;
pub mod texts;
