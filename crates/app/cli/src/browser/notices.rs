//! Notifications go to a page that the browser lets show them, and otherwise to this computer's desktop.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use engine::ports::{Clock, Notice, Notifier, Opens};
use serde_json::{Value, json};
use tokio::runtime::Handle;
use tokio::sync::Notify;

/// An open page asks again well within this time.
const FETCHED_WITHIN: Duration = Duration::from_secs(10);
/// A click on an older notification only brings the tab to the front.
const REMEMBERED_MAX: usize = 1_000;

#[derive(Debug, Clone)]
pub struct Notices(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    desktop: Arc<dyn Notifier>,
    clock: Arc<dyn Clock>,
    runtime: Handle,
    state: Mutex<State>,
    more: Notify,
}

#[derive(Debug, Default)]
struct State {
    /// A page has asked for notifications, and none has gone unfetched since.
    has_page: bool,
    last: u64,
    waiting: BTreeMap<u64, Notice>,
    shown: BTreeMap<u64, Opens>,
}

impl Notices {
    pub fn new(desktop: Arc<dyn Notifier>, clock: Arc<dyn Clock>) -> Self {
        Self(Arc::new(Shared {
            desktop,
            clock,
            runtime: Handle::current(),
            state: Mutex::default(),
            more: Notify::new(),
        }))
    }

    /// Returns when there may be something to [take](Self::take).
    pub async fn wait(&self) {
        self.state().has_page = true;
        self.0.more.notified().await;
    }

    /// Hands each waiting notification to one page.
    pub fn take(&self) -> Vec<Value> {
        let mut state = self.state();
        state.has_page = true;
        let mut taken = Vec::new();
        while let Some((number, notice)) = state.waiting.pop_first() {
            taken.push(json!({ "number": number, "title": notice.title, "body": notice.body }));
            state.shown.insert(number, notice.opens);
            if state.shown.len() > REMEMBERED_MAX {
                state.shown.pop_first();
            }
        }
        taken
    }

    /// What a click on this notification opens.
    pub fn opens(&self, number: u64) -> Option<Opens> {
        self.state().shown.get(&number).cloned()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn stop_waiting_for(&self, number: u64) {
        let mut state = self.state();
        if let Some(notice) = state.waiting.remove(&number) {
            state.has_page = false;
            self.0.desktop.show(notice);
        }
    }
}

impl Notifier for Notices {
    fn show(&self, notice: Notice) {
        let mut state = self.state();
        if !state.has_page {
            return self.0.desktop.show(notice);
        }
        state.last += 1;
        let (number, this) = (state.last, self.clone());
        state.waiting.insert(number, notice);
        self.0.more.notify_one();
        self.0.runtime.spawn(async move {
            this.0.clock.sleep(FETCHED_WITHIN).await;
            this.stop_waiting_for(number);
        });
    }
}

#[cfg(test)]
mod tests {
    use adapters::SystemClock;
    use engine::ports::NoticeKind;

    use super::*;

    #[derive(Debug, Default)]
    struct Desktop(Mutex<Vec<String>>);

    impl Notifier for Desktop {
        fn show(&self, notice: Notice) {
            self.0.lock().unwrap().push(notice.title);
        }
    }

    #[tokio::test]
    async fn a_notification_is_shown_once_by_a_page_or_else_by_the_desktop() {
        let desktop = Arc::new(Desktop::default());
        let notices = Notices::new(desktop.clone(), Arc::new(SystemClock));
        let show = |title: &str| {
            let (title, body) = (title.to_owned(), String::new());
            notices.show(Notice { kind: NoticeKind::Paused, title, body, opens: Opens::Vault, offer: None });
        };
        show("before any page");
        assert!(notices.take().is_empty());

        show("for the page");
        notices.wait().await;
        assert_eq!(notices.take(), [json!({ "number": 1, "title": "for the page", "body": "" })]);
        notices.stop_waiting_for(1);
        assert_eq!((notices.opens(1), notices.opens(2)), (Some(Opens::Vault), None));

        show("after the tab was closed");
        notices.stop_waiting_for(2);
        assert!(notices.take().is_empty());
        assert_eq!(*desktop.0.lock().unwrap(), ["before any page", "after the tab was closed"]);
    }
}
