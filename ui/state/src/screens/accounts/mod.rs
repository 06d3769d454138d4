pub mod address;
pub mod carriers;
pub mod connecting;
pub mod connection_check;
pub mod limits;
pub mod service;
pub mod texts;
