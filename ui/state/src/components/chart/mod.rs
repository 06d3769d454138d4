pub mod frame;
pub mod number;

pub use number::{Unit, decimal, signed_percent};
