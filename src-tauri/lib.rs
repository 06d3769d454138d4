//! The desktop shell: a window around the engine.
//!
//! It passes calls from the window to the engine and events back, keeps a tray icon, and hands over links and second starts. It knows
//! no rule of publishing and opens no database; its parts are adapters between Tauri and [`engine::Host`].

mod ahead;
mod arguments;
mod autostart;
#[cfg(any(windows, test))]
mod browser_keys;
mod events;
mod failure;
#[cfg(all(unix, not(target_os = "macos")))]
mod files;
mod instance;
mod ipc;
mod large_calls;
mod links;
mod locked;
#[cfg(target_os = "macos")]
mod macos;
mod menu;
mod navigation;
mod notifications;
mod save_dialog;
mod shell;
#[cfg(all(unix, not(target_os = "macos")))]
mod spelling;
mod start;
mod stop;
mod texts;
mod tray;
mod unload;
mod updates;
mod window;

use std::process::ExitCode;

use arguments::{Arguments, USAGE};

/// Runs the program until it is quit. Its exit code is 0, or 2 if the arguments are none of its own, or 1 if it could not start.
pub fn run(arguments: impl IntoIterator<Item = String>) -> ExitCode {
    let arguments: Vec<String> = arguments.into_iter().collect();
    if arguments.iter().any(|argument| argument == "--help" || argument == "-h") {
        print!("{USAGE}");
        return ExitCode::SUCCESS;
    }
    let parsed = match Arguments::parse(arguments) {
        Ok(parsed) => parsed,
        Err(error) => {
            eprintln!("{error}\n\n{USAGE}");
            return ExitCode::from(2);
        }
    };
    adapters::protect_process();
    adapters::memory::limit_free_heap();
    match adapters::place(parsed.profile.as_deref()).map_err(Into::into).and_then(|place| start::start(parsed, place)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            failure::report(texts::texts(contract::program::Language::default()), &error);
            ExitCode::FAILURE
        }
    }
}
