//! The user's proxy in Settings, Network & internet.

use egress::Routing;
use windows_registry::CURRENT_USER;

pub(crate) fn read() -> Routing {
    let Ok(key) = CURRENT_USER.open("Software\\Microsoft\\Windows\\CurrentVersion\\Internet Settings") else {
        return Routing::Direct;
    };
    let text = |name: &str| key.get_string(name).unwrap_or_default();
    let server = if key.get_u32("ProxyEnable").unwrap_or(0) == 0 { String::new() } else { text("ProxyServer") };
    Routing::of_windows(&server, &text("ProxyOverride"), &text("AutoConfigURL"))
}
