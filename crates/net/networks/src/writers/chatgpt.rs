//! Sign in with ChatGPT for open-source apps (developers.openai.com/siwc/token-sharing-open-source, October 2026).
//!
//! The ID token isn't kept. As `id_token_hint` it would be in a URL that the window shows and the command line prints.

use egress::oauth::{Grant, OAuthClient, consent_url};
use egress::{Egress, Request, TokenError, Url};
use jiff::{SignedDuration, Timestamp};
use openidconnect::core::{CoreIdToken, CoreIdTokenVerifier, CoreJsonWebKeySet, CoreJwsSigningAlgorithm};
use openidconnect::{ClientId, IssuerUrl, Nonce};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{ANSWER_MAX, BAD_ADDRESS, Error, NO_RANDOMNESS, TIMEOUT};
use crate::adapter::Callback;
use crate::credential::Secret;
use crate::entropy;
use crate::oauth::pkce::Verifier;

pub const ISSUER: &str = "https://auth.openai.com";
pub const API: &str = "https://api.openai.com/v1";
/// Only the port of the callback may vary.
pub const CALLBACK_PATH: &str = "/auth/callback";

/// Stands for a client until OpenAI has issued one.
const NEW_CLIENT: &str = "dynamic_agent_client";
const PLAN_SCOPE: &str = "chatgpt.tokens.use.direct";
const SCOPES: &str = "openid profile email offline_access resource.invoke chatgpt.tokens.use.direct";
/// The errors after which a refresh token never works again.
const ENDED: [&str; 6] = [
    "invalid_grant",
    "invalid_refresh_token",
    "token_expired",
    "refresh_token_expired",
    "refresh_token_invalidated",
    "refresh_token_reused",
];
const USUAL_LIFETIME_S: u32 = 3_600;
/// An access token is renewed this long before it expires.
const MARGIN: SignedDuration = SignedDuration::from_mins(2);

/// Sendoff as one ChatGPT account knows it. It outlasts a sign-out, and is no secret.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registration {
    pub client_id: String,
    /// Whose it is. `None` until a sign-in has granted the plan.
    pub subject: Option<String>,
}

#[derive(Serialize, Deserialize)]
pub struct Tokens {
    access: Secret,
    refresh: Secret,
    expires_at: Timestamp,
}

impl Tokens {
    pub fn access(&self) -> &str {
        self.access.expose()
    }

    pub fn is_fresh(&self, now: Timestamp) -> bool {
        self.expires_at.duration_since(now) > MARGIN
    }
}

#[derive(Debug)]
pub struct SignedIn {
    pub registration: Registration,
    pub email: Option<String>,
    pub tokens: Tokens,
}

/// A sign-in that waits for the browser.
pub struct Attempt {
    pub url: Url,
    known: Option<Registration>,
    redirect: String,
    nonce: String,
    verifier: Verifier,
}

impl std::fmt::Debug for Tokens {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Tokens").finish_non_exhaustive()
    }
}

impl std::fmt::Debug for Attempt {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Attempt").finish_non_exhaustive()
    }
}

impl Attempt {
    /// The registration that the browser came back for. `issued` is the callback's `client_id`.
    pub fn registration(&self, callback: &Callback, issued: Option<&str>) -> Result<Registration, Error> {
        super::code(callback)?;
        match (&self.known, issued) {
            (Some(known), Some(issued)) if known.client_id != issued => Err(Error::Invalid("the client id changed")),
            (Some(known), _) => Ok(known.clone()),
            (None, None | Some("" | NEW_CLIENT)) => Err(Error::Invalid("no client id was issued")),
            (None, Some(issued)) => Ok(Registration { client_id: issued.to_owned(), subject: None }),
        }
    }
}

#[derive(Deserialize)]
struct Answer {
    access_token: Secret,
    refresh_token: Option<Secret>,
    id_token: Option<Secret>,
    scope: Option<String>,
    expires_in: Option<u32>,
}

impl Answer {
    /// `None` if it names no scopes.
    fn grants_plan(&self) -> Option<bool> {
        self.scope.as_ref().map(|granted| granted.split(' ').any(|scope| scope == PLAN_SCOPE))
    }

