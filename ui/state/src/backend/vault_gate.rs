//! Holds back a command that needs a vault until there is one. Every command passes here, so no screen has to create it.

use std::cell::RefCell;

use futures::channel::oneshot;
use yew::Callback;

thread_local! {
    static WAITING: RefCell<Vec<oneshot::Sender<bool>>> = const { RefCell::new(Vec::new()) };
    static ON_NEEDED: RefCell<Option<Callback<()>>> = const { RefCell::new(None) };
}

/// Registers who sets up the vault. They answer with [`vault_settled`].
pub fn when_vault_is_needed(set_up: Callback<()>) {
    ON_NEEDED.set(Some(set_up));
}

/// Releases the waiting commands. They run again if the vault `exists` now, and fail otherwise.
pub fn vault_settled(exists: bool) {
    for waiting in WAITING.take() {
        waiting.send(exists).ok();
    }
}

/// Asks for a vault. False if the user declined.
pub(super) async fn created() -> bool {
    let Some(set_up) = ON_NEEDED.with_borrow(Clone::clone) else { return false };
    let (sender, settled) = oneshot::channel();
    WAITING.with_borrow_mut(|waiting| waiting.push(sender));
    set_up.emit(());
    settled.await.unwrap_or(false)
}
