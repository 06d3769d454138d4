//! `sendoff://` links, through `tauri-plugin-deep-link`.
//!
//! The plugin announces a link as a Tauri event. The window has no permission to listen to those, so a sign-in code never reaches
//! a page. Links wait in a channel until the engine runs: on macOS the link that starts the program arrives before `setup`.

use std::path::PathBuf;

use adapters::links::Handler;
use bridge::Program;
use engine::ports::Opens;
use tauri::{AppHandle, Manager, Wry};
use tauri_plugin_deep_link::{DeepLink, DeepLinkExt as _};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

/// Takes links from the start of the process on.
#[derive(Clone)]
pub struct Inbox(UnboundedSender<Arrival>);

/// The links that the engine has not followed yet, in order.
pub struct Pending(UnboundedReceiver<Arrival>);

enum Arrival {
    Link(String),
    Notification(Opens),
}

pub fn channel() -> (Inbox, Pending) {
    let (sender, receiver) = unbounded_channel();
    (Inbox(sender), Pending(receiver))
}

impl Inbox {
    fn put(&self, link: String) {
        // fails only while the program ends
        let _ = self.0.send(Arrival::Link(link));
    }
}

impl Pending {
    /// Hands each link to the engine, whose strict parser decides what it is.
    pub async fn follow(mut self, program: &Program) {
        while let Some(arrival) = self.0.recv().await {
            match (program.host().await, arrival) {
                (Ok(host), Arrival::Link(link)) => host.deep_link(&link).await,
                (Ok(host), Arrival::Notification(opens)) => host.lead_to(opens).await,
                (Err(_), _) => {}
            }
        }
    }
}

/// Shows what a notification leads to, once the workspace is open.
pub fn lead_to(app: &AppHandle, opens: Opens) {
    // fails only while the program ends
    let _ = app.state::<Inbox>().0.send(Arrival::Notification(opens));
}

/// Call this before the event loop runs.
pub fn listen(app: &AppHandle) {
    let inbox = app.state::<Inbox>().inner().clone();
    app.deep_link().on_open_url(move |event| event.urls().into_iter().for_each(|url| inbox.put(url.into())));
    app.manage(Listening);
}

/// Present once the plugin's events are heard.
struct Listening;

/// A link among the arguments of this start or of a second one. The plugin only finds one that stands alone, so not after `--profile`.
pub fn receive(app: &AppHandle, link: String) {
    // on macOS the plugin ignores arguments
    let heard = cfg!(any(windows, target_os = "linux")) && app.try_state::<Listening>().is_some();
    match app.try_state::<DeepLink<Wry>>().filter(|_| heard) {
        Some(plugin) => plugin.handle_cli_arguments(["sendoff-desktop", link.as_str()].into_iter()),
        None => app.state::<Inbox>().put(link),
    }
}

/// Makes this program the system's handler of the scheme. The plugin can't register arguments, so a named profile uses our own
/// handler. Starts other programs on Linux, so keep it off the main thread.
pub fn register(app: &AppHandle, named: Option<PathBuf>) {
    let registered = match named {
        // the application bundle declares the scheme
        _ if cfg!(target_os = "macos") => Ok(()),
        Some(profile) => Handler::of(profile).and_then(|handler| handler.register()).map_err(|error| error.to_string()),
        None => app.deep_link().register_all().map_err(|error| error.to_string()),
    };
    if let Err(error) = registered {
        tracing::warn!(error.message = %error, "sendoff:// links do not open this program");
    }
}
