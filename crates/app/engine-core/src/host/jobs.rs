//! Background jobs. Each has its own task and restarts after a panic (ADR 148).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use contract::{Origin, Tag};
use futures::future::BoxFuture;
use tokio::sync::{Notify, watch};
use tokio::task::AbortHandle;

use super::Host;
use crate::engine::Shared;
use crate::features::Job;
use crate::locks::{self, FileLock};

/// Ends the name of the file that a process locks while a job is failing. A lock can't outlive a crash.
const FAILING: &str = "-failing.lock";

/// Jobs that can be ended together. Dropping it aborts them.
#[derive(Debug, Default)]
pub struct Jobs {
    tasks: Vec<AbortHandle>,
    /// Each task holds a receiver.
    alive: watch::Sender<()>,
}

impl Jobs {
    /// Starts a job. What `run` captures, such as a lock, is held across restarts until the job has ended.
    pub fn start(
        &mut self,
        host: &Host,
        engine: &Shared,
        name: &'static str,
        run: impl for<'a> Fn(&'a Host, &'a Shared) -> BoxFuture<'a, ()> + Send + Sync + 'static,
    ) {
        let job = Arc::new((run, host.clone(), Arc::clone(engine), self.alive.subscribe()));
        self.tasks.push(host.spawn(host.0.runner.supervise(name, move || {
            let job = Arc::clone(&job);
            Box::pin(async move {
                // the simulator switches off the jobs that it doesn't need
                fail::fail_point!(name, |_| ());
                let (run, host, engine, _) = &*job;
                crate::engine::in_background(run(host, engine)).await;
            })
        })));
    }

    /// Aborts the jobs and waits until they have ended.
    pub async fn end(self) {
        self.tasks.iter().for_each(AbortHandle::abort);
        self.alive.closed().await;
    }

    /// Lets the jobs run until the program ends.
    pub fn detach(mut self) {
        self.tasks.clear();
    }
}

impl Drop for Jobs {
    fn drop(&mut self) {
        self.tasks.iter().for_each(AbortHandle::abort);
    }
}

impl Host {
    pub fn start_jobs(&self, engine: &Shared, list: &[Job]) -> Jobs {
        let mut jobs = Jobs::default();
        for &(name, run) in list {
            jobs.start(self, engine, name, run);
        }
        jobs
    }

    /// The jobs that keep panicking in any process on this profile, sorted by name.
    pub fn failing_jobs(&self) -> Vec<String> {
        let files = std::fs::read_dir(&self.0.own.folder).into_iter().flatten().flatten();
        let marked = files.filter_map(|file| {
            let name = file.file_name().to_str()?.strip_suffix(FAILING)?.to_owned();
            locks::is_held(&file.path()).then_some(name)
        });
        let names: BTreeSet<_> = marked.chain(self.failing_here().map(str::to_owned)).collect();
        names.into_iter().collect()
    }

    fn failing_here(&self) -> impl Iterator<Item = &'static str> {
        self.0.runner.health().into_iter().filter(|(_, health)| health.is_failing()).map(|(name, _)| name)
    }

    /// Tells the window and other processes which jobs are failing.
    pub(super) async fn report_failing(self, changed: Arc<Notify>) {
        let (own, mut held) = (&self.0.own, BTreeMap::new());
        loop {
            let failing: Vec<_> = self.failing_here().collect();
            let take = |name| FileLock::try_take(&own.folder.join(format!("{name}{FAILING}"))).ok().flatten();
            held = failing.iter().filter_map(|&name| Some((name, held.remove(name).or_else(|| take(name))?))).collect();
            let retry = async { own.ports.clock.sleep(Duration::from_secs(1)).await };
            tokio::select! {
                () = changed.notified() => own.announce(&[Tag::Program], Origin::Shell),
                () = retry, if held.len() < failing.len() => {}
            }
        }
    }
}
