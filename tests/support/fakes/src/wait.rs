//! Waiting for something to become true, with an end.

use std::fmt::Debug;
use std::time::{Duration, Instant};

/// Pauses between polls. They start at 5 ms, because most conditions are met at once, and double up to 100 ms.
#[derive(Debug)]
pub struct Backoff(Duration);

impl Default for Backoff {
    fn default() -> Self {
        Self(Duration::from_millis(5))
    }
}

impl Backoff {
    pub fn pause(&mut self) {
        std::thread::sleep(self.0);
        self.0 = (self.0 * 2).min(Duration::from_millis(100));
    }
}

/// Polls until `look` answers. Returns `None` if it hasn't within `patience`.
pub fn poll<T>(patience: Duration, mut look: impl FnMut() -> Option<T>) -> Option<T> {
    let (begun, mut backoff) = (Instant::now(), Backoff::default());
    loop {
        let found = look();
        if found.is_some() || begun.elapsed() >= patience {
            return found;
        }
        backoff.pause();
    }
}

/// Asks again and again until `look` answers; gives up after `patience`.
///
/// # Panics
/// It did not happen: the message says what was waited for.
#[track_caller]
pub fn until<T>(what: &str, patience: Duration, look: impl FnMut() -> Option<T>) -> T {
    let Some(found) = poll(patience, look) else { panic!("waited {} s in vain until {what}", patience.as_secs()) };
    found
}

/// Looks again and again until what is seen is `wanted`; gives up after `patience`.
///
/// # Panics
/// It did not happen: the message says what was seen last.
#[track_caller]
pub fn until_is<W: Debug + ?Sized, S: Debug + PartialEq<W>>(
    what: &str,
    wanted: &W,
    patience: Duration,
    mut look: impl FnMut() -> S,
) {
    let (begun, mut backoff) = (Instant::now(), Backoff::default());
    loop {
        let seen = look();
        if seen == *wanted {
            return;
        }
        let waited = patience.as_secs();
        assert!(begun.elapsed() < patience, "waited {waited} s in vain: {what} is {seen:?} and not {wanted:?}");
        backoff.pause();
    }
}
