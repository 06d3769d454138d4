//! X, through API v2 and the user's own developer app. Shapes follow X's OpenAPI document, version 2.167.

mod authorize;
mod edit;
mod inbox;
mod judge;
mod lookup;
mod media;
mod metrics;
mod post;
mod repost;
mod stored;

use domain::account::{Limits, Profile};
use domain::job::{Claims, Lookup, Outcome, Remote, plus};
use domain::network::Network;
use egress::{Egress, Request, Response};
use jiff::Timestamp;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use self::stored::Stored;
use crate::adapter::{Adapter, Callback, Checked, MediaHelp, OAuthPending, OAuthStart, PrepareInput, SignedIn};
use crate::credential::Credential;
use crate::error::{CallError, ConnectError, Detail, PrepareError, RefreshError, TakeDownError};
use crate::extras::Captions;
use crate::inspection::{AppMode, Inspection, Permissions};
use crate::link::{LinkError, PostLink};
use crate::wire;

/// Where people read profiles and posts.
const WEB: &str = "https://x.com";

#[derive(Debug)]
pub struct X {
    egress: Egress,
}

impl X {
    pub fn new(egress: Egress) -> Self {
        Self { egress }
    }

    /// Sends a request as the account, and returns a successful response.
    async fn call(&self, stored: &Stored, request: Request, now: Timestamp) -> Result<Response, CallError> {
        let response = self.egress.send(request.bearer(stored.access.expose())).await?;
        judge::judge(&response, now, &stored.secrets()).call()?;
        Ok(response)
    }

    async fn profile(&self, stored: &Stored, now: Timestamp) -> Result<Profile, CallError> {
        #[derive(Deserialize)]
        struct User {
            id: Id,
            username: String,
            #[serde(default)]
            name: String,
            #[serde(default)]
            subscription_type: Option<String>,
        }
        let request = Request::get(stored.api.at("/2/users/me")).query("user.fields", "subscription_type");
        let user: User = data(&self.call(stored, request, now).await?)?;
        if !stored.user_id.is_empty() && user.id.0 != stored.user_id {
            return Err(CallError::SignInRefused);
        }
        if !domain::text::x::is_valid_username(&format!("@{}", user.username)) {
            return Err(CallError::NoAnswer { detail: Detail::new("the username is not valid", &[]) });
        }
        let premium = matches!(user.subscription_type.as_deref(), Some("Basic" | "Premium" | "PremiumPlus"));
        Ok(Profile {
            remote_id: user.id.0,
            url: format!("{WEB}/{}", user.username),
            handle: user.username,
            display_name: user.name.chars().take(640).collect(),
            limits: Limits::Book { premium },
        })
    }
}

/// The id of a user, post or upload: 1 to 19 digits, so it is safe in a URL.
#[derive(Debug, Clone, Deserialize)]
#[serde(try_from = "String")]
struct Id(String);

impl TryFrom<String> for Id {
    type Error = &'static str;

    fn try_from(id: String) -> Result<Self, Self::Error> {
        let valid = (1..=19).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_digit());
        if valid { Ok(Self(id)) } else { Err("not an id") }
    }
}

/// The `data` of a response.
fn data<T: DeserializeOwned>(response: &Response) -> Result<T, CallError> {
    #[derive(Deserialize)]
    struct Envelope<T> {
        data: T,
    }
    let envelope: Envelope<T> = wire::read(response)?;
    Ok(envelope.data)
}

#[boxed::async_impl]
impl Adapter for X {
    fn network(&self) -> Network {
        Network::X
    }

    fn editor(&self) -> Option<&dyn crate::editor::Editor> {
        Some(self)
    }

    fn reposter(&self) -> Option<&dyn crate::repost::Reposter> {
        Some(self)
    }

    fn inbox(&self) -> Option<&dyn crate::inbox::Inbox> {
        Some(self)
    }

    fn reader(&self) -> Option<&dyn crate::reader::Reader> {
        Some(self)
    }

    async fn import_tokens(
        &self,
        tokens: crate::ImportedTokens,
        now: Timestamp,
    ) -> Result<Vec<SignedIn>, ConnectError> {
        Ok(vec![self.import(tokens, now).await?])
    }

    async fn begin_oauth(&self, start: OAuthStart) -> Result<OAuthPending, ConnectError> {
        authorize::begin(start)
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
        #[derive(Deserialize)]
        struct User {
            profile_image_url: Option<String>,
        }
        let stored: Stored = credential.read()?;
        let request = Request::get(stored.api.at("/2/users/me")).query("user.fields", "profile_image_url");
        let user: User = data(&self.call(&stored, request, now).await?)?;
        // "normal" has 48 pixels and "bigger" has 73
        let url = user.profile_image_url.map(|url| url.replace("_normal.", "_bigger."));
        crate::avatar::download(&self.egress, &stored.api, url.as_deref(), now).await
    }

    async fn inspect(&self, _credential: &Credential, _now: Timestamp) -> Result<Inspection, CallError> {
        // X can't be asked about a token, and tells only an app's own token about its usage
        let app_mode = Some(AppMode::NeedsCredits);
        Ok(Inspection { permissions: Permissions::AtSignIn, app_mode, ..Inspection::default() })
    }

    async fn check(&self, credential: &Credential, now: Timestamp) -> Result<Checked, CallError> {
        Ok(Checked { profile: self.profile(&credential.read()?, now).await?, ends_at: None })
    }

    fn expires_soon(&self, credential: &Credential, now: Timestamp) -> bool {
        // early enough for the token to outlast a video upload
        credential.read().is_ok_and(|stored: Stored| plus(now, 15 * 60) >= stored.expires_at)
    }

    async fn refresh(&self, credential: &Credential, now: Timestamp) -> Result<Credential, RefreshError> {
        let stored = credential.read().map_err(|_| RefreshError::Ended)?;
        Credential::write(&self.renew(stored, now).await?).map_err(|_| RefreshError::Ended)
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
        let captions = Captions::of(Network::X, &input, help);
        self.freeze(&credential.read()?, input, captions).await
    }

    async fn send(&self, credential: &Credential, request: &str, _key: &str, now: Timestamp) -> Outcome {
        match credential.read() {
            Ok(stored) if let Some(reply) = inbox::frozen_reply(request) => self.send_reply(&stored, reply, now).await,
            Ok(stored) => self.create(&stored, "/2/tweets", request, now).await,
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
        _key: &str,
        claims: &Claims,
        first_ticket_at: Timestamp,
        now: Timestamp,
    ) -> Lookup {
        match credential.read() {
            Ok(stored) if let Some(reply) = inbox::frozen_reply(request) => {
                self.find_reply(&stored, reply, claims, first_ticket_at, now).await
            }
            Ok(stored) => self.find_post(&stored, request, claims, first_ticket_at, now).await,
            Err(unreadable) => Lookup::Unknown { detail: unreadable.to_string() },
        }
    }

    async fn identify(
        &self,
        credential: &Credential,
        link: &PostLink,
        _request: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Remote, LinkError> {
        let stored: Stored = credential.read()?;
        self.linked_post(&stored, link, sent_at, now).await
    }

    async fn take_down(&self, credential: &Credential, remote: &Remote, now: Timestamp) -> Result<(), TakeDownError> {
        let stored: Stored = credential.read()?;
        self.delete(&stored, remote, now).await
    }

    async fn sign_out(&self, credential: &Credential, now: Timestamp) -> Result<(), CallError> {
        self.revoke(&credential.read()?, now).await
    }
}
