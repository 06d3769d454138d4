//! Notification Center.

use notify_rust::Notification;

use crate::keyring::SERVICE;

/// What this system needs beside title and body. How long one stays is the person's own choice in the system's settings.
pub(crate) fn prepare(_notification: &mut Notification, _insistent: bool) {
    crate::notice::introduce(SERVICE);
}

pub(crate) fn plain(text: &str) -> String {
    text.to_owned()
}

/// The first name that is set counts, and only the bundle's is known to the system.
pub(crate) fn introduce(_identifier: &str) {
    if let Err(error) = notify_rust::set_application(SERVICE) {
        tracing::debug!(error.message = %error, "notifications go out under another name");
    }
}
