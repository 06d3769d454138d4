pub mod publishing;
pub mod servers;
pub mod texts;
pub mod updates;
