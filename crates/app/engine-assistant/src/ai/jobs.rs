//! Running requests and downloads: their progress, and cancelling them.
//!
//! The window asks for the next revision and the call waits for it. So a word is shown as soon as it arrives, a slow window skips
//! revisions instead of queueing them, and no draft text is broadcast as an event.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use contract::ApiError;
use contract::assistant::{CancelModelJob, Progress, WatchModelJob};
use contract::models::ModelFault;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use tokio::sync::watch;

use super::{State, bad_request};

#[derive(Debug, Default)]
pub(super) struct Jobs {
    numbered: Mutex<BTreeMap<u32, Slot>>,
    closing: watch::Sender<bool>,
}

#[derive(Debug)]
struct Slot {
    progress: watch::Receiver<Progress>,
    cancelled: Arc<watch::Sender<bool>>,
}

/// A job is over when this is dropped.
#[derive(Debug)]
pub struct Job<'a> {
    jobs: &'a Jobs,
    number: Option<u32>,
    progress: watch::Sender<Progress>,
    cancelled: Arc<watch::Sender<bool>>,
}

impl Jobs {
    fn numbered(&self) -> MutexGuard<'_, BTreeMap<u32, Slot>> {
        self.numbered.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A job without a number can't be watched, and ends early only when the program does.
    pub(super) fn begin(&self, number: Option<u32>) -> Result<Job<'_>, ApiError> {
        let (progress, watched) = watch::channel(Progress { revision: 1, ..Progress::default() });
        let cancelled = Arc::new(watch::Sender::new(false));
        if let Some(number) = number {
            match self.numbered().entry(number) {
                Entry::Occupied(_) => return Err(bad_request("A job with this number is already running.")),
                Entry::Vacant(free) => free.insert(Slot { progress: watched, cancelled: Arc::clone(&cancelled) }),
            };
        }
        Ok(Job { jobs: self, number, progress, cancelled })
    }

    pub(super) fn is_running(&self, number: u32) -> bool {
        self.numbered().contains_key(&number)
    }

    pub(super) fn cancel_all(&self) {
        self.closing.send_replace(true);
    }
}

impl<'a> Job<'a> {
    /// Only a job with a number can be watched and cancelled.
    pub fn begin(engine: &'a Engine, number: Option<u32>) -> Result<Self, ApiError> {
        State::of(engine).jobs.begin(number)
    }

    pub fn report(&self, change: impl FnOnce(&mut Progress)) {
        self.progress.send_modify(|progress| {
            change(progress);
            progress.revision += 1;
        });
    }

    /// Empties the job's text, and follows the next answer.
    pub fn arriving(&self) -> Arriving {
        self.report(|progress| progress.text.clear());
        Arriving(self.progress.subscribe())
    }

    /// Runs `work` until it ends or the job is cancelled. Cancelling drops it, which closes its connection.
    pub async fn run<T>(&self, work: impl Future<Output = Result<T, ApiError>>) -> Result<T, ApiError> {
        tokio::select! {
            biased;
            () = raised(self.cancelled.subscribe()) => Err(ModelFault::Cancelled.into()),
            () = raised(self.jobs.closing.subscribe()) => Err(ModelFault::Cancelled.into()),
            result = work => result,
        }
    }
}

/// A model's answer while it arrives. It starts again if the request is repeated.
#[derive(Debug)]
pub struct Arriving(watch::Receiver<Progress>);

impl Arriving {
    pub fn so_far(&self) -> String {
        self.0.borrow().text.clone()
    }

    /// Waits until the text changes, and returns all of it.
    pub async fn more(&mut self) -> String {
        if self.0.changed().await.is_err() {
            std::future::pending::<()>().await;
        }
        self.so_far()
    }
}

async fn raised(mut flag: watch::Receiver<bool>) {
    // the sender outlives the job
    let _ = flag.wait_for(|raised| *raised).await;
}

impl Drop for Job<'_> {
    fn drop(&mut self) {
        if let Some(number) = self.number {
            self.jobs.numbered().remove(&number);
        }
    }
}

#[handler]
async fn watch_model_job(call: &Call, command: WatchModelJob) -> Result<Option<Progress>, ApiError> {
    let watched = State::of(&call.engine).jobs.numbered().get(&command.job).map(|slot| slot.progress.clone());
    let Some(mut watched) = watched else { return Ok(None) };
    let newer = watched.wait_for(|progress| progress.revision > command.after).await;
    Ok(newer.ok().map(|progress| progress.clone()))
}

#[handler]
async fn cancel_model_job(call: &Call, command: CancelModelJob) -> Result<(), ApiError> {
    if let Some(slot) = State::of(&call.engine).jobs.numbered().get(&command.job) {
        slot.cancelled.send_replace(true);
    }
    Ok(())
}
