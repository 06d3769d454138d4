//! ChatGPT and OpenRouter, from the sign-in to the model.
//!
//! A real program gets [`Writers::environment`] and `SENDOFF_BROWSER=scripted-browser`. For one inside the test, there are
//! [`Writers::ground`] and [`sign_in`].

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use engine::ports::WriterPorts;
use fakes::oidc::Oidc;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use url::Url;

use crate::browser::{Visitor, go_back, walk};
use crate::inside::{Ground, Inside};
use crate::model::ScriptedModel;
use crate::model::open_router::Offer;
use crate::scripted::{Request, Response, serve};
use crate::{block_on, http, until};

/// Who signs in to ChatGPT, unless the script says otherwise.
pub const ACCOUNT: &str = "ada@example.com";

#[derive(Debug)]
pub struct Writers {
    /// Takes only the access tokens that the OpenID provider has issued and not revoked.
    pub chatgpt: ScriptedModel,
    /// Takes only the keys of its sign-in.
    pub openrouter: ScriptedModel,
    provider: Oidc,
    keys: Arc<Mutex<Keys>>,
    openrouter_login: u16,
}

impl Writers {
    /// `None` if the OpenID provider isn't installed.
    pub fn start() -> Option<Self> {
        Self::offering(Offer::SomePrivate)
    }

    pub fn offering(offer: Offer) -> Option<Self> {
        let provider = Oidc::for_chatgpt()?;
        let valid = format!("{}/valid", provider.issuer);
        let chatgpt = ScriptedModel::chatgpt(move |token| {
            http::json(http::client().get(Url::parse_with_params(&valid, [("token", token)]).unwrap())) == true
        });
        let keys = Arc::<Mutex<Keys>>::default();
        let known = Arc::clone(&keys);
        let openrouter =
            ScriptedModel::open_router(offer, move |key| known.lock().unwrap().issued.iter().any(|own| own == key));
        let issuing = Arc::clone(&keys);
        let openrouter_login = serve(move |request| issuing.lock().unwrap().answer(request));
        Some(Self { chatgpt, openrouter, provider, keys, openrouter_login })
    }

    /// The variable that leads a debug build here, and its value.
    pub fn environment(&self) -> (&'static str, String) {
        let ports = [self.provider.port, self.chatgpt.port, self.openrouter_login, self.openrouter.port];
        ("SENDOFF_TEST_WRITER_PORTS", ports.map(|port| port.to_string()).join(","))
    }

    pub fn ground(&self) -> Ground {
        let ground = Ground::default();
        ground.programs.writers.get_or_init(|| WriterPorts {
            chatgpt_login: self.provider.port,
            chatgpt_api: self.chatgpt.port,
            openrouter_login: self.openrouter_login,
            openrouter_api: self.openrouter.port,
        });
        ground
    }

    /// Changes how ChatGPT's sign-in behaves. The fields are those of `script` in `counterparts/oidc/chatgpt.mjs`.
    pub fn script(&self, changes: &Value) {
        http::json(http::client().post(format!("{}/script", self.provider.issuer)).json(changes));
    }

    /// ChatGPT's `authorizations` and issued `tokens`, and the counts of `refreshes` and `revocations`.
    pub fn seen(&self) -> Value {
        http::json(http::client().get(format!("{}/script", self.provider.issuer)))
    }

    /// The user deletes their keys on OpenRouter's website.
    pub fn delete_keys(&self) {
        self.keys.lock().unwrap().issued.clear();
    }
}

/// OpenRouter's sign-in.
#[derive(Debug, Default)]
struct Keys {
    /// By their code.
    challenges: BTreeMap<String, String>,
    issued: Vec<String>,
}

impl Keys {
    fn answer(&mut self, request: &Request) -> Response {
        let refusal = |status: u16, message: &str| {
            Response::new(status, json!({ "error": { "code": status, "message": message } }))
        };
        match (request.method.as_str(), request.path()) {
            ("GET", "/auth") => {
                let back = Url::parse(&request.parameter("callback_url")).ok();
                let back = back.filter(|back| back.host_str() == Some("localhost"));
                let Some(mut back) = back.filter(|_| request.parameter("code_challenge_method") == "S256") else {
                    return refusal(400, "Invalid request");
                };
                let code = format!("{:032x}", fastrand::u128(..));
                back.query_pairs_mut().append_pair("code", &code);
                self.challenges.insert(code, request.parameter("code_challenge"));
                Response::new(302, Value::Null).with("location", back.into())
            }
            ("POST", "/api/v1/auth/keys") => {
                let body = request.json();
                let text = |name: &str| body[name].as_str().unwrap_or_default();
                if text("code_challenge_method") != "S256" {
                    return refusal(400, "Invalid code_challenge_method");
                }
                let proof = URL_SAFE_NO_PAD.encode(Sha256::digest(text("code_verifier")));
                if self.challenges.remove(text("code")) != Some(proof) {
                    return refusal(403, "Invalid code or code_verifier");
                }
                let key = format!("sk-or-v1-{:032x}", fastrand::u128(..));
                self.issued.push(key.clone());
                Response::new(200, json!({ "key": key, "user_id": "user_1" }))
            }
            _ => refusal(404, "Not Found"),
        }
    }
}

/// Walks from the URL of a `start_writer_sign_in` reply to the one that leads back, and doesn't open that.
pub fn approve(flow: &Value) -> Url {
    let visitor = Visitor { name: String::new(), password: String::new(), declines: false };
    block_on(walk(&flow["url"].as_str().unwrap().parse().unwrap(), &visitor)).unwrap()
}

/// Runs `start_writer_sign_in` to its end.
///
/// # Errors
/// The `ModelFault` that it ended with.
pub fn sign_in(program: &Inside, request: Value) -> Result<Value, String> {
    let flow = program.call("start_writer_sign_in", request).unwrap();
    block_on(go_back(&approve(&flow), "false".as_ref())).unwrap();
    until("the sign-in ends", Duration::from_secs(30), || {
        let mut state = program.call("writer_sign_in_progress", json!({ "flow": flow["flow"] })).unwrap();
        match state["state"].as_str() {
            Some("done") => Some(Ok(state["model"].take())),
            Some("failed") => Some(Err(state["error"]["model"].as_str().map_or(state.to_string(), str::to_owned))),
            _ => None,
        }
    })
}
