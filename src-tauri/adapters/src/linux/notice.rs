//! Notifications of the freedesktop specification.

use notify_rust::{Hint, Notification, Urgency};

/// What this system needs beside title and body. An insistent one stays until somebody saw it.
pub(crate) fn prepare(notification: &mut Notification, insistent: bool) {
    notification.urgency(if insistent { Urgency::Critical } else { Urgency::Normal });
    notification.icon("sendoff-desktop").hint(Hint::DesktopEntry("Sendoff".to_owned()));
}

pub(crate) fn plain(text: &str) -> String {
    if takes_markup() { text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;") } else { text.to_owned() }
}

/// Any program may send notifications here.
pub(crate) fn introduce(_identifier: &str) {}

/// Whether the server would read a `<` in a name as markup.
fn takes_markup() -> bool {
    notify_rust::get_capabilities().is_ok_and(|able| able.iter().any(|one| one == "body-markup"))
}
