#![cfg_attr(all(not(debug_assertions), windows), windows_subsystem = "windows")]

//! The program with a window. Everything is in the library, where tests reach it.

use std::process::ExitCode;

#[expect(unsafe_code, reason = "only here it is certain that there is one thread")]
fn main() -> ExitCode {
    #[cfg(target_os = "linux")]
    if std::env::args_os().nth(1).is_some_and(|first| first == "--command-line") {
        return run_command_line();
    }
    // SAFETY: nothing has run yet
    unsafe {
        adapters::drawing::choose();
        #[cfg(target_os = "linux")]
        choose_wasm_interpreter();
    }
    sendoff_shell::run(std::env::args())
}

/// WebKitGTK 2.50's default interpreter reads its state from below the stack pointer after a call with many arguments. A signal
/// at that moment, such as the garbage collector's, crashes the page. That version still has the older interpreter, which is safe.
///
/// # Safety
/// It changes the environment, so the process must have no other thread yet.
#[cfg(target_os = "linux")]
#[expect(unsafe_code, reason = "the web process takes this option from its environment alone")]
unsafe fn choose_wasm_interpreter() {
    const IN_PLACE: &str = "JSC_useWasmIPInt";
    // SAFETY: the version is a constant, and the caller says that nobody else reads the environment
    unsafe {
        if webkit2gtk::ffi::webkit_get_minor_version() == 50 && std::env::var_os(IN_PLACE).is_none() {
            std::env::set_var(IN_PLACE, "0");
        }
    }
}

/// Becomes the `sendoff` beside this executable. An AppImage has no other way to its command line.
#[cfg(target_os = "linux")]
#[expect(clippy::print_stderr, reason = "this is the command line")]
fn run_command_line() -> ExitCode {
    use std::os::unix::process::CommandExt;

    let error = match std::env::current_exe() {
        Ok(own) => std::process::Command::new(own.with_file_name("sendoff")).args(std::env::args_os().skip(2)).exec(),
        Err(error) => error,
    };
    eprintln!("Couldn't start `sendoff`, which must be in the same folder as `sendoff-desktop`: {error}");
    ExitCode::FAILURE
}
