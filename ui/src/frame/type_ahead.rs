//! Keeps keys that are typed before their target exists, and delivers them in order once it does.
//!
//! After C or Ctrl+K people type at once, but the editor has to load and the palette has to be drawn. Without this the first letters
//! were lost, or ran as shortcuts of the screen that was still there.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{ClipboardEvent, Element, Event, HtmlElement, InputEvent, KeyboardEvent};
use yew::platform::spawn_local;

use crate::{later, platform};

/// What hasn't come by then won't come. Its keys are dropped, because anywhere else they would be shortcuts.
const PATIENCE_MS: f64 = 15_000.0;
const POLL_MS: u32 = 4;
const EDITOR: &str = ".compose textarea";

enum Input {
    Key(KeyboardEvent),
    Paste(String),
}

#[derive(Default)]
struct State {
    /// Conditions that keys wait for, each with its deadline.
    waits: Vec<(Box<dyn Fn() -> bool>, f64)>,
    queue: VecDeque<Input>,
    delivering: bool,
}

thread_local! {
    static STATE: RefCell<State> = RefCell::default();
    /// The events that arrive now come from held input.
    static IS_REPLAYING: Cell<bool> = const { Cell::new(false) };
}

/// Holds keys back until `ready`.
pub fn hold(ready: impl Fn() -> bool + 'static) {
    STATE.with_borrow_mut(|state| state.waits.push((Box::new(ready), platform::now_ms() + PATIENCE_MS)));
    deliver_when_ready();
}

/// Holds keys back until the palette's field has the focus.
pub fn expect_palette() {
    hold(|| focused_in(".palette input").is_some());
}

/// Holds keys back until the editor of a new post has the focus.
pub fn expect_editor() {
    let old = platform::document().and_then(|document| document.query_selector(EDITOR).ok()?);
    let at = || platform::window().and_then(|window| window.location().hash().ok()).unwrap_or_default();
    match old {
        Some(field) if at() == "#/compose" => platform::focus(&field),
        old => hold(move || {
            let is_there = focused_in(EDITOR).is_some() && old.as_ref().is_none_or(|old| !old.is_connected());
            is_there || !at().starts_with("#/compose")
        }),
    }
}

fn focused_in(selector: &str) -> Option<Element> {
    platform::focused().filter(|focused| focused.matches(selector).unwrap_or_default())
}

/// Whether keys still have to wait.
fn is_waiting() -> bool {
    let waits = STATE.with_borrow_mut(|State { waits, queue, .. }| {
        waits.retain(|(ready, _)| !ready());
        if waits.iter().any(|(_, deadline)| *deadline < platform::now_ms()) {
            waits.clear();
            queue.clear();
        }
        !waits.is_empty()
    });
    waits || later::is_awaited()
}

/// Listens ahead of every other handler, for as long as the result is kept.
pub fn listen() -> Option<[EventListener; 4]> {
    let window = platform::window()?;
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let keep = |event: &Event| {
        if !event.is_trusted() || !(is_waiting() || STATE.with_borrow(|state| !state.queue.is_empty())) {
            return;
        }
        let Some(input) = input_of(event) else { return };
        event.prevent_default();
        event.stop_immediate_propagation();
        STATE.with_borrow_mut(|state| state.queue.push_back(input));
        deliver_when_ready();
    };
    // a character that comes without a key press must not overtake the held ones
    let keep_in_order = move |event: &Event| {
        if !IS_REPLAYING.get() && STATE.with_borrow(|state| !state.queue.is_empty()) && !is_waiting() {
            keep(event);
        }
    };
    // whoever clicks has moved on, so the field gets its text before it loses the focus
    let forget = |_: &Event| {
        while !is_waiting() && platform::is_typing() && deliver_next() {}
        STATE.with_borrow_mut(|state| {
            if !std::mem::take(&mut state.waits).is_empty() {
                state.queue.clear();
            }
        });
    };
    Some([
        EventListener::new_with_options(&window, "keydown", options, keep),
        EventListener::new_with_options(&window, "paste", options, keep),
        EventListener::new_with_options(&window, "beforeinput", options, keep_in_order),
        EventListener::new_with_options(&window, "pointerdown", options, forget),
    ])
}

