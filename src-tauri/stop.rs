//! The end of the program: what is being written is finished, and another program may publish at once.

use std::sync::Arc;
use std::time::Duration;

use contract::Event;
use contract::upcoming::GetUpcoming;
use tauri::{AppHandle, Manager};
use tokio::sync::Notify;

use crate::shell::Shell;
use crate::window;

/// Longer than a single send to a network may take; a computer that is being switched off does not wait longer either.
const PATIENCE: Duration = Duration::from_secs(10);
/// A page that does not answer by then is not waited for.
const ANSWER: Duration = Duration::from_secs(5);
/// The same for a page that has to load first.
const FIRST_ANSWER: Duration = Duration::from_secs(30);

/// Ends the program in order when the system asks it to.
pub fn on_signals(app: &AppHandle) {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        for kind in [SignalKind::terminate(), SignalKind::interrupt(), SignalKind::hangup()] {
            let app = app.clone();
            tauri::async_runtime::spawn(async move {
                match signal(kind) {
                    Ok(mut asked) => {
                        asked.recv().await;
                        app.exit(0);
                    }
                    Err(error) => tracing::warn!(error.message = %error, "a request to end will end it at once"),
                }
            });
        }
    }
    #[cfg(not(unix))]
    let _ = app;
}

/// Quits from the tray, the menu bar or the Dock. The page first saves what was typed, and asks if posts are still scheduled.
pub fn once_stored(app: &AppHandle) {
    // where no profile is open nobody has typed anything
    let Some(host) = app.state::<Shell>().program.running() else { return app.exit(0) };
    let app = app.clone();
    tauri::async_runtime::spawn(async move {
        let has_page = app.get_webview_window(window::MAIN).is_some();
        if host.run(GetUpcoming {}).await.is_ok_and(|upcoming| upcoming.posts > 0 || upcoming.withdrawing) {
            // the page will ask, and macOS may have suspended a hidden one
            window::open(&app);
        } else if !has_page {
            return app.exit(0);
        }
        let patience = if has_page { ANSWER } else { FIRST_ANSWER };
        let shell = app.state::<Shell>();
        if ends(&shell.stays, || shell.happened.add(Event::Quit), shell.clock.sleep(patience)).await {
            app.exit(0);
        }
    });
}

/// Whether the page that was asked has nothing to store, as far as it says so in time. Where all is stored it ends the program itself.
async fn ends(stays: &Notify, ask: impl FnOnce(), too_late: impl Future<Output = ()>) -> bool {
    let stays = stays.notified();
    tokio::pin!(stays);
    // before asking: the answer may come at once
    stays.as_mut().enable();
    ask();
    tokio::select! {
        () = stays => false,
        () = too_late => true,
    }
}

/// Runs when the event loop ends, on its thread.
pub fn finish(app: &AppHandle) {
    let shell = app.state::<Shell>();
    let Some(host) = shell.program.running().filter(|_| shell.stop()) else { return };
    let clock = Arc::clone(&shell.clock);
    tauri::async_runtime::block_on(async move {
        tokio::select! {
            () = host.shutdown() => {}
            () = clock.sleep(PATIENCE) => tracing::warn!("the program ends although something is still being written"),
        }
    });
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use super::*;

    #[tokio::test]
    async fn a_page_with_something_to_store_keeps_the_program_and_a_silent_one_does_not() {
        let stays = Notify::new();
        assert!(!ends(&stays, || stays.notify_waiters(), pending()).await);
        assert!(ends(&stays, || {}, ready(())).await);
    }
}
