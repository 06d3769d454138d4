//! The progress of each persona's planning in this process, and cancelling it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use contract::models::ModelFault;
use contract::week_plan::{CancelDraftWeek, PlanRun};
use contract::{ApiError, Origin, Tag};
use domain::id::PersonaId;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use tokio::sync::watch;

use super::persona_of;

#[derive(Debug, Default)]
struct Runs(Mutex<BTreeMap<PersonaId, Arc<Run>>>);

#[derive(Debug, Default)]
pub(super) struct Run {
    /// Held for a whole `draft_week`.
    pub planning: tokio::sync::Mutex<()>,
    /// Held from choosing a topic until its draft is stored, so that no two drafts get the same one.
    pub choosing: tokio::sync::Mutex<()>,
    cancelled: watch::Sender<()>,
    progress: Mutex<Option<PlanRun>>,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(super) fn all(engine: &Engine) -> Vec<PlanRun> {
    lock(&engine.state::<Runs>().0).values().filter_map(|run| lock(&run.progress).clone()).collect()
}

impl Run {
    pub(super) fn of(engine: &Engine, persona: PersonaId) -> Arc<Self> {
        Arc::clone(lock(&engine.state::<Runs>().0).entry(persona).or_default())
    }

    pub(super) fn cancellation(&self) -> Cancellation {
        Cancellation(self.cancelled.subscribe())
    }

    /// Forgets why the last run stopped, because its posts have come another way.
    pub(super) fn settle(&self) {
        if let Some(progress) = lock(&self.progress).as_mut() {
            progress.stopped = None;
        }
    }

    pub(super) fn start<'a>(&'a self, engine: &'a Engine, persona: PersonaId) -> Progress<'a> {
        let started = PlanRun {
            persona,
            running: true,
            from: None,
            weeks: None,
            week: None,
            step: None,
            done: 0,
            total: 0,
            writing: None,
            shortfall: None,
            stopped: None,
        };
        *lock(&self.progress) = Some(started);
        let progress = Progress { run: self, engine };
        progress.report(|_| ());
        progress
    }
}

/// The run is over when this is dropped.
pub(super) struct Progress<'a> {
    run: &'a Run,
    engine: &'a Engine,
}

impl Progress<'_> {
    /// Also announces the drafts that were stored since.
    pub(super) fn report(&self, change: impl FnOnce(&mut PlanRun)) {
        if let Some(progress) = lock(&self.run.progress).as_mut() {
            change(progress);
        }
        // a writer may rename the business, and its queue with it
        let tags = [Tag::Posts, Tag::Documents, Tag::Ideas, Tag::Media, Tag::Personas, Tag::Queues];
        self.engine.announce(&tags, Origin::Scheduler);
    }
}

impl Drop for Progress<'_> {
    fn drop(&mut self) {
        self.report(|progress| (progress.running, progress.writing) = (false, None));
    }
}

/// Notices the cancellations that come after it was made.
pub(super) struct Cancellation(watch::Receiver<()>);

impl Cancellation {
    pub(super) fn is_cancelled(&self) -> bool {
        self.0.has_changed().unwrap_or(true)
    }

    /// Cancelling drops `work`, so it must store nothing.
    pub(super) async fn run<T>(&self, work: impl Future<Output = Result<T, ApiError>>) -> Result<T, ApiError> {
        let mut cancelled = self.0.clone();
        tokio::select! {
            biased;
            _ = cancelled.changed() => Err(ModelFault::Cancelled.into()),
            result = work => result,
        }
    }
}

#[handler]
async fn cancel_draft_week(call: &Call, command: CancelDraftWeek) -> Result<(), ApiError> {
    Run::of(&call.engine, persona_of(call, command.persona).await?).cancelled.send_replace(());
    Ok(())
}
