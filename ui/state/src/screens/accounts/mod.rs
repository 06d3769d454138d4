pub mod address;
pub mod carriers;
pub mod connecting;
pub mod limits;
pub mod service;
pub mod texts;
