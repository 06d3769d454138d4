//! Linux and the other free desktops: Secret Service, freedesktop notifications, desktop files.

pub(crate) mod keyring;
pub(crate) mod links;
pub(crate) mod notice;
pub(crate) mod power;
pub(crate) mod proxy;

use std::time::Duration;

use rustix::process::{Resource, Rlimit, setrlimit, umask};
use rustix::time::{ClockId, clock_gettime};

/// Since the machine started, suspend included.
pub(crate) fn uptime() -> Duration {
    #[cfg(target_os = "linux")]
    let clock = ClockId::Boottime;
    #[cfg(not(target_os = "linux"))]
    let clock = ClockId::Monotonic;
    clock_gettime(clock).try_into().unwrap_or_default()
}

pub(crate) fn memory_bytes() -> Option<u64> {
    let report = std::fs::read_to_string("/proc/meminfo").ok()?;
    let total = report.lines().find_map(|line| line.strip_prefix("MemTotal:"))?;
    total.trim().strip_suffix(" kB")?.parse::<u64>().ok()?.checked_mul(1024)
}

/// Keeps what this process writes to its user: files are made for the user alone, and a crash leaves no picture of the memory.
/// Also raises its limit of open files.
pub fn protect_process() {
    umask(rustix::fs::Mode::from_raw_mode(0o077));
    if let Err(error) = setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) }) {
        tracing::warn!(error.message = %error, "core dumps could not be switched off");
    }
    // the usual 1,024 are too few for an agency's organisations
    if let Err(error) = rlimit::increase_nofile_limit(10_240) {
        tracing::warn!(error.message = %error, "the limit of open files was not raised");
    }
}
