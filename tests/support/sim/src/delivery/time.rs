//! Simulated time, in milliseconds since a scenario's beginning.

use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use async_trait::async_trait;
use engine::ports::Clock;
use jiff::Timestamp;
use tokio::sync::oneshot;

use crate::BEGIN;

pub const SECOND: i64 = 1_000;
pub const MINUTE: i64 = 60 * SECOND;
pub const NEVER: i64 = i64::MAX;

pub fn timestamp(at: i64) -> Timestamp {
    Timestamp::from_microsecond(BEGIN + at * 1_000).unwrap_or_default()
}

pub fn parse(text: &str) -> Option<i64> {
    Some((text.parse::<Timestamp>().ok()?.as_microsecond() - BEGIN) / 1_000)
}

pub fn millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_micros().div_ceil(1_000)).unwrap_or(NEVER)
}

/// The true time, and how far the computers' and the network's clocks are ahead of it.
#[derive(Debug, Clone, Default)]
pub struct Time {
    now: Arc<AtomicI64>,
    computer_error: Arc<AtomicI64>,
    network_error: Arc<AtomicI64>,
}

impl Time {
    pub fn now(&self) -> i64 {
        self.now.load(Ordering::Relaxed)
    }

    pub fn advance_to(&self, at: i64) {
        self.now.fetch_max(at, Ordering::Relaxed);
    }

    pub fn set_errors(&self, computers: i64, network: i64) {
        self.computer_error.store(computers, Ordering::Relaxed);
        self.network_error.store(network, Ordering::Relaxed);
    }

    /// What a computer finds when it compares its clock with the network's.
    pub fn network_ahead(&self) -> i64 {
        self.network_error.load(Ordering::Relaxed) - self.computer_error.load(Ordering::Relaxed)
    }

    /// Takes a millisecond, so that no two requests or commands have the same time.
    pub fn tick(&self) -> i64 {
        self.now.fetch_add(1, Ordering::Relaxed) + 1
    }
}

/// A process's clock. Its timers fire only when the simulator wakes them, so a long step is like a suspend.
#[derive(Debug)]
pub struct Timers {
    pub time: Time,
    waiting: Mutex<Vec<(i64, oneshot::Sender<()>)>>,
}

impl Timers {
    pub fn new(time: Time) -> Self {
        Self { time, waiting: Mutex::default() }
    }

    /// Wakes the earliest timer that was due by `at`. Returns whether there was one.
    pub fn wake_next(&self, at: i64) -> bool {
        let mut waiting = self.waiting.lock().unwrap_or_else(PoisonError::into_inner);
        waiting.retain(|(_, timer)| !timer.is_closed());
        let due = waiting.iter().enumerate().filter(|(_, (due, _))| *due <= at).min_by_key(|(_, (due, _))| *due);
        due.map(|(index, _)| index).is_some_and(|index| waiting.remove(index).1.send(()).is_ok())
    }
}

#[async_trait]
impl Clock for Timers {
    fn now(&self) -> Timestamp {
        timestamp(self.time.now() + self.time.computer_error.load(Ordering::Relaxed))
    }

    fn uptime(&self) -> Duration {
        Duration::from_millis(self.time.now().unsigned_abs())
    }

    async fn sleep(&self, duration: Duration) {
        let (timer, woken) = oneshot::channel();
        let due = self.time.now().saturating_add(millis(duration).max(1));
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner).push((due, timer));
        // the sender lives as long as `self`
        let _ = woken.await;
    }

    fn zone(&self) -> String {
        "UTC".to_owned()
    }
}
