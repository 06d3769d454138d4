//! Runs a process's tasks until all of them wait for the clock or the network.
//!
//! SQLite works on other threads, so a runtime without ready tasks isn't idle yet. Linux says whether those threads sleep.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::File;
use std::io::{Read as _, Seek as _};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio::runtime::{Builder, Handle, Runtime};
use tokio::sync::Notify;

const OWN_THREAD: &str = "/proc/thread-self";
const POLL: Duration = Duration::from_micros(20);

thread_local! {
    /// The `stat` files of the other threads.
    static THREADS: RefCell<BTreeMap<OsString, File>> = RefCell::default();
}

/// Whether this system can run delivery scenarios.
pub fn is_supported() -> bool {
    Path::new(OWN_THREAD).exists()
}

#[derive(Debug)]
pub struct Tasks {
    pub runtime: Runtime,
    idle: Arc<Notify>,
}

impl Tasks {
    pub fn new() -> std::io::Result<Self> {
        let idle = Arc::new(Notify::new());
        let signal = Arc::clone(&idle);
        let before_parking = move || {
            let metrics = Handle::current().metrics();
            // most queries end within a pause or two, which costs less than asking about every thread
            for turn in (0..).take_while(|_| metrics.global_queue_depth() == 0) {
                if turn > 1 && others_sleep() && metrics.global_queue_depth() == 0 {
                    return signal.notify_waiters();
                }
                std::thread::sleep(POLL * (1 << u32::min(turn, 6)));
            }
        };
        let runtime = Builder::new_current_thread().enable_time().on_thread_park(before_parking).build()?;
        Ok(Self { runtime, idle })
    }

    pub fn settle(&self) {
        self.runtime.block_on(self.idle.notified());
    }
}

/// A dropped connection closes on its own thread, and must not meet the next scenario's files.
pub fn wait_for_other_threads() {
    while !others_sleep() {
        std::thread::sleep(POLL);
    }
}

fn others_sleep() -> bool {
    THREADS.with_borrow_mut(|threads| {
        let mut ended = Vec::new();
        for (id, file) in threads.iter() {
            match is_running(file) {
                Some(true) => return false,
                Some(false) => {}
                None => ended.push(id.clone()),
            }
        }
        threads.retain(|id, _| !ended.contains(id));
        let own = std::fs::read_link(OWN_THREAD).unwrap_or_default();
        let mut all_sleep = true;
        for entry in std::fs::read_dir("/proc/self/task").into_iter().flatten().flatten() {
            let id = entry.file_name();
            if own.file_name() != Some(id.as_os_str())
                && !threads.contains_key(&id)
                && let Ok(file) = File::open(entry.path().join("stat"))
            {
                all_sleep &= is_running(&file) != Some(true);
                threads.insert(id, file);
            }
        }
        all_sleep
    })
}

/// `None` once the thread has ended. The state follows the name, which is in parentheses (proc_pid_stat(5)).
fn is_running(mut stat: &File) -> Option<bool> {
    let mut start = [0; 48];
    stat.rewind().and_then(|()| stat.read_exact(&mut start)).ok()?;
    let state = start.get(start.iter().rposition(|byte| *byte == b')')? + 2)?;
    Some(matches!(state, b'R' | b'D'))
}
