//! One listener for all keys of the window.

use std::cell::RefCell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::context::{Bound, Offers};
use super::{type_ahead, undo};
use crate::route::Route;
use crate::state::keys::{Cmd, Keyboard, Meaning, Scope};
use crate::state::undo::Direction;
use crate::{later, platform};

/// Runs the offered commands by their keys.
#[hook]
pub fn use_keyboard(offers: Offers) {
    // not in effects: Yew runs those after the first screen is shown, and a key that came in between would be lost
    use_memo((), |()| (type_ahead::listen(), undo::listen()));
    use_memo(offers, |offers| {
        let offers = offers.clone();
        let keyboard = RefCell::new(Keyboard::default());
        let mac = platform::is_mac();
        let listener = platform::document().map(|document| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
                // what is typed for a screen that is still coming is no command of the one before it
                if event.default_prevented() || later::is_awaited() {
                    return;
                }
                let mut bound: Vec<Bound> = offers.all();
                if platform::dialog_is_open() {
                    // a dialog has its own keys; only what helps everywhere goes on
                    bound.retain(|offer| matches!(offer.cmd, Cmd::Palette));
                }
                // a key pressed in a side panel must not approve or schedule a post on the screen behind it
                if platform::focused().is_some_and(|focused| matches!(focused.closest("[data-own-keys]"), Ok(Some(_))))
                {
                    bound.retain(|offer| offer.cmd.scope() == Scope::Everywhere);
                }
                // the calendar and the editor beside it use the same letters, and the focus decides
                if let Some(panel) = platform::document().and_then(|page| page.get_element_by_id("calendar-panel")) {
                    let is_inside = platform::focused().is_some_and(|focused| panel.contains(Some(&focused)));
                    bound.retain(|offer| match offer.cmd.scope() {
                        Scope::Calendar | Scope::Screen(Route::WeekPlan) => !is_inside,
                        Scope::Compose => is_inside,
                        _ => true,
                    });
                }
                let own = event.key() == "Enter" || event.key().starts_with("Arrow") && !event.alt_key();
                if own && !event.ctrl_key() && !event.meta_key() && platform::is_on_control(event) {
                    return;
                }
                let commands: Vec<Cmd> = bound.iter().map(|offer| offer.cmd).collect();
                let press = platform::press(event);
                if let Some(direction) = Direction::of(&press, mac) {
                    return undo::run(event, direction, &bound);
                }
                let meaning = keyboard.borrow_mut().press(&press, &commands, mac, platform::now_ms());
                match meaning {
                    // whoever holds the key of an approval has read one post
                    Meaning::Run(cmd) if event.repeat() && !cmd.repeats() => event.prevent_default(),
                    // nor has anybody read it who typed ahead of the screen
                    Meaning::Run(cmd) if !event.is_trusted() && cmd.scope() == Scope::Approvals => {
                        event.prevent_default()
                    }
                    Meaning::Run(cmd) => {
                        event.prevent_default();
                        if cmd == Cmd::Palette {
                            type_ahead::expect_palette();
                        }
                        if let Some(offer) = bound.iter().find(|offer| offer.cmd == cmd) {
                            offer.run.emit(());
                        }
                    }
                    Meaning::Begun => event.prevent_default(),
                    Meaning::Nothing => {}
                }
            })
        });
        platform::mark("keys");
        listener
    });
}
