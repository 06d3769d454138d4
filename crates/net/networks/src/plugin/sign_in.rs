//! Signing in with a plug-in's settings, and in the browser if it uses OAuth.

use std::collections::BTreeMap;

use domain::account::{Limits, Profile, SignIn};
use jiff::Timestamp;
use plugin_host::{Connection, Failure, sdk};
use secrecy::ExposeSecret as _;
use url::Url;

use super::{PluginAdapter, describe, errors};
use crate::adapter::{Callback, OAuthPending, SignedIn};
use crate::error::ConnectError;
use crate::oauth::pkce::Verifier;
use crate::oauth::{accept, pending};
use crate::server::Server;

/// What is kept while the user is in the browser.
struct Flow {
    connection: Connection,
    verifier: Verifier,
    redirect: String,
}

/// The plug-in's own id within a [`Profile::remote_id`].
pub fn own_account_id(remote_id: &str) -> &str {
    remote_id.split_once('#').map_or(remote_id, |(_, own)| own)
}

impl PluginAdapter {
    /// # Errors
    /// A setting is wrong, or a password couldn't be exchanged for a token.
    #[boxed::boxed]
    pub async fn connection(
        &self,
        site: Option<&str>,
        settings: &BTreeMap<String, String>,
        now: Timestamp,
    ) -> Result<Connection, ConnectError> {
        self.plugin
            .sign_in(&self.egress, site, settings)
            .await
            .map_err(|failure| self.not_connected(&failure, site, now))
    }

    /// All accounts that the connection can post as.
    ///
    /// # Errors
    /// See [`ConnectError`].
    #[boxed::boxed]
    pub async fn accounts(
        &self,
        connection: &Connection,
        sign_in: SignIn,
        now: Timestamp,
    ) -> Result<Vec<SignedIn>, ConnectError> {
        let server = self.server(connection.site()).ok_or(ConnectError::ServerMissing)?;
        let found = self.session(connection, now).connect().await;
        let found = found.map_err(|failure| self.not_connected(&failure, connection.site(), now))?;
        let signed_in = |account: &sdk::Account| {
            let credential = self.credential(connection.for_account(account));
            let credential = credential.map_err(|_| ConnectError::NotOurAnswer { reason: "tokens" })?;
            Ok(SignedIn {
                server: server.clone(),
                sign_in,
                profile: self.profile(connection, account),
                ends_at: None,
                credential,
            })
        };
        found.iter().map(signed_in).collect()
    }

    /// [`Adapter::finish_oauth_all`](crate::Adapter::finish_oauth_all) completes it.
    ///
    /// # Errors
    /// See [`ConnectError`].
    pub fn authorize(
        &self,
        connection: Connection,
        redirect: &str,
        state: &str,
        now: Timestamp,
    ) -> Result<OAuthPending, ConnectError> {
        let verifier = Verifier::generate().map_err(|_| ConnectError::NoRandomness)?;
        let page = self.plugin.authorize_url(&connection, redirect, state, verifier.expose());
        let authorize_url: Url = page.map_err(|failure| self.not_connected(&failure, connection.site(), now))?;
        Ok(pending(authorize_url, state.to_owned(), now, Flow { connection, verifier, redirect: redirect.to_owned() }))
    }

    pub(super) async fn redeem(
        &self,
        pending: OAuthPending,
        callback: Callback,
        now: Timestamp,
    ) -> Result<Vec<SignedIn>, ConnectError> {
        let code = accept(&pending, callback, now)?;
        let flow = pending.inner.downcast::<Flow>().map_err(|_| ConnectError::NotOurAnswer { reason: "network" })?;
        let session = self.session(&flow.connection, now);
        match session.finish_oauth(code.expose_secret(), &flow.redirect, flow.verifier.expose()).await {
            Ok(connection) => self.accounts(&connection, SignIn::OAuth, now).await,
            Err(failure @ (Failure::SignIn | Failure::Refused(_))) => {
                Err(ConnectError::KeysRefused { detail: errors::detail(&failure) })
            }
            Err(failure) => Err(self.not_connected(&failure, flow.connection.site(), now)),
        }
    }

    pub(super) fn profile(&self, connection: &Connection, account: &sdk::Account) -> Profile {
        let (manifest, site) = (self.plugin.manifest(), connection.site().unwrap_or_default());
        Profile {
            // user 1 of another site is another account
            remote_id: format!("plugin:{}:{site}#{}", manifest.id, account.id),
            handle: account.handle.clone(),
            display_name: account.name.clone(),
            url: account.url.clone(),
            limits: Limits::Plugin(Box::new(describe::destination(manifest, site))),
        }
    }

    fn server(&self, site: Option<&str>) -> Option<Server> {
        let manifest = self.plugin.manifest();
        Server::parse(site.or(manifest.api.as_ref().or(manifest.hosts.first()).map(String::as_str))?).ok()
    }

    fn not_connected(&self, failure: &Failure, site: Option<&str>, now: Timestamp) -> ConnectError {
        errors::connect(failure, self.server(site).as_ref().map_or(self.network.name(), Server::host), now)
    }
}
