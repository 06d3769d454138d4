//! Installing an update and restarting, between deliveries.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use contract::updates::{UpdateFault, UpdateState};
use tauri::async_runtime::spawn_blocking;
use tauri::{AppHandle, Env, Manager};
use tauri_plugin_updater::Update;

use super::{change, fail};
use crate::shell::Shell;

/// Installing a deb asks for a password. If nobody answers, publishing goes on after this time, and the user restarts later.
const HOLD_MAX: Duration = Duration::from_secs(60);

/// `file` is `None` if only the restart is left.
pub async fn install(app: AppHandle, update: Update, file: Option<Arc<Vec<u8>>>) {
    let shell = app.state::<Shell>().inner();
    let before = if file.is_some() { UpdateState::Ready } else { UpdateState::Installed };
    if file.is_some() && !super::keychain::confirm(&app).await {
        return change(&app, |progress| progress.status.state = before);
    }
    let held = match shell.program.host().await {
        Ok(host) => host.hold_deliveries().await,
        Err(error) => Err(error),
    };
    let mut idle = match held {
        Ok(None) => return fail(&app, before, UpdateFault::Publishing, String::new()),
        Ok(idle) => idle,
        Err(error) => return fail(&app, before, UpdateFault::NotInstalled, error.message),
    };
    if let Some(file) = file {
        let mut installing = spawn_blocking(move || update.install(file.as_slice()).map_err(|error| error.to_string()));
        let in_time = tokio::select! {
            installed = &mut installing => Some(installed),
            () = shell.clock.sleep(HOLD_MAX) => None,
        };
        let installed = match in_time {
            Some(installed) => installed,
            None => {
                idle = None;
                installing.await
            }
        };
        if let Err(detail) = installed.unwrap_or_else(|error| Err(error.to_string())) {
            fail(&app, before, UpdateFault::NotInstalled, detail);
            // on Windows the workspace was closed before the installer failed to start
            if shell.is_stopped() {
                app.request_restart();
            }
            return;
        }
    }
    let Some(idle) = idle else {
        return change(&app, |progress| {
            progress.status.state = UpdateState::Installed;
            progress.file = None;
        });
    };
    tracing::info!("restarting after an update");
    // deliveries stay held until the process has ended
    std::mem::forget(idle);
    app.request_restart();
}

/// What Tauri restarts the app with: the same workspace, but with a window and without the link that started it.
pub fn restart_environment(profile: Option<&Path>) -> Env {
    let mut environment = Env::default();
    environment.args_os.truncate(1);
    if let Some(profile) = profile {
        environment.args_os.extend(["--profile".into(), profile.as_os_str().to_owned()]);
    }
    environment
}
