//! Ending the process without the C libraries' cleanup (ADR 146).
#![expect(unsafe_code, reason = "the standard library has neither call")]

use std::ffi::c_int;
use std::sync::atomic::{AtomicI32, Ordering};

// SAFETY: the signatures are those of the C library, and neither function has preconditions
unsafe extern "C" {
    safe fn atexit(handler: extern "C" fn()) -> c_int;
    safe fn _exit(code: c_int) -> !;
}

/// The exit code, or [`RUN_HANDLERS`].
static CODE: AtomicI32 = AtomicI32::new(RUN_HANDLERS);
const RUN_HANDLERS: c_int = -1;

/// Makes the coming exit end the process at once, with `code`. Call it last, because the newest exit handler runs first.
///
/// SQLCipher's handler wipes and frees its keys, while the thread of a dropped connection may still be using them.
pub fn skip_exit_handlers(code: u8) {
    extern "C" fn end() {
        match CODE.load(Ordering::SeqCst) {
            RUN_HANDLERS => {}
            code => _exit(code),
        }
    }
    CODE.store(code.into(), Ordering::SeqCst);
    atexit(end);
}

/// Undoes [`skip_exit_handlers`] when the exit didn't come.
pub fn restore_exit_handlers() {
    CODE.store(RUN_HANDLERS, Ordering::SeqCst);
}
