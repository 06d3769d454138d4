//! Notifications through `tauri-plugin-notification`, which reports a click by the notification's number.

use tauri_plugin_notification::{Action, ActionType, NotificationExt as _};

use super::{Failure, Message, WindowNotifier};

const BUTTON: &str = "offer";

pub fn listen(notifier: &WindowNotifier) -> Result<(), Failure> {
    let this = notifier.clone();
    notifier.app.notification().on_action(move |performed| {
        let id = performed.notification().map(|notification| notification.id());
        let opens = this.shown().act(id, performed.action_id() == BUTTON);
        if let Some(opens) = opens {
            super::open(&this.app, opens);
        }
    })?;
    Ok(())
}

pub fn show(notifier: &WindowNotifier, message: Message, _link: &str) -> Result<(), Failure> {
    let Message { id, title, body, button } = message;
    let plugin = notifier.app.notification();
    let mut builder = plugin.builder().id(id).title(title).body(adapters::notice::plain(&body));
    if let Some(label) = button {
        let actions = vec![Action::builder(BUTTON, label.clone()).build()];
        plugin.register_action_types(vec![ActionType::builder(label.clone()).actions(actions).build()])?;
        builder = builder.action_type_id(label);
    }
    let this = notifier.clone();
    Ok(builder.on_close(move || drop(this.shown().targets.remove(&id))).show()?)
}
