//! A window that stays closed is destroyed, which ends its web process (ADR 144).

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tauri::{AppHandle, Manager};

use crate::shell::Shell;
use crate::window;

/// Until then the window comes back at once, exactly as it was.
const DELAY: Duration = Duration::from_secs(60);
/// Destroying a window is asynchronous.
const TEARDOWN: Duration = Duration::from_millis(500);
/// `boot.js` answers with the route, or with null if something would be lost.
const ASK: &str = "globalThis.routeIfIdle?.() ?? null";

#[derive(Default)]
pub struct Unloading(Mutex<State>);

#[derive(Default)]
struct State {
    /// Grows whenever the window is opened or closed.
    generation: u64,
    route: String,
}

impl Unloading {
    /// Cancels a pending unload, and returns the new generation.
    pub fn cancel(&self) -> u64 {
        let mut state = self.state();
        state.generation += 1;
        state.generation
    }

    /// Where the last window was, such as `#/calendar`. Empty for the first one.
    pub fn take_route(&self) -> String {
        std::mem::take(&mut self.state().route)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Call when the window was closed.
pub fn schedule(app: &AppHandle) {
    let (generation, app) = (app.state::<Shell>().unloading.cancel(), app.clone());
    tauri::async_runtime::spawn(async move {
        if let Err(error) = unload(&app, generation).await {
            tracing::warn!(error.message = %error, "the closed window stays loaded");
        }
    });
}

async fn unload(app: &AppHandle, generation: u64) -> tauri::Result<()> {
    let shell = app.state::<Shell>();
    let is_closed = || shell.unloading.state().generation == generation;
    loop {
        shell.clock.sleep(DELAY).await;
        let Some(window) = app.get_webview_window(window::MAIN).filter(|_| is_closed()) else { return Ok(()) };
        let (reply, mut replies) = tokio::sync::mpsc::unbounded_channel();
        window.eval_with_callback(ASK, move |json| drop(reply.send(json)))?;
        if let Some(route) = replies.recv().await.as_deref().and_then(route)
            && !window.is_visible()?
            && is_closed()
        {
            shell.unloading.state().route = route;
            window.destroy()?;
            break;
        }
    }
    shell.clock.sleep(TEARDOWN).await;
    release_memory();
    // a request to open it may have reached the old window
    if !is_closed() {
        window::open(app);
    }
    Ok(())
}

/// Only a fragment, so that a page can't choose what the next window loads.
fn route(json: &str) -> Option<String> {
    serde_json::from_str::<String>(json).ok().filter(|route| route.is_empty() || route.starts_with("#/"))
}

/// Returns freed memory to the system. glibc keeps it otherwise.
pub fn release_memory() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    #[expect(unsafe_code, reason = "the standard library has no such call")]
    {
        // SAFETY: this is the signature in malloc_trim(3), and any thread may call it with any value
        unsafe extern "C" {
            safe fn malloc_trim(pad: usize) -> std::ffi::c_int;
        }
        malloc_trim(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_route_lets_the_window_go() {
        assert_eq!(route("\"#/calendar\"").as_deref(), Some("#/calendar"));
        assert_eq!(route("\"\"").as_deref(), Some(""));
        for reply in ["", "null", "true", "\"//localhost/\"", "\"boot.js#/\""] {
            assert_eq!(route(reply), None, "{reply}");
        }
    }
}
