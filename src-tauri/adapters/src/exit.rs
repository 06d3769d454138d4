//! Ending the process without the C libraries' cleanup (ADR 146).
#![expect(unsafe_code, reason = "the standard library has neither call")]

use std::ffi::c_int;
use std::sync::atomic::{AtomicU8, Ordering};

// SAFETY: the signatures are those of the C library, and neither function has preconditions
unsafe extern "C" {
    safe fn atexit(handler: extern "C" fn()) -> c_int;
    safe fn _exit(code: c_int) -> !;
}

/// Makes the coming exit end the process at once, with `code`. Call it last, because the newest exit handler runs first.
///
/// SQLCipher's handler wipes and frees its keys, while the thread of a dropped connection may still be using them.
pub fn skip_exit_handlers(code: u8) {
    static CODE: AtomicU8 = AtomicU8::new(0);
    extern "C" fn end() {
        _exit(CODE.load(Ordering::SeqCst).into());
    }
    CODE.store(code, Ordering::SeqCst);
    atexit(end);
}
