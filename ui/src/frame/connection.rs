//! In a browser: says what to do when the page can't reach Sendoff.

use gloo_events::EventListener;
use yew::prelude::*;

use crate::components::{Notice, NoticeTone};
use crate::i18n::use_texts;
use crate::platform;
use crate::state::browser::{self, Connection};

#[hook]
pub fn use_connection() -> Connection {
    let connection = use_state_eq(browser::connection);
    let setter = connection.setter();
    use_effect_with((), move |()| {
        // it may have changed between drawing and listening
        setter.set(browser::connection());
        let follow = move |_: &Event| setter.set(browser::connection());
        let listener =
            platform::window().map(|window| EventListener::new(&window, browser::CONNECTION_CHANGED, follow));
        move || drop(listener)
    });
    *connection
}

#[derive(Properties, PartialEq)]
pub struct DisconnectedProps {
    pub connection: Connection,
}

#[component]
pub fn Disconnected(props: &DisconnectedProps) -> Html {
    let t = &use_texts().browser;
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(element) = node.cast::<web_sys::Element>() {
            browser::show_on_top(&element);
        }
    });
    let (title, advice) = if props.connection == Connection::Refused {
        (t.refused(), t.refused_advice())
    } else {
        (t.lost(), t.lost_advice())
    };
    html! {
        <div id="disconnected" class="disconnected" popover="manual" ref={node}>
            <Notice tone={NoticeTone::Bad}><p><b>{ title }</b></p><p>{ advice }</p></Notice>
        </div>
    }
}
