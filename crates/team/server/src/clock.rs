//! Time as an argument, so that tests can let months pass.

use jiff::Timestamp;
pub use ledger::Clock;

/// The clock of the machine.
#[derive(Debug, Clone, Copy)]
pub struct SystemClock;

impl Clock for SystemClock {
    #[allow(clippy::disallowed_methods)] // the one place where the server reads the clock
    fn now(&self) -> Timestamp {
        Timestamp::now()
    }
}
