//! Which process publishes a profile, and the background work that only that process does.

#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use contract::Origin;
use engine_core::engine::{Engine, Shared};
use engine_core::host::{Host, Jobs};
use engine_core::locks::{self, FileLock};
use tokio::sync::{Mutex, OnceCell};

use crate::publisher;

/// How often a process that does not publish checks whether the one that did is gone.
const LOCK_RETRY: Duration = Duration::from_secs(3);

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
                        crate::clients::adopt_old_rejections(engine).await;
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

pub fn start_publishing(host: &Host, engine: &Shared) -> Jobs {
    // before the tasks start, so that the first command already gets the true state
    let turn = Turn::take(engine).unwrap_or_else(|error| {
        tracing::error!(%error, "the publisher's lock cannot be taken: nothing is published until it can");
        None
    });
    engine.set_elsewhere(turn.is_none());
    let turn = Arc::new(SharedTurn { taken_at_start: Mutex::new(turn), ready: OnceCell::new() });
    let mut jobs = host.start_jobs(engine, engine.features.workspace_jobs);
    let shared = Arc::clone(&turn);
    jobs.start(host, engine, "publisher", move |_, engine| Box::pin(publish(engine, Arc::clone(&shared))));
    for &(name, run) in engine.features.publishing_jobs {
        let turn = Arc::clone(&turn);
        jobs.start(host, engine, name, move |host, engine| {
            let turn = Arc::clone(&turn);
            Box::pin(async move {
                turn.wait(engine).await;
                run(host, engine).await;
            })
        });
    }
    jobs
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
