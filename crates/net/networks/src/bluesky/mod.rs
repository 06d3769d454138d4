//! Bluesky and every other server of the AT Protocol.

mod authorize;
mod chat;
mod history;
mod identity;
mod inbox;
mod limits;
mod listening;
mod mentions;
mod metrics;
mod moderate;
mod password;
mod people;
mod publish;
mod quote;
mod record;
mod repost;
mod scope;
mod stored;
mod threadgate;
mod xrpc;

use std::fmt;

use domain::account::{Profile, SignIn};
use domain::job::{Claims, Lookup, Outcome, Remote, plus};
use domain::network::Network;
use domain::text::handle::normalize_handle;
use egress::{Egress, Request};
use jiff::Timestamp;
use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use self::stored::Stored;
use crate::adapter::{Adapter, Callback, Checked, MediaHelp, OAuthPending, OAuthStart, Person, PrepareInput, SignedIn};
use crate::credential::Credential;
use crate::error::{CallError, ConnectError, Detail, PrepareError, RefreshError, TakeDownError};
use crate::extras::Captions;
use crate::inspection::Inspection;
use crate::link::{LinkError, PostLink};
use crate::oauth::dpop::Nonces;
use crate::reader::Fields as _;
use crate::server::Server;
use crate::wire;

/// What differs between the public network, which is the default, and a test or a company's own one.
#[derive(Debug, Clone)]
pub struct BlueskyConfig {
    /// Address of a published client metadata document. `None` uses the development client of the specification, which
    /// every server accepts with a redirect to `http://127.0.0.1` (atproto.com/specs/oauth "Localhost Client
    /// Development", read 2026-11).
    pub client_id: Option<Url>,
    /// The directory of `did:plc` identities.
    pub plc: Server,
    /// Asked for a name when no server was given.
    pub default_server: Server,
    /// Where people read profiles and posts.
    pub web: Server,
    /// Bluesky's video service, which knows each account's daily quota.
    pub video: Server,
    /// How the names of the servers end that Bluesky runs itself. Only their accounts are checked with the video service.
    pub hosted_suffix: String,
}

impl Default for BlueskyConfig {
    fn default() -> Self {
        Self {
            client_id: None,
            plc: Server::https("plc.directory"),
            default_server: Server::https("bsky.social"),
            web: Server::https("bsky.app"),
            video: Server::https("video.bsky.app"),
            hosted_suffix: ".bsky.network".to_owned(),
        }
    }
}

pub struct Bluesky {
    egress: Egress,
    config: BlueskyConfig,
    nonces: Nonces,
}

impl fmt::Debug for Bluesky {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Bluesky").field("config", &self.config).finish_non_exhaustive()
    }
}

impl Bluesky {
    pub fn new(egress: Egress, config: BlueskyConfig) -> Self {
        Self { egress, config, nonces: Nonces::default() }
    }

    /// Completes a sign-in whose tokens are there.
    async fn signed_in(&self, stored: Stored, sign_in: SignIn, now: Timestamp) -> Result<SignedIn, ConnectError> {
        let profile = match self.profile(&stored, now).await {
            Ok(profile) => profile,
            Err(error) => {
                // nobody keeps these tokens: tell the server
                let _ = self.end_session(&stored, now).await;
                return Err(identity::refused_by(&stored.pds, error));
            }
        };
        let credential = stored.write().map_err(|_| ConnectError::Refused { status: 0, detail: Detail::default() })?;
        Ok(SignedIn { server: stored.pds.clone(), sign_in, profile, ends_at: stored.ends_at(), credential })
    }

