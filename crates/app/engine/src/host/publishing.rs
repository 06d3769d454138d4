//! Which process publishes a profile, and the background work that only that process does.

use std::sync::Arc;
use std::time::Duration;

use contract::Origin;
use futures::future::join4;
use jiff::Timestamp;
use tokio::task::AbortHandle;

use super::Host;
use crate::engine::{Engine, Shared};
use crate::locks::{self, FileLock};
use crate::{automations, metrics, publisher, series, sessions, trends};

/// How often a process that does not publish checks whether the one that did is gone.
const LOCK_RETRY: Duration = Duration::from_secs(3);

/// The right to publish. The system releases its lock when the process ends, however it ends.
#[derive(Debug)]
struct Turn {
    _lock: FileLock,
    /// The wall clock and the uptime when the lock was taken. A clock jump is measured from here.
    since: (Timestamp, Duration),
}

impl Turn {
    fn take(engine: &Engine) -> std::io::Result<Option<Self>> {
        let lock = FileLock::try_take_enforced(&engine.folder.join(locks::PUBLISHER))?;
        Ok(lock.map(|lock| Self { _lock: lock, since: engine.ports.clock.both() }))
    }
}

impl Host {
    pub(super) fn start_publishing(&self, engine: Shared) -> AbortHandle {
        // before the task starts, so that the first command already gets the true state
        let turn = Turn::take(&engine).unwrap_or_else(|error| {
            tracing::error!(%error, "the publisher's lock cannot be taken: nothing is published until it can");
            None
        });
        engine.set_elsewhere(turn.is_none());
        let rules = automations::keep(Arc::clone(&engine), self.documents().to_owned());
        self.spawn(async move {
            futures::join!(Box::pin(publish(engine, turn)), Box::pin(rules));
        })
    }
}

/// Publishes as soon as no other process does.
async fn publish(engine: Shared, mut turn: Option<Turn>) {
    loop {
        match turn {
            // whoever published until now may have been told to pause a moment ago
            Some(turn) => match engine.follow_pause(Origin::Shell).await {
                Ok(()) => return work(&engine, &turn).await,
                Err(error) => tracing::warn!(error.code = ?error.code, "nothing is published yet"),
            },
            None => engine.set_elsewhere(true),
        }
        engine.ports.clock.sleep(LOCK_RETRY).await;
        turn = Turn::take(&engine).ok().flatten();
    }
}

async fn work(engine: &Shared, turn: &Turn) {
    engine.set_elsewhere(false);
    let mut pause = engine.pause.state.subscribe();
    // a jump that one publisher found is seen by all before a person answers, and all go on at once
    let wake = async {
        while pause.changed().await.is_ok() {
            engine.wake.notify_one();
        }
    };
    let watchers = join4(
        sessions::watch(Arc::clone(engine)),
        publisher::blocked::watch(Arc::clone(engine)),
        metrics::keep(Arc::clone(engine)),
        Box::pin(trends::watch(Arc::clone(engine))),
    );
    let (local, remote) = (publisher::run(Arc::clone(engine), turn.since), publisher::remote_scheduling::run(engine));
    futures::join!(
        local,
        Box::pin(remote),
        series::keep(Arc::clone(engine)),
        Box::pin(crate::inbox::keep(engine)),
        Box::pin(crate::privacy::expire_daily(engine)),
        Box::pin(crate::listening::watch(engine)),
        Box::pin(crate::semantic_search::watch(engine)),
        watchers,
        wake
    );
}
