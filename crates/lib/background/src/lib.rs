//! Keeps background jobs running, in the engine and the server. A job that panics is restarted with backoff, and one that
//! keeps panicking is reported as failing until it recovers.
#![expect(clippy::disallowed_methods, reason = "restarts follow the runtime's own clock, which tests can pause")]

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::fmt;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use tokio::time::{Instant, sleep, timeout};

const FIRST_DELAY: Duration = Duration::from_secs(1);
const MAX_DELAY: Duration = Duration::from_secs(60);
/// A job is failing after this many panics without a recovery in between.
const FAILING_AFTER: u32 = 3;
/// A job has recovered when it has run this long, and twice as long as before its last panic. The second condition keeps
/// a job that works once an hour from recovering in its sleep.
const MIN_RECOVERY: Duration = Duration::from_secs(5 * 60);

/// What Linux and macOS give a main thread. Windows gives it 1 MB.
const MAIN_STACK: usize = 8 << 20;

/// Runs a program's `main` on a thread whose stack has the same size on every system. A panic is passed on.
///
/// # Errors
/// The system refuses another thread.
pub fn with_main_stack<T: Send>(main: impl FnOnce() -> T + Send) -> std::io::Result<T> {
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().name("main".to_owned()).stack_size(MAIN_STACK);
        Ok(thread.spawn_scoped(scope, main)?.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}

/// The state of all jobs with one name. The engine runs most jobs once for each workspace.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Health {
    /// Since the process started.
    pub panics: u64,
    failing: usize,
}

impl Health {
    pub fn is_failing(&self) -> bool {
        self.failing > 0
    }
}

/// Cheap to clone.
#[derive(Clone)]
pub struct Runner {
    health: Arc<Mutex<BTreeMap<&'static str, Health>>>,
    on_change: Arc<dyn Fn() + Send + Sync>,
}

impl fmt::Debug for Runner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Runner").field(&self.health).finish()
    }
}

impl Default for Runner {
    fn default() -> Self {
        Self::new(|| ())
    }
}

type Start = Box<dyn FnMut() -> BoxFuture<'static, ()> + Send>;

impl Runner {
    /// `on_change` is called when a job starts or stops failing.
    pub fn new(on_change: impl Fn() + Send + Sync + 'static) -> Self {
        Self { health: Arc::default(), on_change: Arc::new(on_change) }
    }

    /// Runs the job until it returns, and calls `start` again after each panic.
    ///
    /// Spawn the result as a task of its own. The job runs inside it, so it has ended once that task has.
    pub fn supervise(
        &self,
        name: &'static str,
        start: impl FnMut() -> BoxFuture<'static, ()> + Send + 'static,
    ) -> BoxFuture<'static, ()> {
        self.supervise_boxed(name, Box::new(start))
    }

    fn supervise_boxed(&self, name: &'static str, start: Start) -> BoxFuture<'static, ()> {
        self.lock().entry(name).or_default();
        Job { runner: self.clone(), name, streak: 0 }.run(start).boxed()
    }

    /// Every job that was ever started, by name.
    pub fn health(&self) -> BTreeMap<&'static str, Health> {
        self.lock().clone()
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<&'static str, Health>> {
        self.health.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

struct Job {
    runner: Runner,
    name: &'static str,
    /// Panics since it last recovered.
    streak: u32,
}

impl Job {
    async fn run(mut self, mut start: Start) {
        let mut recovery = MIN_RECOVERY;
        loop {
            let started = Instant::now();
            if self.attempt(&mut start, recovery).await {
                return;
            }
            // a single panic after weeks must not count for weeks
            recovery = (started.elapsed() * 2).clamp(MIN_RECOVERY, Duration::from_secs(48 * 60 * 60));
            let delay = FIRST_DELAY.saturating_mul(2_u32.saturating_pow(self.streak)).min(MAX_DELAY);
            tracing::error!(
                job = self.name,
                delay.seconds = delay.as_secs(),
                "a background job panicked and will restart"
            );
            self.runner.lock().entry(self.name).or_default().panics += 1;
            self.set_streak(self.streak.saturating_add(1));
            sleep(delay).await;
        }
    }

    /// Returns false after a panic. Either way the job's future is gone, and with it any lock that it held.
    async fn attempt(&mut self, start: &mut Start, recovery: Duration) -> bool {
        let mut running = pin!(AssertUnwindSafe(async { start().await }).catch_unwind());
        if self.streak > 0 {
            match timeout(recovery, &mut running).await {
                Ok(outcome) => return outcome.is_ok(),
                Err(_) => self.set_streak(0),
            }
        }
        running.await.is_ok()
    }

    fn set_streak(&mut self, streak: u32) {
        let (was_failing, is_failing) = (self.streak >= FAILING_AFTER, streak >= FAILING_AFTER);
        self.streak = streak;
        if was_failing != is_failing {
            self.runner.lock().entry(self.name).and_modify(|health| {
                health.failing = if is_failing { health.failing + 1 } else { health.failing - 1 };
            });
            (self.runner.on_change)();
        }
    }
}

impl Drop for Job {
    /// A job that has finished or was cancelled is no longer failing.
    fn drop(&mut self) {
        self.set_streak(0);
    }
}
