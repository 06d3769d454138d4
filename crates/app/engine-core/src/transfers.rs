//! Exports and imports under way: how far each is, and whether it is still wanted.

use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use contract::transfers::TransferState;
use contract::{ApiError, Code};
use tokio::sync::watch;

/// Those of one profile, each with the window that waits for it.
#[derive(Debug, Default)]
pub struct Transfers(Mutex<Vec<(u64, Arc<Transfer>)>>);

#[derive(Debug)]
pub struct Transfer {
    done: AtomicU32,
    all: AtomicU32,
    stop: watch::Sender<bool>,
}

/// A transfer that is over when nobody holds this any more.
#[derive(Debug)]
pub struct Running<'a> {
    transfers: &'a Transfers,
    pub transfer: Arc<Transfer>,
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        self.transfers.all().retain(|(_, other)| !Arc::ptr_eq(other, &self.transfer));
    }
}

fn stopped() -> ApiError {
    ApiError::new(Code::Stopped, "Cancelled. Nothing was saved.")
}

impl Transfers {
    fn all(&self) -> MutexGuard<'_, Vec<(u64, Arc<Transfer>)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn begin(&self, caller: u64) -> Running<'_> {
        let (done, all, stop) = (AtomicU32::new(0), AtomicU32::new(0), watch::Sender::new(false));
        let transfer = Arc::new(Transfer { done, all, stop });
        self.all().push((caller, Arc::clone(&transfer)));
        Running { transfers: self, transfer }
    }

    pub fn state(&self, caller: u64) -> Option<TransferState> {
        let all = self.all();
        let (_, last) = all.iter().rev().find(|(other, _)| *other == caller)?;
        Some(TransferState { done: last.done.load(Ordering::Relaxed), all: last.all.load(Ordering::Relaxed) })
    }

    pub fn cancel(&self, caller: u64) {
        for (_, transfer) in self.all().iter().filter(|(other, _)| *other == caller) {
            transfer.stop.send_replace(true);
        }
    }
}

impl Transfer {
    /// So many files are to come or to go.
    pub fn expect(&self, files: usize) {
        self.done.store(0, Ordering::Relaxed);
        self.all.store(u32::try_from(files).unwrap_or(u32::MAX), Ordering::Relaxed);
    }

    /// One of them is done.
    pub fn step(&self) {
        self.done.fetch_add(1, Ordering::Relaxed);
    }

    /// # Errors
    /// The person stopped it.
    pub fn wanted(&self) -> Result<(), ApiError> {
        if *self.stop.borrow() { Err(stopped()) } else { Ok(()) }
    }

    /// Waits until the person stops it, and says so.
    pub async fn stopped(&self) -> ApiError {
        // the sender lives as long as this does
        let _ = self.stop.subscribe().wait_for(|stop| *stop).await;
        stopped()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_window_stops_what_it_began() {
        let transfers = Transfers::default();
        let (mine, theirs) = (transfers.begin(1), transfers.begin(2));
        mine.transfer.expect(3);
        mine.transfer.step();
        assert_eq!(transfers.state(1), Some(TransferState { done: 1, all: 3 }));
        transfers.cancel(1);
        assert_eq!(mine.transfer.wanted().unwrap_err().code, Code::Stopped);
        assert_eq!(theirs.transfer.wanted(), Ok(()));
        drop(mine);
        assert_eq!((transfers.state(1), transfers.state(2)), (None, Some(TransferState::default())));
    }
}
