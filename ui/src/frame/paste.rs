//! Keeps a large paste from freezing the window.

use domain::post::Content;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast as _;
use web_sys::{ClipboardEvent, HtmlDocument};

use super::context::Toaster;
use crate::platform;

/// Characters. No field takes more, and a web view needs seconds to lay out a few million.
const TEXT_MAX: usize = 500_000;
/// Up to these sizes a text is inserted as if typed, so that each line has its spelling checked.
const TYPED_LINES_MAX: usize = 8;
const TYPED_BYTES_MAX: usize = 2_000;

/// Refuses a text that is too long before any field gets it, for as long as the result is kept.
pub fn refuse_long_texts(toaster: Toaster) -> Option<EventListener> {
    let (window, options) =
        (platform::window()?, EventListenerOptions { phase: EventListenerPhase::Capture, passive: false });
    Some(EventListener::new_with_options(&window, "paste", options, move |event| {
        let is_post = platform::focused().is_some_and(|field| field.has_attribute("data-part"));
        let limit = if is_post { Content::TEXT_MAX } else { TEXT_MAX };
        let text =
            event.dyn_ref::<ClipboardEvent>().and_then(|event| event.clipboard_data()?.get_data("text/plain").ok());
        if text.is_some_and(|text| text.chars().count() > limit) {
            event.prevent_default();
            event.stop_immediate_propagation();
            toaster.point_out(toaster.texts.frame.paste_too_long(limit));
        }
    }))
}

/// Replaces the selection of the focused field, as one step to undo. Returns whether the web view did.
pub fn insert_text(text: &str) -> bool {
    let Some(document) = platform::document().and_then(|document| document.dyn_into::<HtmlDocument>().ok()) else {
        return false;
    };
    let run =
        |command, value: &str| document.exec_command_with_show_ui_and_value(command, false, value).unwrap_or(false);
    // `insertText` lays the field out and sends two events for every line. A field takes HTML as plain text, all at once
    if text.len() > TYPED_BYTES_MAX || text.bytes().filter(|byte| *byte == b'\n').count() > TYPED_LINES_MAX {
        let last_line = if text.ends_with('\n') { "<br>" } else { "" };
        if run("insertHTML", &(text.replace('&', "&amp;").replace('<', "&lt;") + last_line)) {
            return true;
        }
    }
    run("insertText", text)
}
