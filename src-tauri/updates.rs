//! Updates through `tauri-plugin-updater`: the state that Settings shows, and the steps that it can start.
//!
//! The window isn't granted the plugin's own commands, so a page can't choose the URL or skip the check for deliveries.

mod daily;
mod download;
mod install;
mod keychain;
mod source;

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use contract::updates::{UpdateFailure, UpdateFault, UpdateState, UpdateStatus, UpdateStep};
use contract::{Changed, Event, Origin, Tag};
use tauri::async_runtime::{JoinHandle, spawn};
use tauri::{AppHandle, Manager};
use tauri_plugin_updater::Update;
use tokio::sync::Notify;

pub use self::daily::follow_setting;
pub use self::install::restart_environment;
use self::source::Source;
use crate::shell::Shell;

/// Managed by Tauri only in a build that updates itself.
struct Updates {
    source: Source,
    progress: Mutex<Progress>,
    daily: Mutex<Option<JoinHandle<()>>>,
}

#[derive(Default)]
struct Progress {
    status: UpdateStatus,
    found: Option<Update>,
    /// The verified download. It stays in memory, where no other program can swap it.
    file: Option<Arc<Vec<u8>>>,
    /// Ends the running download.
    cancel: Arc<Notify>,
}

/// Makes no request. Call it after [`Shell`] is managed.
pub fn set_up(app: &AppHandle) -> tauri::Result<()> {
    let Some(source) = Source::of_this_build() else { return Ok(()) };
    app.plugin(tauri_plugin_updater::Builder::new().build())?;
    let status = UpdateStatus { state: UpdateState::NotChecked, ..UpdateStatus::default() };
    let progress = Mutex::new(Progress { status, ..Progress::default() });
    app.manage(Updates { source, progress, daily: Mutex::default() });
    Ok(())
}

pub fn status(app: &AppHandle) -> UpdateStatus {
    app.try_state::<Updates>().map(|updates| lock(&updates.progress).status.clone()).unwrap_or_default()
}

/// Starts a step in the background, if the current state allows it.
pub fn advance(app: &AppHandle, step: UpdateStep) {
    let Some(updates) = app.try_state::<Updates>() else { return };
    let mut progress = lock(&updates.progress);
    let task = app.clone();
    let state = match (step, progress.status.state, progress.found.clone()) {
        (UpdateStep::Check, UpdateState::NotChecked | UpdateState::UpToDate | UpdateState::Available, _) => {
            spawn(download::check(task));
            UpdateState::Checking
        }
        (UpdateStep::Download, UpdateState::Available, Some(update)) => {
            progress.cancel = Arc::default();
            spawn(download::download(task, update, Arc::clone(&progress.cancel)));
            UpdateState::Downloading { percent: None }
        }
        (UpdateStep::CancelDownload, UpdateState::Downloading { .. }, _) => return progress.cancel.notify_one(),
        (UpdateStep::Install, UpdateState::Ready | UpdateState::Installed, Some(update)) => {
            spawn(install::install(task, update, progress.file.clone()));
            UpdateState::Installing
        }
        _ => return,
    };
    progress.status.state = state;
    progress.status.failure = None;
    drop(progress);
    announce(app);
}

/// Changes the progress and tells the window.
fn change(app: &AppHandle, edit: impl FnOnce(&mut Progress)) {
    edit(&mut lock(&app.state::<Updates>().inner().progress));
    announce(app);
}

/// Goes back to `state`, from which the step can be tried again.
fn fail(app: &AppHandle, state: UpdateState, fault: UpdateFault, detail: String) {
    tracing::warn!(?fault, error.message = %detail, "an update step failed");
    change(app, |progress| {
        progress.status.state = state;
        progress.status.failure = Some(UpdateFailure { fault, detail });
    });
}

fn announce(app: &AppHandle) {
    app.state::<Shell>().happened.add(Event::Changed(Changed { tags: vec![Tag::Update], origin: Origin::Shell }));
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
