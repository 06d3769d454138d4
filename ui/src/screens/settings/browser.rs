//! Settings, Notifications: the browser's permission.

use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::Button;
use crate::i18n::use_texts;
use crate::state::browser::{Permission, ask_to_notify, notification_permission};

#[component]
pub fn BrowserNotifications() -> Html {
    let t = &use_texts().browser;
    let permission = use_state_eq(notification_permission);
    let setter = permission.setter();
    let onclick = Callback::from(move |_: MouseEvent| {
        let setter = setter.clone();
        spawn_local(async move { setter.set(ask_to_notify().await) });
    });
    let hint = match *permission {
        Permission::NotAsked => t.notifications_not_asked(),
        Permission::Granted => t.notifications_granted(),
        Permission::Denied => t.notifications_denied(),
    };
    html! {
        <div class="setting across">
            <div class="grow"><span class="label">{ t.notifications() }</span><p class="hint" role="status">{ hint }</p></div>
            if *permission == Permission::NotAsked {
                <Button id="allow-notifications" {onclick}>{ t.notifications_allow() }</Button>
            }
        </div>
    }
}
