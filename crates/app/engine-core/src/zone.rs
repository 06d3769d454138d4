//! The time zone of the computer while the program runs.

use std::time::Duration;

use crate::ports::Clock;

/// How often is looked whether it is another one.
const PATIENCE: Duration = Duration::from_secs(60);

/// Tells of it when the computer's zone is another one: somebody travels.
pub(crate) async fn watch(clock: &dyn Clock, tell: impl Fn()) {
    let mut zone = clock.zone();
    loop {
        clock.sleep(PATIENCE).await;
        let here = clock.zone();
        if here != zone {
            zone = here;
            tell();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;
    use std::collections::VecDeque;
    use std::sync::Mutex;

    use futures::FutureExt as _;
    use jiff::Timestamp;

    use super::*;

    /// Each look finds the computer in the next of these zones; after the last one nobody looks any more.
    #[derive(Debug)]
    struct Journey(Mutex<VecDeque<&'static str>>);

    #[boxed::async_impl]
    impl Clock for Journey {
        fn now(&self) -> Timestamp {
            Timestamp::UNIX_EPOCH
        }
        fn uptime(&self) -> Duration {
            Duration::ZERO
        }
        async fn sleep(&self, _: Duration) {
            let over = self.0.lock().unwrap().is_empty();
            if over {
                std::future::pending::<()>().await;
            }
        }
        fn zone(&self) -> String {
            self.0.lock().unwrap().pop_front().unwrap().to_owned()
        }
    }

    #[test]
    fn another_zone_of_the_computer_is_told_once() {
        let journey = Journey(Mutex::new(["Europe/Oslo", "Europe/Oslo", "Asia/Tokyo", "Asia/Tokyo"].into()));
        let told = Cell::new(0);
        assert_eq!(watch(&journey, || told.set(told.get() + 1)).now_or_never(), None);
        assert_eq!(told.get(), 1);
    }
}
