//! An encrypted workspace that is still locked publishes nothing, so the user must hear of it.

use std::time::Duration;

use tauri::{AppHandle, Manager};

use crate::shell::Shell;

/// Someone who sees the window has unlocked it by then.
const WITH_WINDOW: Duration = Duration::from_secs(60);

/// Shows a notification if the workspace stays locked.
pub async fn warn(app: AppHandle, hidden: bool) {
    let shell = app.state::<Shell>();
    if !hidden {
        shell.clock.sleep(WITH_WINDOW).await;
    }
    if shell.program.is_locked().await {
        let texts = shell.texts().notices;
        shell.notifier.say(texts.locked_title(), texts.locked());
    }
}
