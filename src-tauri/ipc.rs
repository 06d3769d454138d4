//! Calls from a window.
//!
//! A call comes here only if the window's capability grants the command. Tauri's own way, a function per command, would be a second
//! table beside the contract's.

use std::sync::{Arc, Once};

use bridge::{Call, Program, Remedy};
use contract::ApiError;
use tauri::ipc::{Invoke, InvokeBody, InvokeResolver, Response};
use tauri::{AppHandle, Manager, Wry};

use crate::shell::Shell;

/// Answers one call. An unknown command gets an error too, so this is always `true`.
pub fn handle(invoke: Invoke<Wry>) -> bool {
    let Invoke { message, resolver, .. } = invoke;
    let app = message.webview_ref().app_handle();
    let payload = match message.payload() {
        InvokeBody::Json(payload) => app.state::<Shell>().large_calls.resolve(payload),
        InvokeBody::Raw(_) => None,
    };
    match payload.ok_or_else(bridge::malformed).and_then(|payload| Call::read(message.command(), &payload)) {
        Ok(call) => answer(app.clone(), call, resolver),
        Err(error) => resolver.reject(error),
    }
    true
}

fn answer(app: AppHandle, call: Call, resolver: InvokeResolver<Wry>) {
    match call {
        Call::Contract { name, body, caller } => resolver.respond_async(async move {
            let answer = program(&app).call(name, body, caller).await?;
            // as bytes: the web view would read JSON, and the interface would write it anew to read it itself
            Ok(Response::new(answer.into_bytes()))
        }),
        Call::NextEvents { after } => {
            // the page asks for events once it is drawn. The release workflow waits for this line
            static SHOWN: Once = Once::new();
            if program(&app).running().is_some() {
                SHOWN.call_once(|| tracing::info!("the first screen is shown"));
            }
            resolver.respond_async(async move { Ok(app.state::<Shell>().happened.after(after).await) });
        }
        Call::StartError => resolver.respond_async(async move { Ok(program(&app).host().await.err()) }),
        Call::RepairProfile(how) => resolver.respond_async(async move { Ok(repair(&app, how).await?) }),
        Call::Quit => resolver.respond_async(async move {
            app.exit(0);
            Ok(())
        }),
        Call::Stay => {
            app.state::<Shell>().stays.notify_waiters();
            crate::window::open(&app);
            resolver.resolve(());
        }
        Call::GetUpdate => resolver.resolve(crate::updates::status(&app)),
        Call::AdvanceUpdate(step) => {
            crate::updates::advance(&app, step);
            resolver.resolve(());
        }
    }
}

/// Tries again to open a workspace that didn't open at the start.
pub async fn repair(app: &AppHandle, how: Remedy) -> Result<(), ApiError> {
    static OPENED: Once = Once::new();
    let host = program(app).remedy(how).await?;
    // the user and the keyring may both have opened it
    OPENED.call_once(|| {
        crate::events::forward(app, &host);
        // commands wait for the engine to start, but not for a repair
        app.state::<Shell>().happened.add(bridge::everything_changed());
        app.state::<Shell>().opened.notify_one();
    });
    Ok(())
}

fn program(app: &AppHandle) -> Arc<Program> {
    Arc::clone(&app.state::<Shell>().program)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use bridge::ShellCommand;

    #[test]
    fn the_window_is_granted_the_commands_and_nothing_else() {
        let capability: serde_json::Value = serde_json::from_str(include_str!("capabilities/main.json")).unwrap();
        assert_eq!(capability["windows"], serde_json::json!([crate::window::MAIN]));
        // zooming is for the keys for larger and smaller
        let granted = serde_json::json!(["core:webview:allow-set-webview-zoom", "all-commands"]);
        assert_eq!(capability["permissions"], granted);
        let generated = include_str!("permissions/commands.toml").split_once("commands.allow =").unwrap().1;
        let allowed: BTreeSet<&str> = serde_json::from_str(generated).unwrap();
        let names = contract::TABLE.iter().map(|row| row.name).chain(ShellCommand::ALL.map(ShellCommand::name));
        assert_eq!(allowed, names.collect());
        // no page from elsewhere has any grant, and there is no second file that could give one
        assert!(capability.get("remote").is_none());
        let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src-tauri/capabilities")).unwrap();
        assert_eq!(files.count(), 1);
    }
}