/// `None` for what only the web view itself can carry out.
fn input_of(event: &Event) -> Option<Input> {
    if let Some(paste) = event.dyn_ref::<ClipboardEvent>() {
        return paste.clipboard_data()?.get_data("text/plain").ok().filter(|text| !text.is_empty()).map(Input::Paste);
    }
    if let Some(input) = event.dyn_ref::<InputEvent>() {
        return input.data().filter(|_| input.input_type() == "insertText").map(Input::Paste);
    }
    let event = event.dyn_ref::<KeyboardEvent>()?;
    let key = event.key();
    let is_named = matches!(key.as_str(), "Enter" | "Backspace" | "Escape" | "ArrowUp" | "ArrowDown");
    let opens_palette =
        platform::press(event).printed(false).eq_ignore_ascii_case("k") && (event.ctrl_key() || event.meta_key());
    (is_named || opens_palette || is_text(event)).then(|| Input::Key(event.clone()))
}

fn is_text(event: &KeyboardEvent) -> bool {
    // AltGr is Ctrl+Alt on Windows; on a Mac Option types characters
    let plain = if platform::is_mac() { !event.ctrl_key() } else { event.ctrl_key() == event.alt_key() };
    event.key().chars().count() == 1 && plain && !event.meta_key()
}

fn deliver_when_ready() {
    if STATE.with_borrow_mut(|state| std::mem::replace(&mut state.delivering, true)) {
        return;
    }
    spawn_local(async {
        let mut was_waiting = true;
        loop {
            // one input per turn, and a turn's rest after a wait: what the last key changed is drawn before the next one comes
            TimeoutFuture::new(POLL_MS).await;
            let waiting = is_waiting();
            if std::mem::replace(&mut was_waiting, waiting) || waiting {
                continue;
            }
            if !deliver_next() {
                break;
            }
        }
        STATE.with_borrow_mut(|state| state.delivering = false);
    });
}

/// Delivers the next key, or in a field all text up to the next key that isn't text. Returns whether anything was held.
fn deliver_next() -> bool {
    let is_in_text = super::undo::is_in_text();
    let next = STATE.with_borrow_mut(|State { queue, .. }| {
        let texts = queue.iter().map_while(|input| match input {
            Input::Key(event) => (is_in_text && is_text(event)).then(|| event.key()),
            Input::Paste(text) => Some(text.clone()),
        });
        let texts: Vec<String> = texts.collect();
        queue.drain(..texts.len());
        if texts.is_empty() { queue.pop_front() } else { Some(Input::Paste(texts.concat())) }
    });
    let Some(next) = next else { return false };
    IS_REPLAYING.set(true);
    match next {
        Input::Key(event) => replay(&event).unwrap_or_default(),
        Input::Paste(text) => insert(&text),
    }
    IS_REPLAYING.set(false);
    true
}

/// Sends a copy of the key to what has the focus. A scripted event has no default action, so that is done here.
fn replay(original: &KeyboardEvent) -> Option<()> {
    let target = platform::focused().or_else(|| platform::document()?.body().map(Into::into))?;
    let arguments = js_sys::Array::of2(&JsValue::from_str("keydown"), original);
    let copy =
        js_sys::Reflect::construct(&original.unchecked_ref::<js_sys::Object>().constructor(), &arguments).ok()?;
    if !target.dispatch_event(copy.unchecked_ref()).ok()? || original.meta_key() {
        return None;
    }
    match original.key().as_str() {
        _ if original.ctrl_key() => {}
        "Backspace" => platform::edit_text("delete"),
        "Enter" if target.tag_name() == "TEXTAREA" => insert("\n"),
        "Enter" | " " if target.matches("button, a, summary").ok()? => target.dyn_ref::<HtmlElement>()?.click(),
        "Escape" => drop(target.closest("dialog").ok()??.dispatch_event(&Event::new("cancel").ok()?)),
        _ => {}
    }
    Some(())
}

fn insert(text: &str) {
    super::paste::insert_text(text);
}