    fn tokens(self, earlier_refresh: Option<Secret>, now: Timestamp) -> Result<Tokens, Error> {
        let lifetime = SignedDuration::from_secs(self.expires_in.unwrap_or(USUAL_LIFETIME_S).into());
        let refresh = self.refresh_token.or(earlier_refresh).ok_or(Error::Invalid("there is no refresh token"))?;
        Ok(Tokens { access: self.access_token, refresh, expires_at: now.checked_add(lifetime).unwrap_or(now) })
    }
}

#[derive(Deserialize)]
struct Discovery {
    issuer: String,
    jwks_uri: String,
    revocation_endpoint: Option<String>,
}

/// OpenAI's authorization server.
#[derive(Debug, Clone)]
pub struct Provider {
    pub egress: Egress,
    pub issuer: String,
}

impl Provider {
    /// Contacts nothing. `host_id` names this installation.
    pub fn begin(
        &self,
        host_id: &str,
        known: Option<Registration>,
        redirect: &str,
        state: &str,
    ) -> Result<Attempt, Error> {
        let verifier = Verifier::generate().map_err(|_| NO_RANDOMNESS)?;
        let nonce = entropy::text::<32>().map_err(|_| NO_RANDOMNESS)?.as_str().to_owned();
        let page = Url::parse(&format!("{}/api/accounts/authorize", self.issuer)).map_err(|_| BAD_ADDRESS)?;
        let client = known.as_ref().map_or(NEW_CLIENT, |known| &known.client_id);
        let mut url = consent_url(page, client, redirect, state, Some(&verifier.challenge()));
        let hint = match &known {
            None => Some(("agent_name_hint", "Sendoff")),
            // otherwise a returning user isn't asked for the plan again
            Some(Registration { subject: None, .. }) => Some(("prompt", "consent")),
            Some(_) => None,
        };
        let query = [("ext_agent_host_id", host_id), ("scope", SCOPES), ("resource", API), ("nonce", nonce.as_str())];
        url.query_pairs_mut().extend_pairs(query).extend_pairs(hint);
        Ok(Attempt { url, known, redirect: redirect.to_owned(), nonce, verifier })
    }

    /// Exchanges the code, and checks who signed in and what they granted.
    #[boxed::boxed]
    pub async fn finish(
        &self,
        attempt: &Attempt,
        registration: &Registration,
        callback: &Callback,
        now: Timestamp,
    ) -> Result<SignedIn, Error> {
        if callback.iss.as_ref().is_some_and(|issuer| *issuer != self.issuer) {
            return Err(Error::Invalid("another server answered"));
        }
        let keys = self.get(&self.discover().await?.jwks_uri).await?;
        let code = super::code(callback)?;
        let grant = Grant::Code { code, redirect: &attempt.redirect, verifier: Some(attempt.verifier.expose()) };
        let answer = match self.exchange(&registration.client_id, grant).await {
            Err(Error::Ended) => Err(Error::Invalid("the code was refused")),
            answer => answer,
        }?;
        let (subject, email) = match self.verify(&answer, keys, attempt, registration) {
            Ok(identity) => identity,
            Err(error) => {
                if let Some(token) = &answer.refresh_token {
                    // it was never stored, so nobody has it even if this fails
                    let _ = self.revoke_token(&registration.client_id, token).await;
                }
                return Err(error);
            }
        };
        let registration = Registration { client_id: registration.client_id.clone(), subject: Some(subject) };
        Ok(SignedIn { registration, email, tokens: answer.tokens(None, now)? })
    }

