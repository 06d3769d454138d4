//! Comments that were begun but not sent. The web view's storage is plain, so an encrypted workspace keeps them in memory.

use std::cell::RefCell;
use std::collections::BTreeMap;

use crate::platform;

const PREFIXES: [&str; 2] = ["comment-", "reply-"];

thread_local! {
    static IN_MEMORY: RefCell<Option<BTreeMap<String, String>>> = const { RefCell::new(None) };
}

/// Moves the stored texts to memory, where they stay until the window is reloaded.
pub fn stop_storing() {
    IN_MEMORY.with_borrow_mut(|texts| {
        let texts = texts.get_or_insert_default();
        let Some(Ok(Some(storage))) = web_sys::window().map(|window| window.local_storage()) else { return };
        let names: Vec<String> = (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?).collect();
        for name in names.into_iter().filter(|name| PREFIXES.iter().any(|prefix| name.starts_with(prefix))) {
            let text = platform::recall(&name).unwrap_or_default();
            storage.remove_item(&name).ok();
            texts.insert(name, text);
        }
    });
}

pub fn is_any_in_memory() -> bool {
    IN_MEMORY.with_borrow(|texts| texts.iter().flatten().any(|(_, text)| !text.trim().is_empty()))
}

pub fn keep(name: &str, text: &str) {
    IN_MEMORY.with_borrow_mut(|texts| match texts {
        Some(texts) => drop(texts.insert(name.to_owned(), text.to_owned())),
        None => platform::remember(name, text),
    });
}

pub fn get(name: &str) -> Option<String> {
    IN_MEMORY
        .with_borrow(|texts| texts.as_ref().map_or_else(|| platform::recall(name), |texts| texts.get(name).cloned()))
}
