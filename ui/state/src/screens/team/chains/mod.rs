pub mod covers;
pub mod drawn;
pub mod texts;
