//! The keyring of the system, asked so that nothing can hang on it.

use std::fmt;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use engine::ports::{Keyring, KeyringError};
use tokio::sync::Notify;
use zeroize::Zeroizing;

/// The name under which entries stand in the keyring.
pub(crate) const SERVICE: &str = "app.sendoff.desktop";
/// How long an answer is waited for. A person who is asked to unlock may need longer: the question stays on the screen, and the next
/// call gets its answer.
const PATIENCE: Duration = Duration::from_secs(10);
/// A keyring that never answers holds a thread for each call; more than these are not started.
const MOST_WAITING: usize = 4;

/// What a call waits for, told to the one who waits.
#[derive(Debug, Default)]
pub(crate) struct Stage(AtomicBool);

impl Stage {
    /// From here on the system asks a person to unlock the keyring.
    #[cfg_attr(windows, allow(dead_code, reason = "Credential Manager asks nobody"))]
    pub(crate) fn unlocking(&self) {
        self.0.store(true, Ordering::Release);
    }

    fn is_unlocking(&self) -> bool {
        self.0.load(Ordering::Acquire)
    }
}

type Key = Zeroizing<Vec<u8>>;

/// A key that came after its caller had stopped waiting. Asking again would prompt again, if the user allowed it only once.
#[derive(Default)]
struct Late {
    /// With the name of its entry.
    key: Mutex<Option<(String, Key)>>,
    arrived: Notify,
}

impl Late {
    fn key(&self) -> MutexGuard<'_, Option<(String, Key)>> {
        self.key.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self, entry: &str) -> Option<Key> {
        self.key().take_if(|(name, _)| name == entry).map(|(_, key)| key)
    }
}

impl fmt::Debug for Late {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Late").finish_non_exhaustive()
    }
}

/// Secret Service, Keychain or Credential Manager. Each call may take up to ten seconds: do not make one on a thread that others need.
#[derive(Debug, Clone)]
pub struct SystemKeyring {
    patience: Duration,
    waiting: Arc<AtomicUsize>,
    late: Arc<Late>,
}

impl Default for SystemKeyring {
    fn default() -> Self {
        Self { patience: PATIENCE, waiting: Arc::default(), late: Arc::default() }
    }
}

impl SystemKeyring {
    /// With another patience than ten seconds.
    #[must_use]
    pub fn with_patience(patience: Duration) -> Self {
        Self { patience, ..Self::default() }
    }

    /// Waits until the user answers a prompt that a `get` had given up on. The next `get` returns that key.
    pub async fn answered_late(&self) {
        self.late.arrived.notified().await;
    }

    fn read(
        &self,
        entry: &str,
        get: impl FnOnce(&str, &Stage) -> Result<Option<Key>, KeyringError> + Send + 'static,
    ) -> Result<Option<Key>, KeyringError> {
        if let Some(key) = self.late.take(entry) {
            return Ok(Some(key));
        }
        let (asked, answered, late) = (entry.to_owned(), entry.to_owned(), Arc::clone(&self.late));
        let keep = move |key: Option<Key>| {
            if let Some(key) = key {
                *late.key() = Some((answered, key));
                late.arrived.notify_one();
            }
        };
        self.ask_or_keep(move |stage| get(&asked, stage), keep)
    }

    fn ask<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Stage) -> Result<T, KeyringError> + Send + 'static,
    ) -> Result<T, KeyringError> {
        self.ask_or_keep(work, drop)
    }

    /// `keep` gets an answer that comes too late.
    fn ask_or_keep<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Stage) -> Result<T, KeyringError> + Send + 'static,
        keep: impl FnOnce(T) + Send + 'static,
    ) -> Result<T, KeyringError> {
        if self.waiting.fetch_add(1, Ordering::AcqRel) >= MOST_WAITING {
            self.waiting.fetch_sub(1, Ordering::AcqRel);
            return Err(KeyringError::NoAnswer);
        }
        let leaving = Leaving(Arc::clone(&self.waiting));
        let stage = Arc::new(Stage::default());
        // without a buffer, an answer is either taken or comes back
        let (answer, answered) = mpsc::sync_channel(0);
        let worker = {
            let stage = Arc::clone(&stage);
            move || {
                let _leaving = leaving;
                if let Err(mpsc::SendError(Ok(late))) = answer.send(work(&stage)) {
                    keep(late);
                }
            }
        };
        thread::Builder::new()
            .name("keyring".to_owned())
            .spawn(worker)
            .map_err(|error| KeyringError::Other(error.to_string()))?;
        match answered.recv_timeout(self.patience) {
            Ok(result) => result,
            Err(RecvTimeoutError::Timeout) if stage.is_unlocking() => Err(KeyringError::Locked),
            Err(RecvTimeoutError::Timeout) => Err(KeyringError::NoAnswer),
            Err(RecvTimeoutError::Disconnected) => Err(KeyringError::Other("its client stopped".to_owned())),
        }
    }
}

impl Keyring for SystemKeyring {
    fn get(&self, entry: &str) -> Result<Option<Zeroizing<Vec<u8>>>, KeyringError> {
        self.read(entry, crate::os::keyring::get)
    }

    fn set(&self, entry: &str, key: &[u8]) -> Result<(), KeyringError> {
        self.late.take(entry);
        let (entry, key) = (entry.to_owned(), Zeroizing::new(key.to_vec()));
        self.ask(move |stage| crate::os::keyring::set(&entry, &key, stage))
    }

    fn delete(&self, entry: &str) -> Result<(), KeyringError> {
        self.late.take(entry);
        let entry = entry.to_owned();
        self.ask(move |stage| crate::os::keyring::delete(&entry, stage))
    }
}

/// Counts a call out, also when it panics.
struct Leaving(Arc<AtomicUsize>);

impl Drop for Leaving {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::AcqRel);
    }
}

#[cfg(test)]
mod tests;
