pub mod hosting;
pub mod texts;
