//! A scripted identity provider.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, Uri};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as B64;
use ed25519_dalek::{Signer, SigningKey};
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::stage::{Browser, Desktop, Device, Page, Stage};

/// The query of an authorization request.
pub type Asked = BTreeMap<String, String>;

/// How the provider answers one authorization request.
pub struct Reply {
    pub error: Option<&'static str>,
    /// Claims of the ID token, beside the usual ones.
    pub id: Value,
    /// Fields of the token response, beside the usual ones.
    pub tokens: Value,
    pub info: Value,
    pub info_status: u16,
    pub encode_id: fn(&Value) -> String,
    pub encode_info: fn(&Value) -> String,
}

impl Reply {
    pub fn new(id: Value, info: Value) -> Self {
        Self {
            error: None,
            id,
            tokens: json!({}),
            info,
            info_status: 200,
            encode_id: signed,
            encode_info: Value::to_string,
        }
    }
}

/// A `null` removes a field.
pub fn merged(mut base: Value, more: &Value) -> Value {
    let fields = base.as_object_mut().unwrap();
    fields.extend(more.as_object().unwrap().clone());
    fields.retain(|_, value| !value.is_null());
    base
}

fn key() -> SigningKey {
    SigningKey::from_bytes(&[42; 32])
}

pub fn signed(claims: &Value) -> String {
    let head = format!("{}.{}", B64.encode(r#"{"alg":"EdDSA","kid":"1"}"#), B64.encode(claims.to_string()));
    format!("{head}.{}", B64.encode(key().sign(head.as_bytes()).to_bytes()))
}

/// With groups that were changed after signing.
pub fn altered(claims: &Value) -> String {
    let payload = |claims: &Value| B64.encode(claims.to_string());
    signed(claims).replace(&payload(claims), &payload(&merged(claims.clone(), &json!({ "groups": ["leads"] }))))
}

/// Only the form of a JWE.
pub fn encrypted(_: &Value) -> String {
    format!("{}.a2V5.aXY.dGV4dA.dGFn", B64.encode(r#"{"alg":"RSA-OAEP-256","enc":"A256CBC-HS512","typ":"JWE"}"#))
}

/// Answers each path with what the test put there.
#[derive(Clone)]
pub struct Scripted {
    pub origin: String,
    answers: Arc<Mutex<BTreeMap<String, (u16, String)>>>,
}

impl Scripted {
    pub async fn start() -> Self {
        let socket = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let scripted = Self { origin: format!("http://{}", socket.local_addr().unwrap()), answers: Arc::default() };
        let answer = |State(own): State<Self>, uri: Uri| async move {
            let (status, body) = own.answers.lock().unwrap().get(uri.path()).cloned().unwrap_or((404, String::new()));
            let kind = if body.starts_with("ey") { "application/jwt" } else { "application/json" };
            (StatusCode::from_u16(status).unwrap(), [("content-type", kind)], body)
        };
        let router = Router::new().fallback(answer).with_state(scripted.clone());
        tokio::spawn(async move { axum::serve(socket, router).await });
        scripted
    }

    pub fn answers_with(&self, path: &str, status: u16, body: String) {
        self.answers.lock().unwrap().insert(path.to_owned(), (status, body));
    }

    pub fn answers(&self, path: &str, answer: impl Into<Value>) {
        self.answers_with(path, 200, answer.into().to_string());
    }

    pub fn exception(&self) -> egress::Exception {
        self.origin.trim_start_matches("http://").parse().unwrap()
    }

    /// Publishes a configuration below `path` that names `issuer`, a path too.
    pub fn is_a_provider(&self, path: &str, issuer: &str) {
        self.publishes(path, &json!({ "issuer": format!("{}{issuer}", self.origin) }));
    }

    pub fn publishes(&self, path: &str, fields: &Value) {
        let origin = &self.origin;
        let configuration = json!({
            "authorization_endpoint": format!("{origin}/auth"),
            "token_endpoint": format!("{origin}/token"), "jwks_uri": format!("{origin}/keys"),
            "response_types_supported": ["code"], "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": ["EdDSA"],
        });
        let path = format!("{}/.well-known/openid-configuration", path.trim_end_matches('/'));
        self.answers(&path, merged(configuration, fields));
        let x = B64.encode(key().verifying_key().to_bytes());
        self.answers(
            "/keys",
            json!({ "keys": [{ "kty": "OKP", "crv": "Ed25519", "use": "sig", "kid": "1", "x": x }] }),
        );
    }

    /// From `path` of the server to the provider and back, as often as the server asks. Returns the server's last page.
    pub async fn round_trip(&self, browser: &mut Browser, path: &str, reply: &dyn Fn(&Asked) -> Reply) -> Page {
        let mut page = browser.get(path).await;
        for _ in 0..3 {
            let Some(start) = page.location() else { return page };
            let asked: Asked = start.query_pairs().into_owned().collect();
            let (reply, now) = (reply(&asked), Timestamp::now().as_second());
            let usual = json!({ "sub": "1", "aud": asked["client_id"], "exp": now + 300, "iat": now, "nonce": asked.get("nonce") });
            let id = merged(usual, &reply.id);
            let tokens = json!({ "access_token": "x", "token_type": "Bearer", "id_token": (reply.encode_id)(&id) });
            self.answers("/token", merged(tokens, &reply.tokens));
            let info = (reply.encode_info)(&merged(json!({ "sub": id["sub"] }), &reply.info));
            self.answers_with("/userinfo", reply.info_status, info);
            let answer = reply.error.map_or("code=7f3a9".to_owned(), |error| format!("error={error}"));
            page = browser.get(&format!("{}?{answer}&state={}", asked["redirect_uri"], asked["state"])).await;
        }
        panic!("the server keeps sending the browser to the provider");
    }

    pub async fn signs_in_with(
        &self,
        stage: &Stage,
        path: &str,
        reply: &dyn Fn(&Asked) -> Reply,
    ) -> Result<Desktop, Page> {
        let (mut browser, device) = (stage.browser(), Device::new("Laptop"));
        let begun = device.begin(stage, &mut browser).await;
        let page = self.round_trip(&mut browser, &format!("{path}?flow={}", begun.flow), reply).await;
        if page.status != 200 {
            return Err(page);
        }
        let arrived = browser.post("/authorize/provider", &[("flow", &begun.flow)]).await;
        Ok(device.redeem(stage, &begun, &arrived.code()).await.unwrap())
    }

    /// Signs in at `path` of the server, with an ID token that has these claims beside the usual ones.
    pub async fn signs_in(&self, stage: &Stage, path: &str, claims: Value) -> Result<Desktop, Page> {
        self.signs_in_with(stage, path, &|_| Reply::new(claims.clone(), json!({}))).await
    }

    pub async fn refuses(&self, stage: &Stage, path: &str, claims: Value, words: &str) {
        let Err(page) = self.signs_in(stage, path, claims.clone()).await else { panic!("{claims} was let in") };
        assert!(page.says(words), "{claims}: {page:?}");
    }
}
