//! Linux and the other free desktops: Secret Service, freedesktop notifications, desktop files.

pub(crate) mod keyring;
pub(crate) mod links;
pub(crate) mod notice;
pub(crate) mod power;
pub(crate) mod proxy;

use std::time::Duration;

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
