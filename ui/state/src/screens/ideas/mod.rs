pub mod card;
pub mod editor;
pub mod texts;
