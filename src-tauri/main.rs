#![cfg_attr(all(not(debug_assertions), windows), windows_subsystem = "windows")]

//! The program with a window. Everything is in the library, where tests reach it.

use std::process::ExitCode;

#[expect(unsafe_code, reason = "only here it is certain that there is one thread")]
fn main() -> ExitCode {
    // SAFETY: nothing has run yet
    unsafe { adapters::drawing::choose() };
    sendoff_shell::run(std::env::args())
}
