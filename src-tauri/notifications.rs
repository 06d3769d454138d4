//! The window's notifications, and what a click on each opens or approves.
//!
//! A notification can't be made to stay on screen, so one that needs the user also marks the window in the taskbar.

mod link;
#[cfg_attr(all(unix, not(target_os = "macos")), path = "notifications/linux.rs")]
#[cfg_attr(target_os = "macos", path = "notifications/macos.rs")]
#[cfg_attr(windows, path = "notifications/windows.rs")]
mod system;
#[cfg(any(windows, test))]
mod toast;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use adapters::SystemEntropy;
use engine::ports::{Entropy as _, Notice, Notifier, Offer, Opens};
use tauri::{AppHandle, Manager, UserAttentionType};

use self::link::Click;
use crate::shell::Shell;

/// Only Linux reports that a notification was closed; elsewhere the oldest are forgotten.
const REMEMBERED_MAX: usize = 1_000;

type Failure = Box<dyn std::error::Error>;

#[derive(Debug, Clone)]
pub struct WindowNotifier {
    app: AppHandle,
    shown: Arc<Mutex<Shown>>,
}

/// What the system shows.
struct Message {
    id: i32,
    title: String,
    body: String,
    button: Option<String>,
}

/// What a click on each notification does.
#[derive(Debug, Default)]
struct Shown {
    last: i32,
    targets: BTreeMap<i32, Target>,
}

#[derive(Debug)]
struct Target {
    /// Random, so that nobody else can write the notification's link.
    key: u128,
    opens: Opens,
    offer: Option<Offer>,
}

impl Shown {
    fn add(&mut self, target: Target) -> i32 {
        self.last = self.last.wrapping_add(1);
        self.targets.insert(self.last, target);
        if self.targets.len() > REMEMBERED_MAX {
            self.targets.pop_first();
        }
        self.last
    }

    /// Takes the button's offer, or returns what a click opens.
    fn act(&mut self, id: Option<i32>, button: bool) -> Option<Opens> {
        match id.and_then(|id| self.targets.get_mut(&id)) {
            Some(target) if button => {
                // whoever asked may be gone
                let _ = target.offer.take()?.taken.try_send(());
                None
            }
            Some(target) => Some(target.opens.clone()),
            None => Some(Opens::Window),
        }
    }

    /// The same for a link. The button of an earlier run's notification only opens the post.
    fn follow(&mut self, click: Click) -> Option<Opens> {
        let is_known = self.targets.get(&click.id).is_some_and(|target| target.key == click.key);
        if is_known { self.act(Some(click.id), click.button) } else { Some(click.otherwise) }
    }
}

impl WindowNotifier {
    pub fn new(app: &AppHandle) -> Result<Self, Failure> {
        let notifier = Self { app: app.clone(), shown: Arc::default() };
        system::listen(&notifier)?;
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
        let mut key = [0; 16];
        let is_random = SystemEntropy.fill(&mut key).is_ok();
        let (key, offer) = (u128::from_ne_bytes(key), offer.filter(|_| is_random));
        let button = offer.as_ref().map(|offer| offer.title.clone());
        let id = self.shown().add(Target { key, opens: opens.clone(), offer });
        let (message, this) = (Message { id, title, body, button }, self.clone());
        // the notification service may be slow, or missing
        tauri::async_runtime::spawn_blocking(move || {
            let link = link::write(message.id, key, &opens);
            if let Err(error) = system::show(&this, message, &link) {
                tracing::warn!(error.message = %error, "a notification was not shown");
            }
        });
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

/// Follows `link` if it is a notification's, and says whether it was.
pub fn follow(app: &AppHandle, link: &str) -> bool {
    let Some(click) = link::read(link) else { return false };
    let opens = match app.try_state::<Shell>() {
        Some(shell) => shell.notifier.shown().follow(click),
        None => Some(click.otherwise),
    };
    if let Some(opens) = opens {
        open(app, opens);
    }
    true
}

fn open(app: &AppHandle, opens: Opens) {
    crate::window::open(app);
    crate::links::lead_to(app, opens);
}

#[cfg(test)]
mod tests {
    use tokio::sync::mpsc;

    use super::*;

    fn target(opens: Opens, offer: Option<Offer>) -> Target {
        Target { key: 42, opens, offer }
    }

    #[test]
    fn clicks_work_with_many_notifications_waiting_and_a_button_counts_once() {
        let mut shown = Shown::default();
        let (taken, mut answers) = mpsc::channel(2);
        let approval = Some(shown.add(target(Opens::Vault, Some(Offer { title: "Approve".to_owned(), taken }))));
        let accounts = Opens::Accounts { organisation: None };
        let others: Vec<i32> = (0..100).map(|_| shown.add(target(accounts.clone(), None))).collect();
        assert_eq!(shown.act(others.last().copied(), false), Some(accounts));
        assert_eq!(shown.act(approval, false), Some(Opens::Vault));
        assert!(answers.try_recv().is_err(), "a click approves nothing");
        assert_eq!([shown.act(approval, true), shown.act(approval, true)], [None, None]);
        assert!(answers.try_recv().is_ok() && answers.try_recv().is_err());

        for _ in 0..REMEMBERED_MAX {
            shown.add(target(Opens::Vault, None));
        }
        assert_eq!((shown.targets.len(), shown.act(approval, false)), (REMEMBERED_MAX, Some(Opens::Window)));
    }

    #[test]
    fn a_link_approves_only_with_the_key_of_its_notification() {
        let mut shown = Shown::default();
        let (taken, mut answers) = mpsc::channel(2);
        let id = shown.add(target(Opens::Vault, Some(Offer { title: "Approve".to_owned(), taken })));
        let button = |key| Click { id, key, button: true, otherwise: Opens::Window };
        assert_eq!(shown.follow(button(41)), Some(Opens::Window));
        assert!(answers.try_recv().is_err());
        assert_eq!(shown.follow(button(42)), None);
        assert!(answers.try_recv().is_ok());
    }
}
