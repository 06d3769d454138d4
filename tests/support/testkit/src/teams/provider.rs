//! A certified OpenID provider (`oidc-provider`) for one organisation of a [`TeamServer`].

use std::path::Path;

use fakes::oidc::Oidc;
use serde_json::{Value, json};

use super::{TeamServer, pages};
use crate::block_on;

/// It ends with its value. Whoever types a name on its page is that person.
#[derive(Debug)]
pub struct IdentityProvider {
    pub issuer: String,
    _provider: Oidc,
}

impl IdentityProvider {
    pub const CLIENT: &str = Oidc::CLIENT;
    pub const SECRET: &str = Oidc::SECRET;

    /// Starts one, and restarts the server so that it may reach it. `None` where it isn't installed.
    ///
    /// # Panics
    /// One of them doesn't start.
    pub fn start(server: &mut TeamServer, organisation: &str) -> Option<Self> {
        let provider = Oidc::start(&format!("{}/sso/{organisation}/callback", server.origin))?;
        server.stop();
        server.config.sso_allow.push(format!("127.0.0.1/32:{}", provider.port).parse().expect("an exception"));
        server.begin();
        Some(Self { issuer: provider.issuer.clone(), _provider: provider })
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
