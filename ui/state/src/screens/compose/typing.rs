//! A typed letter is painted first, and the rest of the editor follows after that frame (ADR 201).

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

use super::desk::Sheet;
use crate::platform;

/// The letters of an open draft that only their fields show so far.
#[derive(Default)]
pub(super) struct Typing {
    is_postponing: Cell<bool>,
    /// Called once the editor has heard of them.
    waiting: RefCell<Vec<Callback<()>>>,
}

impl Typing {
    pub(super) fn edit(&self, edit: impl FnOnce(), caught_up: Callback<()>, catch_up: Callback<()>) {
        if !self.is_ahead() {
            platform::after_frame(move || catch_up.emit(()));
        }
        self.waiting.borrow_mut().push(caught_up);
        self.postponing(edit);
    }

    /// Runs a change that the editor hears of together with the waiting letters, if there are any.
    pub(super) fn postponing(&self, change: impl FnOnce()) {
        self.is_postponing.set(self.is_ahead());
        change();
        self.is_postponing.set(false);
    }

    pub(super) fn is_postponing(&self) -> bool {
        self.is_postponing.get()
    }

    pub(super) fn is_ahead(&self) -> bool {
        !self.waiting.borrow().is_empty()
    }

    pub(super) fn finish(&self) -> Vec<Callback<()>> {
        self.waiting.take()
    }
}

/// Brings the editor up to date before a click or a key that may be a command, so that neither acts on an older text.
#[hook]
pub fn use_catch_up(sheet: &Rc<Sheet>) {
    use_effect_with(sheet.clone(), |sheet| {
        let listeners = platform::window().map(|window| {
            ["keydown", "pointerdown"].map(|kind| {
                let sheet = sheet.clone();
                EventListener::new_with_options(
                    &window,
                    kind,
                    EventListenerOptions::run_in_capture_phase(),
                    move |event| {
                        if !event.dyn_ref::<KeyboardEvent>().is_some_and(only_types) {
                            sheet.catch_up();
                        }
                    },
                )
            })
        });
        move || drop(listeners)
    });
}

fn only_types(event: &KeyboardEvent) -> bool {
    event.key().chars().count() == 1 && !(event.ctrl_key() || event.meta_key() || event.alt_key())
}
