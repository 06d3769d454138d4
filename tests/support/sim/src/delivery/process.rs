//! One running Sendoff. It has a runtime of its own, so only one computer moves at a time and a kill ends all its tasks.

use std::fs::File;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Result, anyhow};
use engine::ports::{Place, Ports};
use engine::{Host, Options};
use tokio::sync::oneshot;

use super::idle::{Tasks, wait_for_other_threads};
use super::ports::{Keys, Outbox, ports};
use super::time::{Time, Timers};

/// Background jobs that no scenario needs. Their polling would take most of the time.
const SWITCHED_OFF: &[&str] = &[
    "account_checks",
    "alarms",
    "automations",
    "backups",
    "blocked_posts",
    "database_copy",
    "listening",
    "machine_move",
    "metrics",
    "organisations",
    "other_processes",
    "photo_folders",
    "recurring_posts",
    "reels",
    "removed_logins",
    "retention",
    "semantic_search",
    "stories",
    "time_zone",
    "trends",
    "vault_reminder",
];

pub fn switch_off_other_jobs() -> Result<()> {
    SWITCHED_OFF.iter().try_for_each(|job| switch_job(job, false))
}

/// For the processes that start from now on.
pub fn switch_job(job: &str, is_on: bool) -> Result<()> {
    fail::cfg(job, if is_on { "off" } else { "return" }).map_err(|error| anyhow!(error))
}

#[derive(Debug)]
pub struct Process {
    /// `None` while it starts.
    pub host: Option<Host>,
    pub timers: Arc<Timers>,
    pub outbox: Arc<Outbox>,
    pub ports: Ports,
    tasks: Tasks,
    _personal_publisher: Option<File>,
}

impl Process {
    pub fn new(folder: &Path, keys: &Arc<Keys>, time: &Time, seed: u64, in_team: bool) -> Result<Self> {
        let (timers, outbox) = (Arc::new(Timers::new(time.clone())), Arc::default());
        let ports = ports(&timers, &outbox, keys, seed)?;
        // a member's personal workspace is empty, and its publisher rests while somebody else holds the lock
        let lock =
            File::create(folder.join("profile/publisher.lock")).ok().filter(|file| in_team && file.lock().is_ok());
        Ok(Self { host: None, timers, outbox, ports, tasks: Tasks::new()?, _personal_publisher: lock })
    }

    pub fn options(folder: &Path) -> Options {
        let [profile, sample, documents] = ["profile", "sample", "documents"].map(|name| folder.join(name));
        Options {
            place: Place { profile, sample, documents, backups: None },
            publish: true,
            version: "sim",
            computer: "Laptop".into(),
        }
    }

    /// The receiver closes if the process ends first.
    pub fn spawn<T: Send + 'static>(&self, work: impl Future<Output = T> + Send + 'static) -> oneshot::Receiver<T> {
        let (sender, receiver) = oneshot::channel();
        self.tasks.runtime.spawn(async move { drop(sender.send(work.await)) });
        receiver
    }

    pub fn settle(&self) {
        self.tasks.settle();
    }

    /// Deliveries get no further than they are: nothing leaves the outbox any more. Only the databases are closed in order.
    pub fn kill(mut self) {
        if let Some(host) = self.host.take() {
            drop(self.spawn(async move { host.shutdown().await }));
            self.settle();
        }
        drop(self);
        wait_for_other_threads();
    }
}
