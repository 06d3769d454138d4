//! Why the app or its window didn't start. Started from its icon, it has no console to say that in.

use std::fmt::Display;
use std::io::IsTerminal as _;

use crate::texts::Texts;

/// Writes the reason to the log and the console. On Windows and macOS it also shows a dialog and waits for it, except in a terminal.
pub fn report(texts: &Texts, reason: &dyn Display) {
    tracing::error!(error.message = %reason, "Sendoff could not start");
    eprintln!("Sendoff could not start: {reason}");
    if !std::io::stderr().is_terminal() {
        dialog(texts.notices.not_started_title(), format!("{}\n\n{reason}", texts.notices.not_started()));
    }
}

/// Not through Tauri's plugin, which needs a running event loop.
#[cfg(any(windows, target_os = "macos"))]
fn dialog(title: &str, text: String) {
    rfd::MessageDialog::new().set_level(rfd::MessageLevel::Error).set_title(title).set_description(text).show();
}

/// Here the usual reason is that there is no desktop to show one on.
#[cfg(not(any(windows, target_os = "macos")))]
fn dialog(_title: &str, _text: String) {}
