//! macOS: Keychain, Notification Center, links through the application bundle.

pub(crate) mod keyring;
pub(crate) mod links;
pub(crate) mod notice;
pub(crate) mod power;
pub(crate) mod proxy;

use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

/// Since the machine started; this clock goes on while it sleeps (`man 3 clock_gettime`, macOS 10.12 and later).
pub(crate) fn uptime() -> Duration {
    clock_gettime(ClockId::Monotonic).try_into().unwrap_or_default()
}

pub(crate) fn memory_bytes() -> Option<u64> {
    let output = subprocess::command("/usr/sbin/sysctl").args(["-n", "hw.memsize"]).output().ok()?;
    String::from_utf8(output.stdout).ok()?.trim().parse().ok()
}