    /// The account as its own server shows it.
    async fn profile(&self, stored: &Stored, now: Timestamp) -> Result<Profile, CallError> {
        #[derive(Deserialize)]
        struct Answer {
            did: String,
            handle: String,
            #[serde(default)]
            active: Option<bool>,
            #[serde(default)]
            status: Option<String>,
            /// Not shown to a sign-in with the browser.
            #[serde(default, rename = "emailConfirmed")]
            email_confirmed: Option<bool>,
        }
        let url = xrpc::method(&stored.pds, "com.atproto.server.getSession", &[])?;
        let response = self.send_as(stored, ("GET", &url), Request::get(&url), now).await?;
        // a new login wouldn't help. The reference PDS hides a suspended account as if it were deleted
        if let Some(error) = crate::wire::platform_error(&response)
            && (error.code == "AccountTakedown" || error.message.starts_with("Could not find user info"))
        {
            let detail = Detail::new("suspended or deleted", &[]);
            return Err(CallError::Refused { status: response.status, detail });
        }
        xrpc::judge(&response, now, stored).call()?;
        let answer: Answer = wire::read(&response)?;
        if answer.did != stored.did {
            return Err(CallError::SignInRefused);
        }
        if answer.active == Some(false) {
            let detail = Detail::new(answer.status.as_deref().unwrap_or("not active"), &[]);
            return Err(CallError::Refused { status: response.status, detail });
        }
        // a handle that stopped resolving is called handle.invalid
        let handle = normalize_handle(&answer.handle).filter(|handle| handle != "handle.invalid");
        let handle = handle.unwrap_or_else(|| stored.did.clone());
        Ok(Profile {
            remote_id: stored.did.clone(),
            url: self.web_address(&["profile", &handle]),
            display_name: self.display_name(stored).await,
            handle,
            limits: self.limits(stored, answer.email_confirmed, now).await?,
        })
    }

    /// The name in the account's profile record; empty if there is none or it cannot be read: it is decoration.
    async fn display_name(&self, stored: &Stored) -> String {
        #[derive(Deserialize)]
        struct Answer {
            value: Value,
        }
        #[derive(Deserialize)]
        struct Value {
            #[serde(default, rename = "displayName")]
            display_name: String,
        }
        let Ok(response) = self.egress.send(profile_record(stored)).await else { return String::new() };
        let answer: Option<Answer> = response.is_success().then(|| response.json().ok()).flatten();
        // 64 graphemes and 640 bytes by the lexicon app.bsky.actor.profile, read 2026-11; a server may lie
        answer.map(|answer| answer.value.display_name.chars().take(640).collect()).unwrap_or_default()
    }

    /// The parts are handles, DIDs and record keys: nothing in them needs escaping.
    fn web_address(&self, path: &[&str]) -> String {
        self.config.web.at(&path.iter().flat_map(|segment| ["/", segment]).collect::<String>())
    }
}

/// The record is public, so the request needs no login.
fn profile_record(stored: &Stored) -> Request {
    Request::get(stored.pds.at("/xrpc/com.atproto.repo.getRecord"))
        .query("repo", &stored.did)
        .query("collection", "app.bsky.actor.profile")
        .query("rkey", "self")
}

#[boxed::async_impl]
impl Adapter for Bluesky {
    fn network(&self) -> Network {
        Network::Bluesky
    }

    fn reposter(&self) -> Option<&dyn crate::repost::Reposter> {
        Some(self)
    }

    fn inbox(&self) -> Option<&dyn crate::inbox::Inbox> {
        Some(self)
    }

    fn listener(&self) -> Option<&dyn crate::listener::Listener> {
        Some(self)
    }

    async fn own_posts(
        &self,
        credential: &Credential,
        since: Timestamp,
        now: Timestamp,
    ) -> Result<Option<Vec<crate::reader::OwnPost>>, CallError> {
        self.history(&Stored::read(credential)?, since, now).await.map(Some)
    }

    fn reader(&self) -> Option<&dyn crate::reader::Reader> {
        Some(self)
    }

    async fn sign_in_password(
        &self,
        server: Option<&Server>,
        handle: &str,
        password: &SecretString,
        now: Timestamp,
    ) -> Result<SignedIn, ConnectError> {
        self.password_sign_in(server, handle, password, now).await
    }

    async fn begin_oauth(&self, start: OAuthStart) -> Result<OAuthPending, ConnectError> {
        self.begin(start).await
    }

    async fn finish_oauth(
        &self,
        pending: OAuthPending,
        callback: Callback,
        now: Timestamp,
    ) -> Result<SignedIn, ConnectError> {
        self.finish(pending, callback, now).await
    }

    async fn avatar(&self, credential: &Credential, now: Timestamp) -> Result<Option<Vec<u8>>, CallError> {
        let stored = Stored::read(credential)?;
        let response = self.egress.send(profile_record(&stored)).await?;
        let record: serde_json::Value = wire::read(&response)?;
        if !response.is_success() && record.text("/error") != Some("RecordNotFound") {
            return Err(CallError::NoAnswer { detail: Detail::new(&format!("status {}", response.status), &[]) });
        }
        // older records name their blob by `cid`
        let Some(cid) = record.text("/value/avatar/ref/$link").or(record.text("/value/avatar/cid")) else {
            return Ok(None);
        };
        let url = xrpc::method(&stored.pds, "com.atproto.sync.getBlob", &[("did", stored.did.as_str()), ("cid", cid)])?;
        crate::avatar::download(&self.egress, &stored.pds, Some(url.as_str()), now).await
    }

