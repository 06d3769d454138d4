pub mod address;
pub mod connect;
pub mod limits;
pub mod service;
pub mod texts;
pub mod ways;
