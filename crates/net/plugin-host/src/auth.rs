//! Signs in as the manifest describes. No code of the plug-in takes part.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use egress::Egress;
use egress::oauth::{Grant, OAuthClient, consent_url};
use hmac::{Hmac, KeyInit, Mac};
use jiff::Timestamp;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use url::Url;

use crate::connection::Secrets;
use crate::scope::Scope;
use crate::sdk::manifest::Auth;
use crate::sdk::{self, Request, Response};
use crate::{Connection, Failure, Plugin, Session};

pub(crate) const CONSENT_PARAMETERS: [&str; 7] =
    ["response_type", "client_id", "redirect_uri", "scope", "state", "code_challenge", "code_challenge_method"];

pub(crate) struct LoginHeader<'a> {
    pub name: &'a str,
    pub prefix: String,
    pub token: String,
}

impl Plugin {
    /// Checks what the user entered, and trades a password for a token if the manifest says so.
    ///
    /// If the manifest asks for no site, `site` replaces all its hosts, for example with a test server.
    #[boxed::boxed]
    pub async fn sign_in(
        &self,
        egress: &Egress,
        site: Option<&str>,
        values: &BTreeMap<String, String>,
    ) -> Result<Connection, Failure> {
        let entered = Connection::new(self.manifest(), site, values)?;
        self.session(egress, &entered, Timestamp::UNIX_EPOCH).log_in().await
    }

    /// The consent page. `verifier` is the PKCE secret.
    pub fn authorize_url(
        &self,
        connection: &Connection,
        redirect: &str,
        state: &str,
        verifier: &str,
    ) -> Result<Url, Failure> {
        let Auth::Oauth2 { authorize_url, scopes, parameters, .. } = &self.manifest().auth else {
            return Err(Failure::Unsupported);
        };
        let scope = Scope::new(self.manifest(), connection.site());
        let page = scope.target(&scope.resolve(authorize_url)?);
        let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(verifier));
        let mut url = consent_url(page, connection.value("client_id"), redirect, state, Some(&challenge));
        url.query_pairs_mut().append_pair("scope", &scopes.join(" ")).extend_pairs(parameters);
        Ok(url)
    }
}

