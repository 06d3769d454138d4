use std::thread;

use engine::ports::{Notice, Notifier};
use notify_rust::Notification;

/// Desktop notifications of the command line. There is no window to open, so they take no clicks.
#[derive(Debug, Clone, Default)]
pub struct SystemNotifier {}

impl Notifier for SystemNotifier {
    fn show(&self, notice: Notice) {
        // the system may take its time, or not be there at all
        let thread = thread::Builder::new().name("notification".to_owned()).spawn(move || {
            let mut notification = Notification::new();
            notification.appname("Sendoff").summary(&notice.title).body(&crate::notice::plain(&notice.body));
            crate::os::notice::prepare(&mut notification, crate::notice::needs_the_user(notice.kind));
            if let Err(error) = notification.show() {
                tracing::warn!(error.message = %error, "a notification was not shown");
            }
        });
        if let Err(error) = thread {
            tracing::warn!(error.message = %error, "a notification was not shown");
        }
    }
}
