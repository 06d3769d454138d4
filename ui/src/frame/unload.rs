//! The shell unloads a window that stays closed, unless that would lose something (ADR 144).
//! `boot.js` looks at what is on the screen, and asks here for the rest.

use std::cell::RefCell;
use std::collections::BTreeMap;

use wasm_bindgen::closure::Closure;

use super::writing;
use crate::backend;
use crate::state::unsent;

type Condition = Box<dyn Fn() -> bool>;

thread_local! {
    static CONDITIONS: RefCell<BTreeMap<&'static str, Condition>> = RefCell::default();
}

/// For text that is kept only in memory after its field has gone. It replaces the last condition of this name.
pub fn prevent_while(name: &'static str, condition: impl Fn() -> bool + 'static) {
    CONDITIONS.with_borrow_mut(|all| all.insert(name, Box::new(condition)));
}

fn has_unsaved_work() -> bool {
    !writing::is_idle()
        || backend::is_calling()
        || unsent::is_any_in_memory()
        || CONDITIONS.with_borrow(|all| all.values().any(|condition| condition()))
}

pub fn set_up() {
    let ask = Closure::<dyn Fn() -> bool>::new(has_unsaved_work).into_js_value();
    js_sys::Reflect::set(&js_sys::global(), &"hasUnsavedWork".into(), &ask).ok();
}
