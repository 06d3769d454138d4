//! The authorization code flow (RFC 6749), by the `oauth2` crate. Every browser sign-in except Bluesky's uses it (ADR 11).
#![expect(missing_debug_implementations, reason = "these types borrow secrets")]

use std::cell::Cell;
use std::time::Duration;

use oauth2::basic::{BasicClient, BasicTokenResponse};
use oauth2::{
    AuthType, AuthUrl, AuthorizationCode, ClientId, ClientSecret, CsrfToken, HttpRequest, HttpResponse, RefreshToken,
    TokenUrl,
};
use serde::Deserialize as _;
use url::{Url, form_urlencoded};

use crate::{Egress, EgressError, Response, TokenError, token};

/// An app as it is registered with an authorization server.
pub struct OAuthClient<'a> {
    pub id: &'a str,
    pub secret: Option<&'a str>,
    /// The keys go into a Basic header instead of the form, if there is a secret.
    pub basic: bool,
    pub token_url: String,
    /// Further fields of a token request.
    pub extra: &'a [(&'a str, &'a str)],
}

/// What is exchanged for tokens.
#[derive(Clone, Copy)]
pub enum Grant<'a> {
    Code { code: &'a str, redirect: &'a str, verifier: Option<&'a str> },
    Refresh(&'a str),
}

/// Where the browser goes, without `scope`. `challenge` is for PKCE with S256.
pub fn consent_url(page: Url, id: &str, redirect: &str, state: &str, challenge: Option<&str>) -> Url {
    let client = BasicClient::new(ClientId::new(id.to_owned())).set_auth_uri(AuthUrl::from_url(page));
    let mut request = client.authorize_url(|| CsrfToken::new(state.to_owned()));
    if let Some(challenge) = challenge {
        request = request.add_extra_param("code_challenge", challenge).add_extra_param("code_challenge_method", "S256");
    }
    request.add_extra_param("redirect_uri", redirect).url().0
}

impl OAuthClient<'_> {
    /// Sends the grant, and accepts only a standard answer.
    #[boxed::boxed]
    pub async fn tokens(
        &self,
        egress: &Egress,
        timeout: Duration,
        grant: Grant<'_>,
    ) -> Result<(BasicTokenResponse, Response), TokenError> {
        let request = self.request(grant).map_err(TokenError::NoAnswer)?;
        let response = token::send(egress, timeout, request).await.map_err(TokenError::NoAnswer)?;
        match BasicTokenResponse::deserialize(&mut serde_json::Deserializer::from_slice(&response.body)) {
            Ok(tokens) if response.is_success() => Ok((tokens, response)),
            _ => Err(TokenError::Answer(Box::new(response))),
        }
    }

    /// The fields of the token request, for a caller that sends it and reads the answer itself.
    pub fn form(&self, grant: Grant<'_>) -> Result<Vec<(String, String)>, EgressError> {
        Ok(form_urlencoded::parse(self.request(grant)?.body()).into_owned().collect())
    }

    fn request(&self, grant: Grant<'_>) -> Result<HttpRequest, EgressError> {
        let mut client = BasicClient::new(ClientId::new(self.id.to_owned()))
            .set_auth_type(if self.basic { AuthType::BasicAuth } else { AuthType::RequestBody })
            .set_token_uri(TokenUrl::new(self.token_url.clone()).map_err(|_| token::NOT_BUILT)?);
        if let Some(secret) = self.secret {
            client = client.set_client_secret(ClientSecret::new(secret.to_owned()));
        }
        // the crate hands its request only to an HTTP client, so this one keeps it and sends nothing
        let built = Cell::new(None);
        let keep = |request| -> Result<_, EgressError> {
            built.set(Some(request));
            Ok(HttpResponse::default())
        };
        let extra = self.extra.iter().copied();
        let _ = match grant {
            Grant::Code { code, redirect, verifier } => {
                let fields = verifier.map(|it| ("code_verifier", it)).into_iter().chain([("redirect_uri", redirect)]);
                let request = client.exchange_code(AuthorizationCode::new(code.to_owned()));
                fields.chain(extra).fold(request, |it, (name, value)| it.add_extra_param(name, value)).request(&keep)
            }
            Grant::Refresh(token) => {
                let token = RefreshToken::new(token.to_owned());
                let request = client.exchange_refresh_token(&token);
                extra.fold(request, |it, (name, value)| it.add_extra_param(name, value)).request(&keep)
            }
        };
        built.take().ok_or(token::NOT_BUILT)
    }
}
