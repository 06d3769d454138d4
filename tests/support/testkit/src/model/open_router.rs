//! OpenRouter's API, from its documentation and its users' reports (2026).

use std::sync::Mutex;

use serde_json::{Value, json};

use super::{Reply, ScriptedModel, Service, State, bearer};
use crate::scripted::Request;

/// Free, and sees pictures. Its provider keeps nothing, if the server was started so.
pub const PRIVATE: &str = "maker/discreet:free";
/// Free, and sees pictures. Its provider trains on the text.
pub const TRAINS: &str = "maker/curious:free";
/// Free and private, but reads only text.
pub const BLIND: &str = "maker/blind:free";
/// The paid variant of [`TRAINS`], which has a private provider.
pub const PAID: &str = "maker/curious";

/// Whether a free model that sees pictures has a provider that keeps nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Offer {
    SomePrivate,
    NonePrivate,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    DataPolicy,
    MinuteLimit,
    DailyLimit,
    NegativeBalance,
}

impl Fault {
    const fn status_and_message(self) -> (u16, &'static str) {
        match self {
            Self::DataPolicy => (404, "No endpoints found matching your data policy (Zero data retention)."),
            Self::MinuteLimit => (429, "Rate limit exceeded: free-models-per-min."),
            Self::DailyLimit => (
                429,
                "Rate limit exceeded: free-models-per-day. Add 10 credits to unlock 1000 free model requests per day",
            ),
            Self::NegativeBalance => (402, "Insufficient credits."),
        }
    }

    /// In place of a stream.
    pub fn at_once(self) -> Reply {
        Reply::json(self.status_and_message().0, &json!({ "error": self.error() }))
    }

    /// In the stream, after these words.
    pub fn after(self, text: &str) -> Reply {
        Reply::Fails(text.to_owned(), self.error())
    }

    fn error(self) -> Value {
        let (status, message) = self.status_and_message();
        json!({ "code": status, "message": message })
    }
}

impl ScriptedModel {
    /// OpenRouter. `accepts` says whether a key is valid. A request that it refuses takes no queued reply.
    pub fn open_router(offer: Offer, accepts: impl Fn(&str) -> bool + Send + Sync + 'static) -> Self {
        let private = [BLIND, PAID].into_iter().chain((offer == Offer::SomePrivate).then_some(PRIVATE)).collect();
        Self::serving("/api/v1", OpenRouter { private, accepts })
    }
}

struct OpenRouter<F> {
    private: Vec<&'static str>,
    accepts: F,
}

const MODELS: [&str; 4] = [PAID, BLIND, TRAINS, PRIVATE];

fn pricing(id: &str) -> Value {
    let price = if id == PAID { "0.0000002" } else { "0" };
    json!({ "prompt": price, "completion": price })
}

fn model(id: &str) -> Value {
    let input: &[&str] = if id == BLIND { &["text"] } else { &["text", "image"] };
    json!({
        "id": id,
        "name": id.replace("maker/", "Maker: ").replace(":free", " (free)"),
        "context_length": 131_072,
        "pricing": pricing(id),
        "architecture": { "input_modalities": input, "output_modalities": ["text"] },
        "supported_parameters": ["max_tokens", "tools"],
    })
}

impl<F: Fn(&str) -> bool + Send + Sync + 'static> Service for OpenRouter<F> {
    fn answer(&self, request: &Request, _: &Mutex<State>) -> Option<Reply> {
        let list = |data: Value| Some(Reply::json(200, &json!({ "data": data })));
        match request.path() {
            "/api/v1/models" => list(MODELS.into_iter().map(model).collect()),
            "/api/v1/endpoints/zdr" => {
                list(self.private.iter().map(|id| json!({ "model_id": id, "pricing": pricing(id) })).collect())
            }
            "/api/v1/chat/completions" if (self.accepts)(bearer(request)) => self.refusal(&request.json()),
            "/api/v1/chat/completions" => Some(Reply::error(401, "User not found.")),
            _ => Some(Reply::error(404, "Not Found")),
        }
    }
}

impl<F> OpenRouter<F> {
    fn refusal(&self, body: &Value) -> Option<Reply> {
        let model = body["model"].as_str().unwrap_or_default();
        if !MODELS.contains(&model) {
            return Some(Reply::error(400, &format!("{model} is not a valid model ID")));
        }
        let wants_privacy = body["provider"]["zdr"] == true || body["provider"]["data_collection"] == "deny";
        (wants_privacy && !self.private.contains(&model)).then(|| Fault::DataPolicy.at_once())
    }
}
