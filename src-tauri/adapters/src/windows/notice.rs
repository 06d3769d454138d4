//! Toasts.

use notify_rust::{Notification, Urgency};

use crate::keyring::SERVICE;

/// What this system needs beside title and body. An insistent one stays until somebody saw it.
pub(crate) fn prepare(notification: &mut Notification, insistent: bool) {
    notification.urgency(if insistent { Urgency::Critical } else { Urgency::Normal });
    // the installer gives this name to the start menu entry; a toast under a name that no entry has is not shown
    if is_installed() {
        notification.app_id(SERVICE);
    }
}

fn is_installed() -> bool {
    std::env::current_exe().is_ok_and(|program| !program.components().any(|part| part.as_os_str() == "target"))
}

pub(crate) fn plain(text: &str) -> String {
    text.to_owned()
}

/// Windows drops a toast whose application id it doesn't know. The installer registers only that of the standard profile.
pub(crate) fn introduce(identifier: &str) {
    if identifier == SERVICE && is_installed() {
        return;
    }
    let key = windows_registry::CURRENT_USER.create(format!("Software\\Classes\\AppUserModelId\\{identifier}"));
    if let Err(error) = key.and_then(|key| key.set_string("DisplayName", "Sendoff")) {
        tracing::warn!(error.message = %error, "notifications of this profile may not be shown");
    }
}
