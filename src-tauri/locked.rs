//! An encrypted workspace that is still locked publishes nothing, so the user must hear of it.

use std::time::Duration;

use adapters::SystemKeyring;
use bridge::Remedy;
use contract::vault::UnlockVault;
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

/// The keyring's prompt stays on screen after Sendoff has stopped waiting for it. Answering it must be enough for posts to go out.
pub async fn unlock_when_allowed(app: AppHandle, keyring: SystemKeyring) {
    loop {
        keyring.answered_late().await;
        let host = app.state::<Shell>().inner().program.host().await;
        let unlocked = match host {
            Ok(host) => host.run(UnlockVault { passphrase: None }).await,
            Err(_) => crate::ipc::repair(&app, Remedy::Retry).await,
        };
        if let Err(error) = unlocked {
            tracing::warn!(error.code = ?error.code, "the keyring's late answer unlocked nothing");
        }
    }
}
