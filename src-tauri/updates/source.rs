//! Where updates come from, and whose signature they need.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use engine::ports::{Networks, Routing};
use tauri::{AppHandle, Manager};
use tauri_plugin_updater::{Updater, UpdaterExt};
use url::Url;

use super::lock;

const CHECK_TIMEOUT: Duration = Duration::from_secs(30);
/// A download may take long, but not stall for this long.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

pub struct Source {
    /// The URL of `latest.json`.
    url: Url,
    /// A minisign public key in Base64, as `tauri signer generate` writes it.
    key: String,
    /// The plugin builds a client for the check and another for the download, which may be days later.
    routing: Arc<Mutex<Routing>>,
}

impl Source {
    /// `None` if this build doesn't update itself.
    pub fn of_this_build() -> Option<Self> {
        // the updater would overwrite an executable that no installer made with an AppImage
        let is_installed = tauri::utils::platform::bundle_type().is_some() || for_tests("APPIMAGE").is_some();
        let setting = |name: &str, built_in: Option<&str>| {
            let value = for_tests(name).or_else(|| built_in.map(str::to_owned))?;
            Some(value.trim().to_owned()).filter(|value| !value.is_empty())
        };
        let url = setting("SENDOFF_UPDATE_URL", option_env!("SENDOFF_UPDATE_URL"))?.parse().ok()?;
        let key = setting("SENDOFF_UPDATE_KEY", option_env!("SENDOFF_UPDATE_KEY"))?;
        is_installed.then_some(Self { url, key, routing: Arc::default() })
    }

    /// Reads the proxy setting for the next request. The error says why that must not be made.
    pub async fn read_proxy(&self, app: &AppHandle) -> Result<(), String> {
        let networks = Arc::clone(app.state::<Arc<dyn Networks>>().inner());
        let Some(egress) = networks.egress() else { return Ok(()) };
        let routing = egress.routing().await;
        let problem = routing.problem();
        *lock(&self.routing) = routing;
        problem.map_or(Ok(()), |problem| Err(problem.to_string()))
    }

    pub fn updater(&self, app: &AppHandle) -> tauri_plugin_updater::Result<Updater> {
        let (exiting, routing) = (app.clone(), Arc::clone(&self.routing));
        app.updater_builder()
            .endpoints(vec![self.url.clone()])?
            .pubkey(self.key.clone())
            .timeout(CHECK_TIMEOUT)
            // not the plugin's `proxy`, which logs the password
            .configure_client(move |client| {
                let client = client.https_only(!cfg!(debug_assertions)).read_timeout(READ_TIMEOUT);
                match &*lock(&routing) {
                    Routing::Through(proxy) => proxy.configure(client),
                    Routing::Direct | Routing::Blocked(_) => client,
                }
            })
            // on Windows the plugin starts the installer and exits without going through the event loop
            .on_before_exit(move || {
                crate::stop::finish(&exiting);
                exiting.cleanup_before_exit();
            })
            .build()
    }
}

/// A release build never takes its update source from the environment.
fn for_tests(variable: &str) -> Option<String> {
    if cfg!(debug_assertions) { std::env::var(variable).ok() } else { None }
}