    async fn inspect(&self, credential: &Credential, now: Timestamp) -> Result<Inspection, CallError> {
        Ok(self.inspect_login(&Stored::read(credential)?, now).await)
    }

    async fn check(&self, credential: &Credential, now: Timestamp) -> Result<Checked, CallError> {
        let stored = Stored::read(credential)?;
        let profile = self.profile(&stored, now).await?;
        Ok(Checked { profile, ends_at: stored.ends_at() })
    }

    async fn find_people(
        &self,
        credential: &Credential,
        typed: &str,
        now: Timestamp,
    ) -> Result<Vec<Person>, CallError> {
        self.people(&Stored::read(credential)?, typed, now).await
    }

    fn expires_soon(&self, credential: &Credential, now: Timestamp) -> bool {
        // an unreadable credential is found out by the call itself
        Stored::read(credential)
            .is_ok_and(|stored| plus(now, 60) >= stored.expires_at || plus(now, 60) < stored.issued_at)
    }

    async fn refresh(&self, credential: &Credential, now: Timestamp) -> Result<Credential, RefreshError> {
        let stored = Stored::read(credential).map_err(|_| RefreshError::Ended)?;
        let renewed = match &stored.grant {
            None => self.password_refresh(stored, now).await?,
            Some(_) => self.grant_refresh(stored, now).await?,
        };
        renewed.write().map_err(|_| RefreshError::Ended)
    }

    async fn prepare(&self, credential: &Credential, input: PrepareInput<'_>) -> Result<String, PrepareError> {
        self.prepare_with(credential, input, &MediaHelp::NONE).await
    }

    async fn prepare_with(
        &self,
        credential: &Credential,
        input: PrepareInput<'_>,
        help: &MediaHelp<'_>,
    ) -> Result<String, PrepareError> {
        let captions = Captions::of(Network::Bluesky, &input, help);
        self.freeze(&Stored::read(credential)?, input, captions).await
    }

    async fn send(&self, credential: &Credential, request: &str, key: &str, now: Timestamp) -> Outcome {
        match Stored::read(credential) {
            Ok(stored) if let Some(new) = chat::NewMessage::read(request) => {
                self.send_message(&stored, &new, request, now).await
            }
            Ok(stored) => self.put(&stored, request, key, now).await,
            Err(_) => Outcome::SignInRefused,
        }
    }

    async fn look_up(
        &self,
        credential: &Credential,
        request: &str,
        key: &str,
        first_ticket_at: Timestamp,
        now: Timestamp,
    ) -> Lookup {
        self.look_up_among(credential, request, key, &Claims::default(), first_ticket_at, now).await
    }

    async fn look_up_among(
        &self,
        credential: &Credential,
        request: &str,
        key: &str,
        claims: &Claims,
        first_ticket_at: Timestamp,
        now: Timestamp,
    ) -> Lookup {
        let stored = match Stored::read(credential) {
            Ok(stored) => stored,
            Err(unreadable) => return Lookup::Unknown { detail: unreadable.to_string() },
        };
        if let Some(found) = self.find_message(&stored, request, claims, first_ticket_at, now).await {
            return found;
        }
        match self.find_record(&stored, request, key, first_ticket_at, now).await {
            Lookup::Found { remote } => claims.choose(vec![remote], |_, other| other == request),
            found => found,
        }
    }

    async fn identify(
        &self,
        credential: &Credential,
        link: &PostLink,
        request: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Remote, LinkError> {
        self.linked_record(&Stored::read(credential)?, &link.id, request, sent_at, now).await
    }

    async fn take_down(&self, credential: &Credential, remote: &Remote, now: Timestamp) -> Result<(), TakeDownError> {
        self.delete(&Stored::read(credential)?, record::COLLECTION, remote, now).await
    }

    fn plain_mentions(&self, request: &str) -> Vec<String> {
        mentions::plain(request)
    }

    async fn sign_out(&self, credential: &Credential, now: Timestamp) -> Result<(), CallError> {
        self.end_session(&Stored::read(credential)?, now).await
    }
}
