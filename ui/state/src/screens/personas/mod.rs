pub mod editing;
pub mod texts;
