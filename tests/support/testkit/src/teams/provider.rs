//! A certified OpenID provider (`oidc-provider`) for one organisation of a [`TeamServer`].

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};

use super::{TeamServer, pages};
use crate::process::Process;
use crate::{block_on, until};

/// It ends with its value. Whoever types a name on its page is that person.
pub struct IdentityProvider {
    pub issuer: String,
    _process: Process,
}

impl std::fmt::Debug for IdentityProvider {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("IdentityProvider").field("issuer", &self.issuer).finish_non_exhaustive()
    }
}

impl IdentityProvider {
    pub const CLIENT: &str = "sendoff";
    pub const SECRET: &str = "a-secret-of-the-provider-for-tests-alone";

    /// Starts one, and restarts the server so that it may reach it. `None` where it isn't installed.
    ///
    /// # Panics
    /// One of them doesn't start.
    pub fn start(server: &mut TeamServer, organisation: &str) -> Option<Self> {
        let root = crate::servers::counterparts()?;
        let home = root.join("oidc");
        // whole or not at all: the provider of another test may be reading it
        let script = tempfile::NamedTempFile::new_in(&home).expect("a file");
        let source = concat!(env!("CARGO_MANIFEST_DIR"), "/../../counterparts/oidc/start.mjs");
        std::fs::copy(source, &script).expect("the script is copied");
        script.persist(home.join("start.mjs")).expect("the script is in place");
        let mut command = Command::new(root.join("bin/node"));
        let redirect_uri = format!("{}/sso/{organisation}/callback", server.origin);
        command.arg(home.join("start.mjs")).args([Self::CLIENT, Self::SECRET, &redirect_uri]);
        let process = Process::start(command);
        let port: u16 = until("the identity provider listens", Duration::from_secs(60), || {
            process.said().split_once("READY ")?.1.split_once('\n')?.0.trim().parse().ok()
        });
        server.stop();
        server.config.sso_allow.push(format!("127.0.0.1/32:{port}").parse().expect("an exception"));
        server.begin();
        Some(Self { issuer: format!("http://127.0.0.1:{port}"), _process: process })
    }

    /// The request of `save_identity_provider` that adds it.
    pub fn to_add(&self, name: &str) -> Value {
        let settings = json!({ "name": name, "issuer": self.issuer, "client_id": Self::CLIENT });
        json!({ "settings": settings, "client_secret": Self::SECRET })
    }

    /// Goes through the pages as `login`, from the URL that the program opened. Returns the link that leads back to the program, or
    /// the last page if there is none.
    ///
    /// # Panics
    /// A page was not what it should be.
    pub fn signs_in(url: &str, login: &str) -> String {
        block_on(pages::single_sign_on(url, login))
    }
}

impl TeamServer {
    /// Its data folder.
    pub fn data(&self) -> &Path {
        &self.config.data
    }
}
