//! Every letter is stored, and everything that shows posts would be asked anew for each. While somebody types that waits for a lull.

use std::cell::{Cell, RefCell};

use contract::Tag;
use gloo_timers::future::TimeoutFuture;
use yew::platform::spawn_local;

use super::invalidate;

/// So long without a letter is a lull, in milliseconds.
const LULL_MS: u32 = 120;
/// Whoever never pauses is shown what changed after so many of those.
const WAITS_MAX: u32 = 25;

thread_local! {
    /// `None`: nobody types.
    static CHANGED: RefCell<Option<Vec<Tag>>> = const { RefCell::new(None) };
    static TYPED: Cell<bool> = const { Cell::new(false) };
}

/// Somebody typed a letter into a post.
pub fn typed() {
    TYPED.set(true);
    if is_typing() {
        return;
    }
    CHANGED.set(Some(Vec::new()));
    spawn_local(async {
        for _ in (0..WAITS_MAX).take_while(|_| TYPED.take()) {
            TimeoutFuture::new(LULL_MS).await;
        }
        invalidate(&CHANGED.take().unwrap_or_default());
    });
}

/// Letters came into a post, and there was no lull since.
pub fn is_typing() -> bool {
    CHANGED.with_borrow(Option::is_some)
}

/// As [`invalidate`], once nobody types.
pub fn invalidate_in_lull(tags: &[Tag]) {
    if CHANGED.with_borrow_mut(|changed| changed.as_mut().map(|changed| changed.extend_from_slice(tags))).is_none() {
        invalidate(tags);
    }
}
