//! What the first screen needs is put into the page before that could ask for it: its code, and its answers, for which it would wait
//! until the isolation frame is loaded. The page does without either.

use contract::Command as _;
use contract::accounts::ListAccounts;
use contract::personas::ListPersonas;
use contract::posts::GetToday;
use contract::status::GetProgram;
use contract::teams::GetTeams;
use serde_json::json;
use tauri::{AppHandle, Manager};

use crate::shell::Shell;

/// Has the first page of this view begin to compile its code. WebKitGTK passes a fetched file from process to process in pieces of
/// 8 kB, and the argument of a function in one.
#[cfg(all(unix, not(target_os = "macos")))]
pub fn compile(app: &AppHandle, view: &webkit2gtk::WebView) {
    use base64::prelude::{BASE64_STANDARD, Engine as _};
    use webkit2gtk::{LoadEvent, WebViewExt as _, gio, glib};

    // an older web view knows no `fromBase64`, and its page fetches the file
    const SCRIPT: &str = "globalThis.compiledAhead ??= WebAssembly.compile(Uint8Array.fromBase64(code))";
    let Some(code) = app.asset_resolver().get("sendoff-ui_bg.wasm".to_owned()) else { return };
    let arguments = glib::VariantDict::new(None);
    arguments.insert("code", BASE64_STANDARD.encode(code.bytes));
    let arguments = std::cell::Cell::new(Some(arguments.end()));
    view.connect_load_changed(move |view, event| {
        if event == LoadEvent::Committed
            && let Some(arguments) = arguments.take()
        {
            view.call_async_javascript_function(SCRIPT, Some(&arguments), None, None, gio::Cancellable::NONE, drop);
        }
    });
}

/// Hands the first page what its `main.rs` asks for. That is for the first frame alone: the page asks again once it hears events.
pub async fn answer(app: &AppHandle) {
    let shell = app.state::<Shell>();
    let mut answers = Vec::new();
    for name in [GetToday::NAME, ListPersonas::NAME, ListAccounts::NAME, GetTeams::NAME, GetProgram::NAME] {
        // what fails is said when the page asks for it
        if let Ok(answer) = shell.program.call(name, json!({}), 0).await {
            answers.push((name, answer));
        }
    }
    shell.page_begun.notified().await;
    // each answer is a string in JSON, so nothing that a post says is code
    let script = format!("globalThis.answeredAhead ??= new Map({})", json!(answers));
    if let Some(Err(error)) = app.get_webview_window(crate::window::MAIN).map(|window| window.eval(script)) {
        tracing::warn!(error.message = %error, "the page was not handed its first answers");
    }
}
