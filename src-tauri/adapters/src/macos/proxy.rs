//! The proxy of the active network in System Settings.

use egress::{ProxyProblem, Routing};

pub(crate) fn read() -> Routing {
    match subprocess::command("/usr/sbin/scutil").arg("--proxy").output() {
        Ok(output) if output.status.success() => Routing::of_macos(&String::from_utf8_lossy(&output.stdout)),
        _ => Routing::Blocked(ProxyProblem::Unreadable),
    }
}
