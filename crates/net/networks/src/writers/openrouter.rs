//! OpenRouter's sign-in, which ends in an API key. It has PKCE, but isn't OAuth (openrouter.ai/docs/guides/overview/auth/oauth).

use egress::{Egress, Request, Url};
use serde::Deserialize;
use serde_json::json;
use zeroize::Zeroizing;

use super::{ANSWER_MAX, BAD_ADDRESS, Error, NO_RANDOMNESS, TIMEOUT};
use crate::adapter::Callback;
use crate::credential::Secret;
use crate::oauth::pkce::Verifier;

pub const SERVER: &str = "https://openrouter.ai";

/// A sign-in that waits for the browser.
pub struct Attempt {
    pub url: Url,
    server: String,
    verifier: Verifier,
}

impl std::fmt::Debug for Attempt {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Attempt").finish_non_exhaustive()
    }
}

impl Attempt {
    /// Contacts nothing. OpenRouter returns no `state`, so `redirect` must be secret.
    pub fn begin(server: &str, redirect: &str) -> Result<Self, Error> {
        let verifier = Verifier::generate().map_err(|_| NO_RANDOMNESS)?;
        let challenge = verifier.challenge();
        let query = [
            ("callback_url", redirect),
            ("code_challenge", challenge.as_str()),
            ("code_challenge_method", "S256"),
            ("key_label", "Sendoff"),
        ];
        let url = Url::parse_with_params(&format!("{server}/auth"), query).map_err(|_| BAD_ADDRESS)?;
        Ok(Self { url, server: server.to_owned(), verifier })
    }

    /// Returns the key.
    pub async fn finish(self, egress: &Egress, callback: &Callback) -> Result<Zeroizing<String>, Error> {
        #[derive(Deserialize)]
        struct Answer {
            key: Secret,
        }
        let code = super::code(callback)?;
        let body = json!({ "code": code, "code_verifier": self.verifier.expose(), "code_challenge_method": "S256" });
        let request = Request::post(format!("{}/api/v1/auth/keys", self.server)).json(&body);
        let response = egress.send(request.timeout(TIMEOUT).max_response_bytes(ANSWER_MAX).fresh_connection()).await?;
        if !response.is_success() {
            return Err(Error::Status(response.status));
        }
        let answer = response.json::<Answer>().ok().filter(|answer| !answer.key.expose().is_empty());
        let answer = answer.ok_or(Error::Invalid("the answer has no key"))?;
        Ok(Zeroizing::new(answer.key.expose().to_owned()))
    }
}
