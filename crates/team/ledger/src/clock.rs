//! Time as an argument, so that tests can let months pass.

use std::fmt;

use jiff::Timestamp;

/// The wall clock. Everything that expires is judged by it.
pub trait Clock: Send + Sync + fmt::Debug {
    fn now(&self) -> Timestamp;

    /// Milliseconds since 1970, as the database keeps times.
    fn millis(&self) -> i64 {
        self.now().as_millisecond()
    }
}
