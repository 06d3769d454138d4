//! What differs when `sendoff serve --browser` serves the interface. The command line's `bridge.js` is the other half.

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast as _, JsValue};

/// The name of the window's event that follows a change of [`connection`].
pub const CONNECTION_CHANGED: &str = "connection";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Connection {
    Open,
    /// The server has stopped, or the tunnel to it is down.
    Lost,
    /// The page doesn't have the secret of the server's current start.
    Refused,
}

/// Whether the browser lets the page show notifications.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Permission {
    NotAsked,
    Granted,
    Denied,
}

fn member(of: &JsValue, name: &str) -> JsValue {
    Reflect::get(of, &name.into()).unwrap_or_default()
}

pub fn is_in_browser() -> bool {
    member(&js_sys::global(), "inBrowser").is_truthy()
}

/// Always open in the desktop app.
pub fn connection() -> Connection {
    match member(&js_sys::global(), "connection").as_string().as_deref() {
        Some("lost") => Connection::Lost,
        Some("refused") => Connection::Refused,
        _ => Connection::Open,
    }
}

/// Makes the other tabs start over. They hear of it through their storage.
pub fn announce_other_workspace() {
    if is_in_browser() {
        crate::platform::remember("workspace-opened", &crate::platform::now_ms().to_string());
    }
}

pub fn notification_permission() -> Permission {
    match member(&member(&js_sys::global(), "Notification"), "permission").as_string().as_deref() {
        Some("default") => Permission::NotAsked,
        Some("granted") => Permission::Granted,
        _ => Permission::Denied,
    }
}

/// Browsers ask only right after a click.
pub async fn ask_to_notify() -> Permission {
    if let Some(asked) = call_method(&member(&js_sys::global(), "Notification"), "requestPermission") {
        wasm_bindgen_futures::JsFuture::from(Promise::resolve(&asked)).await.ok();
    }
    notification_permission()
}

/// Puts an element with the `popover` attribute above everything, open dialogs included.
pub fn show_on_top(element: &web_sys::Element) {
    call_method(element, "showPopover");
}

fn call_method(of: &JsValue, name: &str) -> Option<JsValue> {
    member(of, name).dyn_into::<Function>().ok()?.call0(of).ok()
}
