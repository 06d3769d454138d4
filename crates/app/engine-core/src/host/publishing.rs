//! Which process publishes a profile, and the background work that only that process does.

use std::sync::Arc;
use std::time::Duration;

use contract::Origin;
use tokio::sync::{Mutex, OnceCell};

use super::{Host, Job, Jobs};
use crate::engine::{Engine, Shared};
use crate::locks::{self, FileLock};
use crate::publisher::remote_scheduling;
use crate::{inbox, metrics, privacy, publisher, series, sessions};

/// How often a process that does not publish checks whether the one that did is gone.
const LOCK_RETRY: Duration = Duration::from_secs(3);

const JOBS: &[Job] = &[
    ("remote_scheduling", |_, engine| Box::pin(remote_scheduling::keep_placing(engine))),
    ("remote_scheduling", |_, engine| Box::pin(remote_scheduling::keep_following(engine))),
    ("remote_scheduling", |_, engine| Box::pin(remote_scheduling::keep_warning(engine))),
    ("recurring_posts", |_, engine| Box::pin(series::keep(Arc::clone(engine)))),
    ("blocked_posts", |_, engine| Box::pin(publisher::blocked::watch(Arc::clone(engine)))),
    ("account_checks", |_, engine| Box::pin(sessions::watch(Arc::clone(engine)))),
    ("metrics", |_, engine| Box::pin(metrics::keep(Arc::clone(engine)))),
    ("inbox", |_, engine| Box::pin(inbox::keep(engine))),
    ("retention", |_, engine| Box::pin(privacy::expire_daily(engine))),
];

/// The right to publish. The system releases its lock when the process ends, however it ends.
#[derive(Debug)]
struct Turn {
    publisher: Mutex<publisher::State>,
    _lock: FileLock,
}

impl Turn {
    fn take(engine: &Engine) -> std::io::Result<Option<Self>> {
        let lock = FileLock::try_take_enforced(&engine.folder.join(locks::PUBLISHER))?;
        Ok(lock.map(|lock| Self { publisher: Mutex::new(publisher::State::new(engine)), _lock: lock }))
    }
}

/// All jobs that need the turn own it together, so the lock is held until the last one has ended.
#[derive(Debug)]
struct SharedTurn {
    taken_at_start: Mutex<Option<Turn>>,
    ready: OnceCell<Turn>,
}

impl SharedTurn {
    async fn wait(&self, engine: &Engine) -> &Turn {
        self.ready.get_or_init(|| self.acquire(engine)).await
    }

    /// Returns as soon as no other process publishes.
    async fn acquire(&self, engine: &Engine) -> Turn {
        let mut turn = self.taken_at_start.lock().await.take();
        loop {
            match turn {
                // whoever published until now may have been told to pause a moment ago
                Some(turn) => match engine.follow_pause(Origin::Shell).await {
                    Ok(()) => {
                        engine.set_elsewhere(false);
                        return turn;
                    }
                    Err(error) => tracing::warn!(error.code = ?error.code, "nothing is published yet"),
                },
                None => engine.set_elsewhere(true),
            }
            engine.ports.clock.sleep(LOCK_RETRY).await;
            turn = Turn::take(engine).ok().flatten();
        }
    }
}

impl Host {
    pub(super) fn start_publishing(&self, engine: &Shared) -> Jobs {
        // before the tasks start, so that the first command already gets the true state
        let turn = Turn::take(engine).unwrap_or_else(|error| {
            tracing::error!(%error, "the publisher's lock cannot be taken: nothing is published until it can");
            None
        });
        engine.set_elsewhere(turn.is_none());
        let turn = Arc::new(SharedTurn { taken_at_start: Mutex::new(turn), ready: OnceCell::new() });
        let mut jobs = self.start_jobs(engine, self.0.features.workspace_jobs);
        let shared = Arc::clone(&turn);
        jobs.start(self, engine, "publisher", move |_, engine| Box::pin(publish(engine, Arc::clone(&shared))));
        for &(name, run) in JOBS.iter().chain(self.0.features.publishing_jobs) {
            let turn = Arc::clone(&turn);
            jobs.start(self, engine, name, move |host, engine| {
                let turn = Arc::clone(&turn);
                Box::pin(async move {
                    turn.wait(engine).await;
                    run(host, engine).await;
                })
            });
        }
        jobs
    }
}

async fn publish(engine: &Shared, turn: Arc<SharedTurn>) {
    let mut state = turn.wait(engine).await.publisher.lock().await;
    let mut pause = engine.pause.state.subscribe();
    // a jump that one publisher found is seen by all before a person answers, and all go on at once
    let wake = async {
        while pause.changed().await.is_ok() {
            engine.wake.notify_one();
        }
    };
    futures::join!(publisher::run(engine, &mut state), wake);
}
