//! The window's notifications, through `tauri-plugin-notification`.
//!
//! The plugin reports a click by the notification's number; what that opens or approves stays here. It can't make a notification stay
//! on screen, so one that needs the user also marks the window in the taskbar.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use engine::ports::{Notice, Notifier, Offer, Opens};
use tauri::{AppHandle, Manager, UserAttentionType};
use tauri_plugin_notification::{Action, ActionType, NotificationExt as _};

/// The plugin's name for a click on the notification itself.
const TAP: &str = "tap";
const BUTTON: &str = "offer";
/// Only Linux reports that a notification was closed; elsewhere the oldest are forgotten.
const REMEMBERED_MAX: usize = 1_000;

#[derive(Debug, Clone)]
pub struct WindowNotifier {
    app: AppHandle,
    shown: Arc<Mutex<Shown>>,
}

/// What a click on each notification does.
#[derive(Debug, Default)]
struct Shown {
    last: i32,
    targets: BTreeMap<i32, (Opens, Option<Offer>)>,
}

impl Shown {
    fn add(&mut self, opens: Opens, offer: Option<Offer>) -> i32 {
        self.last = self.last.wrapping_add(1);
        self.targets.insert(self.last, (opens, offer));
        if self.targets.len() > REMEMBERED_MAX {
            self.targets.pop_first();
        }
        self.last
    }

    /// Takes the button's offer, or returns what a click opens.
    fn act(&mut self, id: Option<i32>, action: &str) -> Option<Opens> {
        match (id.and_then(|id| self.targets.get_mut(&id)), action) {
            (Some((_, offer)), BUTTON) => {
                // whoever asked may be gone
                let _ = offer.take()?.taken.try_send(());
                None
            }
            (Some((opens, _)), TAP) => Some(opens.clone()),
            _ => Some(Opens::Window),
        }
    }
}

impl WindowNotifier {
    /// `open` is called on a background thread.
    pub fn new(app: &AppHandle, open: fn(&AppHandle, Opens)) -> tauri_plugin_notification::Result<Self> {
        let notifier = Self { app: app.clone(), shown: Arc::default() };
        let this = notifier.clone();
        app.notification().on_action(move |performed| {
            let id = performed.notification().map(|notification| notification.id());
            let opens = this.shown().act(id, performed.action_id());
            if let Some(opens) = opens {
                open(&this.app, opens);
            }
        })?;
        Ok(notifier)
    }

    /// Shows a message of the program itself; a click opens the window.
    pub fn say(&self, title: &str, body: &str) {
        self.send(title.to_owned(), body.to_owned(), Opens::Window, None);
    }

    fn shown(&self) -> MutexGuard<'_, Shown> {
        self.shown.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn send(&self, title: String, body: String, opens: Opens, offer: Option<Offer>) {
        let button = offer.as_ref().map(|offer| offer.title.clone());
        let (id, this) = (self.shown().add(opens, offer), self.clone());
        // the notification service may be slow, or missing
        tauri::async_runtime::spawn_blocking(move || {
            if let Err(error) = this.display(id, title, &body, button) {
                tracing::warn!(error.message = %error, "a notification was not shown");
            }
        });
    }

    fn display(
        &self,
        id: i32,
        title: String,
        body: &str,
        button: Option<String>,
    ) -> tauri_plugin_notification::Result<()> {
        adapters::notice::introduce(&self.app.config().identifier);
        let plugin = self.app.notification();
        let mut builder = plugin.builder().id(id).title(title).body(adapters::notice::plain(body));
        if let Some(label) = button {
            let actions = vec![Action::builder(BUTTON, label.clone()).build()];
            plugin.register_action_types(vec![ActionType::builder(label.clone()).actions(actions).build()])?;
            builder = builder.action_type_id(label);
        }
        #[cfg(all(unix, not(target_os = "macos")))]
        {
            let this = self.clone();
            builder = builder.on_close(move || drop(this.shown().targets.remove(&id)));
        }
        builder.show()
    }
}

impl Notifier for WindowNotifier {
    fn show(&self, notice: Notice) {
        if adapters::notice::needs_the_user(notice.kind)
            && let Some(window) = self.app.get_webview_window(crate::window::MAIN)
        {
            // only a hint, which not every desktop takes
            let _ = window.request_user_attention(Some(UserAttentionType::Informational));
        }
        self.send(notice.title, notice.body, notice.opens, notice.offer);
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::mpsc;

    use super::*;

    #[test]
    fn clicks_work_with_many_notifications_waiting_and_a_button_counts_once() {
        let mut shown = Shown::default();
        let (taken, mut answers) = mpsc::channel(2);
        let approval = shown.add(Opens::Vault, Some(Offer { title: "Approve".to_owned(), taken }));
        let others: Vec<i32> = (0..100).map(|_| shown.add(Opens::Accounts { organisation: None }, None)).collect();
        assert_eq!(shown.act(others.last().copied(), TAP), Some(Opens::Accounts { organisation: None }));
        assert_eq!(shown.act(Some(approval), TAP), Some(Opens::Vault));
        assert!(answers.try_recv().is_err(), "a click approves nothing");
        assert_eq!([shown.act(Some(approval), BUTTON), shown.act(Some(approval), BUTTON)], [None, None]);
        assert!(answers.try_recv().is_ok() && answers.try_recv().is_err());

        for _ in 0..REMEMBERED_MAX {
            shown.add(Opens::Vault, None);
        }
        assert_eq!((shown.targets.len(), shown.act(Some(approval), TAP)), (REMEMBERED_MAX, Some(Opens::Window)));
    }
}