impl Session<'_> {
    pub(crate) async fn log_in(&self) -> Result<Connection, Failure> {
        let (manifest, mut connection) = (self.plugin.manifest(), self.connection.clone());
        let Auth::Login { path, body, token, or_secret, .. } = &manifest.auth else {
            return self.login_header().map(|_| connection);
        };
        connection.secrets = Secrets::default();
        if let Some((key, own)) =
            or_secret.as_ref().and_then(|key| self.connection.secrets.settings.0.get_key_value(key))
        {
            connection.secrets.settings.0.insert(key.clone(), own.clone());
            return Ok(connection);
        }
        let body = fill(body, self.connection).unwrap_or_default();
        let response = self.send_own(Request::post(path).json(body).anonymous()).await?;
        if response.status == 403 && response.json::<Value>().is_ok() {
            return Err(Failure::SignIn);
        }
        self.redacted(&response).success()?;
        connection.secrets.access_token = text_at(&response.json()?, token).ok_or(Failure::SignIn)?;
        Ok(connection)
    }

    #[boxed::boxed]
    pub async fn finish_oauth(&self, code: &str, redirect: &str, verifier: &str) -> Result<Connection, Failure> {
        self.request_tokens(Grant::Code { code, redirect, verifier: Some(verifier) }).await
    }

    /// [`Failure::SignIn`] means that the user must connect again.
    #[boxed::boxed]
    pub async fn refresh(&self) -> Result<Connection, Failure> {
        match self.connection.secrets.refresh_token.as_str() {
            "" => Err(Failure::SignIn),
            token => self.request_tokens(Grant::Refresh(token)).await,
        }
    }

    async fn request_tokens(&self, grant: Grant<'_>) -> Result<Connection, Failure> {
        let Auth::Oauth2 { token_url, .. } = &self.plugin.manifest().auth else { return Err(Failure::SignIn) };
        let (request, token_url) = (Request::post(token_url).anonymous(), self.scope().resolve(token_url)?.into());
        let (id, secret) = (self.connection.value("client_id"), Some(self.connection.value("client_secret")));
        let mut form = OAuthClient { id, secret, basic: false, token_url, extra: &[] }.form(grant)?;
        form.retain(|(_, value)| !value.is_empty());
        let response = self.send_own(Request { body: sdk::Body::Form(form), ..request }).await?;
        let body: Value = response.json().unwrap_or_default();
        if matches!(text_at(&body, "/error").as_deref(), Some("invalid_grant" | "invalid_client")) {
            return Err(Failure::SignIn);
        }
        // a proxy's error page must not end the login
        if body.get("error").is_some() || response.status == 429 {
            self.redacted(&response).success()?;
        }
        let mut connection = self.connection.clone();
        connection.secrets.access_token = text_at(&body, "/access_token").ok_or_else(sdk::Error::unexpected)?;
        if let Some(rotated) = text_at(&body, "/refresh_token") {
            connection.secrets.refresh_token = rotated;
        }
        let lifetime = body.get("expires_in").and_then(|value| value.as_i64().or_else(|| value.as_str()?.parse().ok()));
        connection.expires_at = lifetime.map(|seconds| self.now.as_second().saturating_add(seconds));
        Ok(connection)
    }

    /// A request to an endpoint of `[auth]`. The response may hold secrets.
    async fn send_own(&self, request: Request) -> Result<Response, Failure> {
        self.transmit(&request, &self.scope().resolve(&request.url)?, &[]).await
    }

    pub(crate) fn login_header(&self) -> Result<Option<LoginHeader<'_>>, Failure> {
        let value = |key: &str| self.connection.value(key).to_owned();
        let issued = &self.connection.secrets.access_token;
        let authorization =
            |scheme: &str, token| LoginHeader { name: "authorization", prefix: format!("{scheme} "), token };
        let header = match &self.plugin.manifest().auth {
            Auth::None => return Ok(None),
            Auth::Basic { username, password } => {
                authorization("Basic", STANDARD.encode(format!("{}:{}", value(username), value(password))))
            }
            Auth::Bearer { secret } => authorization("Bearer", value(secret)),
            Auth::Header { name, prefix, secret } => LoginHeader { name, prefix: prefix.clone(), token: value(secret) },
            Auth::Jwt { secret, audience, scheme } => {
                let token = jwt(&value(secret), audience, self.now);
                authorization(scheme, token.ok_or_else(|| Failure::Setting(secret.clone()))?)
            }
            Auth::Login { or_secret: Some(own), .. } if issued.is_empty() => authorization("Bearer", value(own)),
            Auth::Login { .. } | Auth::Oauth2 { .. } => authorization("Bearer", issued.clone()),
        };
        Ok(Some(header).filter(|header| !header.token.is_empty()))
    }

    /// Every form of the login that a server could quote.
    pub(crate) fn secrets(&self) -> Vec<String> {
        let stored = &self.connection.secrets;
        let mut secrets = vec![stored.access_token.clone(), stored.refresh_token.clone()];
        secrets.extend(stored.settings.0.values().cloned());
        if let Auth::Jwt { secret, .. } = &self.plugin.manifest().auth {
            secrets.extend(self.connection.value(secret).split_once(':').map(|(_, key)| key.to_owned()));
        }
        if let Ok(Some(LoginHeader { token, .. })) = self.login_header() {
            secrets.extend([STANDARD_NO_PAD.encode(&token), token.trim_end_matches('=').to_owned()]);
        }
        // the longest first, because one may contain another
        secrets.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
        secrets.dedup();
        secrets
    }
}

fn text_at(body: &Value, pointer: &str) -> Option<String> {
    body.pointer(pointer)?.as_str().filter(|text| !text.is_empty()).map(String::from)
}

/// Replaces each `"{key}"` by that setting. `None` if the setting is empty.
fn fill(template: &Value, connection: &Connection) -> Option<Value> {
    if let Some(key) = template.as_str().and_then(|text| text.strip_prefix('{')?.strip_suffix('}')) {
        return Some(connection.value(key)).filter(|value| !value.is_empty()).map(Value::from);
    }
    let Value::Object(fields) = template else { return Some(template.clone()) };
    Some(fields.iter().filter_map(|(name, value)| Some((name.clone(), fill(value, connection)?))).collect())
}

fn jwt(secret: &str, audience: &str, now: Timestamp) -> Option<String> {
    let (id, hex) = secret.split_once(':').filter(|(id, hex)| !id.is_empty() && !hex.is_empty())?;
    let mut mac = Hmac::<Sha256>::new_from_slice(&hex::decode(hex).ok()?).ok()?;
    let header = json!({ "alg": "HS256", "kid": id, "typ": "JWT" });
    let claims = json!({ "aud": audience, "exp": now.as_second() + 300, "iat": now.as_second() });
    let signed = [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    mac.update(signed.as_bytes());
    Some(format!("{signed}.{}", URL_SAFE_NO_PAD.encode(mac.finalize().into_bytes())))
}