    /// Returns the subject and the email address.
    fn verify(
        &self,
        answer: &Answer,
        keys: CoreJsonWebKeySet,
        attempt: &Attempt,
        registration: &Registration,
    ) -> Result<(String, Option<String>), Error> {
        let token = answer.id_token.as_ref().and_then(|token| token.expose().parse::<CoreIdToken>().ok());
        let token = token.ok_or(Error::Invalid("there is no readable ID token"))?;
        let issuer = IssuerUrl::new(self.issuer.clone()).map_err(|_| BAD_ADDRESS)?;
        let algorithms = [CoreJwsSigningAlgorithm::RsaSsaPkcs1V15Sha256, CoreJwsSigningAlgorithm::EcdsaP256Sha256];
        let client = ClientId::new(registration.client_id.clone());
        let verifier = CoreIdTokenVerifier::new_public_client(client, issuer, keys).set_allowed_algs(algorithms);
        let claims = token.claims(&verifier, &Nonce::new(attempt.nonce.clone())).map_err(|error| {
            use openidconnect::ClaimsVerificationError as E;
            Error::Invalid(match error {
                E::Expired(_) => "the ID token has expired, or this computer's clock is wrong",
                E::InvalidAudience(_) => "the ID token is for another client",
                E::InvalidIssuer(_) => "the ID token is from another issuer",
                E::InvalidNonce(_) => "the ID token is for another sign-in",
                _ => "the ID token's signature doesn't verify",
            })
        })?;
        let subject = claims.subject().as_str();
        if registration.subject.as_ref().is_some_and(|known| known != subject) {
            return Err(Error::Invalid("another account signed in"));
        }
        if answer.grants_plan() != Some(true) {
            return Err(Error::NotGranted);
        }
        Ok((subject.to_owned(), claims.email().map(|email| email.as_str().to_owned())))
    }

    /// The refresh token works once: store the result before anybody else refreshes.
    #[boxed::boxed]
    pub async fn refresh(&self, client_id: &str, tokens: Tokens, now: Timestamp) -> Result<Tokens, Error> {
        let answer = self.exchange(client_id, Grant::Refresh(tokens.refresh.expose())).await?;
        if answer.grants_plan() == Some(false) {
            return Err(Error::Ended);
        }
        answer.tokens(Some(tokens.refresh), now)
    }

    #[boxed::boxed]
    pub async fn revoke(&self, client_id: &str, tokens: &Tokens) -> Result<(), Error> {
        self.revoke_token(client_id, &tokens.refresh).await
    }

    async fn revoke_token(&self, client_id: &str, token: &Secret) -> Result<(), Error> {
        let own = format!("{}/", self.issuer);
        let endpoint = self.discover().await?.revocation_endpoint.filter(|endpoint| endpoint.starts_with(&own));
        let endpoint = endpoint.ok_or(Error::Invalid("the issuer has no revocation endpoint of its own"))?;
        let form = [("token", token.expose()), ("token_type_hint", "refresh_token"), ("client_id", client_id)];
        let response = self.egress.send(Request::post(endpoint).form(form).timeout(TIMEOUT)).await?;
        if response.is_success() { Ok(()) } else { Err(Error::Status(response.status)) }
    }

    async fn exchange(&self, client_id: &str, grant: Grant<'_>) -> Result<Answer, Error> {
        let token_url = format!("{}/api/accounts/oauth/token", self.issuer);
        let client = OAuthClient { id: client_id, secret: None, basic: false, token_url, extra: &[("resource", API)] };
        let refusal = match client.tokens(&self.egress, TIMEOUT, grant).await {
            Ok((_, response)) => return response.json().map_err(|_| Error::Invalid("the tokens can't be read")),
            Err(TokenError::NoAnswer(error)) => return Err(error.into()),
            Err(TokenError::Answer(response)) => response,
        };
        // OpenAI answers in OAuth's form, or in that of its API
        let body: Value = refusal.json().unwrap_or_default();
        let code = body.pointer("/error/code").or(body.get("error")).and_then(Value::as_str);
        Err(match code.filter(|_| refusal.status < 500) {
            Some(code) if ENDED.contains(&code) => Error::Ended,
            Some("invalid_client") => Error::Unregistered,
            _ => Error::Status(refusal.status),
        })
    }

    async fn discover(&self) -> Result<Discovery, Error> {
        let found: Discovery = self.get(&format!("{}/.well-known/openid-configuration", self.issuer)).await?;
        if found.issuer == self.issuer { Ok(found) } else { Err(Error::Invalid("the server names another issuer")) }
    }

    async fn get<T: DeserializeOwned>(&self, url: &str) -> Result<T, Error> {
        let response = self.egress.send(Request::get(url).timeout(TIMEOUT).max_response_bytes(ANSWER_MAX)).await?;
        if response.is_success() { Ok(response.json()?) } else { Err(Error::Status(response.status)) }
    }
}
