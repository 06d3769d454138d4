//! The Keychain knows an app with an ad hoc signature by its exact contents. After an update it asks for the login password, and
//! nothing is published until it gets that, so the user must know before installing.

use contract::status::GetProgram;
use contract::vault::VaultState;
use tauri::async_runtime::spawn_blocking;
use tauri::{AppHandle, Manager};
use tauri_plugin_dialog::{DialogExt as _, MessageDialogButtons};

use crate::shell::Shell;

/// Whether to go on with the update. Asks only if the Keychain will.
pub async fn confirm(app: &AppHandle) -> bool {
    let shell = app.state::<Shell>().inner();
    let Some(host) = shell.program.running().filter(|_| cfg!(target_os = "macos")) else { return true };
    let has_passphrase = host.run(GetProgram {}).await.is_ok_and(|program| program.passphrase);
    if has_passphrase || host.vault() == VaultState::Missing {
        return true;
    }
    let words = shell.texts().notices;
    let buttons = MessageDialogButtons::OkCancelCustom(words.install().to_owned(), words.cancel().to_owned());
    let mut dialog = app.dialog().message(words.keychain()).title(words.keychain_title()).buttons(buttons);
    if let Some(window) = app.get_webview_window(crate::window::MAIN) {
        dialog = dialog.parent(&window);
    }
    spawn_blocking(move || names_a_team(&signature().unwrap_or_default()) || dialog.blocking_show())
        .await
        .unwrap_or(false)
}

/// What `codesign` says about this program.
fn signature() -> std::io::Result<String> {
    let mut codesign = std::process::Command::new("/usr/bin/codesign");
    let output = codesign.args(["--display", "--verbose"]).arg(std::env::current_exe()?).output()?;
    Ok(String::from_utf8_lossy(&output.stderr).into_owned())
}

/// The Keychain trusts every version that the same team signed.
fn names_a_team(signature: &str) -> bool {
    signature.lines().filter_map(|line| line.strip_prefix("TeamIdentifier=")).any(|team| team != "not set")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_team_signature_lasts_through_an_update() {
        assert!(names_a_team("Identifier=app.sendoff.desktop\nSignature size=8990\nTeamIdentifier=A1B2C3D4E5\n"));
        assert!(!names_a_team("Identifier=app.sendoff.desktop\nSignature=adhoc\nTeamIdentifier=not set\n"));
        assert!(!names_a_team("/Applications/Sendoff.app: code object is not signed at all\n"));
    }
}
