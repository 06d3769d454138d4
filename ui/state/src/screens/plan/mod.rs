pub mod money;
pub mod texts;
