//! The Responses API as a ChatGPT plan has it, from developers.openai.com/siwc and other clients' live runs (October 2026).
//!
//! Every answer begins with [`COMMENTARY`], which must never reach the user.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::process::{Command, Stdio};
use std::sync::Mutex;

use serde_json::{Value, json};

use super::{Format, Reply, ScriptedModel, Service, State, TOKENS, bearer};
use crate::scripted::Request;

/// Those that it offers, in its order.
pub const MODELS: [&str; 2] = ["gpt-6-astra", "gpt-5.6-luna"];
pub const COMMENTARY: &str = "Let me look into that.";
const HIDDEN_MODEL: &str = "codex-auto-review";
const CHECK: &str = include_str!("../../../../counterparts/openai/check.mjs");

#[rustfmt::skip]
const REFUSED_FIELDS: [&str; 16] = [
    "background", "conversation", "max_output_tokens", "max_tool_calls", "metadata", "moderation", "multi_agent",
    "previous_response_id", "prompt", "prompt_cache_retention", "safety_identifier", "temperature", "top_logprobs", "top_p",
    "truncation", "user",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    UsedUp,
    /// A member's limit in a Business workspace.
    MemberUsedUp,
    Ineligible,
    UsageUnavailable,
    UserUnavailable,
    InvalidUser,
    ScopeMissing,
    InvalidContext,
    UnsupportedCapability,
    UnsupportedRoute,
}

impl Fault {
    const fn status_and_code(self) -> (u16, &'static str) {
        match self {
            Self::UsedUp => (429, "subscription_sharing_usage_limit_exceeded"),
            Self::MemberUsedUp => (429, "subscription_sharing_workplace_individual_usage_limit_exceeded"),
            Self::Ineligible => (403, "subscription_sharing_user_not_eligible"),
            Self::UsageUnavailable => (503, "subscription_sharing_usage_unavailable"),
            Self::UserUnavailable => (503, "subscription_sharing_user_unavailable"),
            Self::InvalidUser => (401, "subscription_sharing_invalid_user"),
            Self::ScopeMissing => (403, "chatpass_v2_scope_not_authorized"),
            Self::InvalidContext => (403, "chatpass_v2_invalid_authorization_context"),
            Self::UnsupportedCapability => (400, "subscription_sharing_unsupported_capability"),
            Self::UnsupportedRoute => (403, "subscription_sharing_route_not_supported"),
        }
    }

    /// In place of a stream.
    pub fn at_once(self) -> Reply {
        self.about(None)
    }

    /// In the stream, after these words.
    pub fn after(self, text: &str) -> Reply {
        Reply::Fails(text.to_owned(), self.error(None))
    }

    fn about(self, param: Option<&str>) -> Reply {
        Reply::json(self.status_and_code().0, &json!({ "error": self.error(param) }))
    }

    fn error(self, param: Option<&str>) -> Value {
        json!({ "code": self.status_and_code().1, "message": "The request can't be served.", "param": param })
    }
}

/// A refusal by the gateway in front of the API, which has no code: 401 for the identity, 403 for the region, or 503.
pub fn not_admitted(status: u16) -> Reply {
    Reply::json(status, &json!({ "detail": "The request was not admitted." }))
}

impl ScriptedModel {
    /// A ChatGPT plan. `accepts` says whether a bearer token is valid. A request that it refuses takes no queued reply.
    pub fn chatgpt(accepts: impl Fn(&str) -> bool + Send + Sync + 'static) -> Self {
        Self::serving("/v1", Plan(accepts))
    }
}

struct Plan<F>(F);

impl<F: Fn(&str) -> bool + Send + Sync + 'static> Service for Plan<F> {
    fn answer(&self, request: &Request, _: &Mutex<State>) -> Option<Reply> {
        if !(self.0)(bearer(request)) {
            return Some(Fault::InvalidUser.at_once());
        }
        match (request.method.as_str(), request.path()) {
            ("GET", "/v1/models") => {
                let model = |slug, visibility| json!({ "slug": slug, "display_name": slug, "visibility": visibility });
                let models = [model(HIDDEN_MODEL, "hide"), model(MODELS[0], "list"), model(MODELS[1], "list")];
                Some(Reply::json(200, &json!({ "models": models })))
            }
            ("POST", "/v1/responses") => {
                unsupported(&request.json()).map(|param| Fault::UnsupportedCapability.about(Some(param)))
            }
            _ => Some(Fault::UnsupportedRoute.at_once()),
        }
    }

    fn format(&self, request: &Request) -> Box<dyn Format> {
        Box::new(Events { request: request.json(), ..Events::default() })
    }
}

/// The field for which a request is refused.
fn unsupported(body: &Value) -> Option<&'static str> {
    let list = |name: &str| body[name].as_array().into_iter().flatten();
    let has = |kind: &str, call: &Value| list("input").any(|item| item["type"] == kind && item["call_id"] == *call);
    let is_refused = |item: &Value| match item["type"].as_str() {
        // nothing is stored, so no id can be found
        _ if item["role"] == "system" || item["id"].is_string() => true,
        Some("function_call") => item["namespace"].is_null() || !has("function_call_output", &item["call_id"]),
        Some("function_call_output") => !has("function_call", &item["call_id"]),
        _ => false,
    };
    let rules = [
        ("store", body["store"] == false),
        ("stream", body["stream"] == true),
        ("model", MODELS.iter().any(|model| body["model"] == *model)),
        ("input", list("input").next().is_some() && !list("input").any(is_refused)),
        ("tools", list("tools").all(|tool| tool["type"] == "namespace")),
    ];
    let mut rules = rules.into_iter().chain(REFUSED_FIELDS.map(|name| (name, body.get(name).is_none())));
    rules.find(|(_, holds)| !holds).map(|(name, _)| name)
}

/// The output has reasoning, commentary, the answer and the calls, in that order.
#[derive(Default)]
struct Events {
    request: Value,
    sent: u64,
    text: String,
    /// By their index: the id, the name and the arguments.
    calls: BTreeMap<u64, [String; 3]>,
    finish_reason: String,
}

const ANSWER: u64 = 2;

impl Events {
    fn event(&mut self, kind: &str, mut event: Value) -> String {
        event["type"] = json!(kind);
        event["sequence_number"] = json!(self.sent);
        self.sent += 1;
        format!("event: {kind}\ndata: {event}\n\n")
    }

    /// A plan leaves `output` empty, also at the end.
    fn response(&mut self, kind: &str, mut response: Value) -> String {
        response["instructions"] = self.request["instructions"].clone();
        response["output"] = json!([]);
        self.event(&format!("response.{kind}"), json!({ "response": response }))
    }

    fn item(&mut self, kind: &str, place: u64, item: &Value) -> String {
        self.event(&format!("response.output_item.{kind}"), json!({ "output_index": place, "item": item }))
    }

    fn delta(&mut self, place: u64, delta: &str) -> String {
        self.event("response.output_text.delta", json!({ "output_index": place, "content_index": 0, "delta": delta }))
    }
}

fn message(phase: &str, text: &str) -> Value {
    let content: Vec<Value> =
        (!text.is_empty()).then(|| json!({ "type": "output_text", "text": text })).into_iter().collect();
    json!({ "type": "message", "id": format!("msg_{phase}"), "role": "assistant", "phase": phase, "content": content })
}

impl Format for Events {
    fn start(&mut self) -> String {
        let reasoning = json!({ "type": "reasoning", "id": "rs_1", "summary": [] });
        [
            // the real one sends no content type
            "\r\n".to_owned(),
            self.response("created", json!({ "status": "in_progress", "error": null })),
            self.event("response.metadata", json!({})),
            self.item("added", 0, &reasoning),
            self.item("done", 0, &reasoning),
            self.item("added", 1, &message("commentary", "")),
            self.delta(1, COMMENTARY),
            self.item("done", 1, &message("commentary", COMMENTARY)),
        ]
        .concat()
    }

    fn chunk(&mut self, chunk: &Value) -> String {
        if let Some(error) = chunk.get("error") {
            return self.response("failed", json!({ "status": "failed", "error": error }));
        }
        let choice = &chunk["choices"][0];
        self.finish_reason.push_str(choice["finish_reason"].as_str().unwrap_or_default());
        for piece in choice["delta"]["tool_calls"].as_array().into_iter().flatten() {
            let call = self.calls.entry(piece["index"].as_u64().unwrap_or_default()).or_default();
            let parts = [&piece["id"], &piece["function"]["name"], &piece["function"]["arguments"]];
            for (whole, part) in call.iter_mut().zip(parts) {
                whole.push_str(part.as_str().unwrap_or_default());
            }
        }
        let Some(words) = choice["delta"]["content"].as_str().filter(|words| !words.is_empty()) else {
            return String::new();
        };
        let start =
            if self.text.is_empty() { self.item("added", ANSWER, &message("final_answer", "")) } else { String::new() };
        self.text.push_str(words);
        start + &self.delta(ANSWER, words)
    }

    fn end(&mut self) -> String {
        let mut events = Vec::new();
        if !self.text.is_empty() {
            events.push(self.item("done", ANSWER, &message("final_answer", &self.text)));
        }
        let first = ANSWER + u64::from(!self.text.is_empty());
        for (place, [id, name, arguments]) in (first..).zip(std::mem::take(&mut self.calls).into_values()) {
            let namespace = self.request["tools"][0]["name"].clone();
            let mut call = json!({ "type": "function_call", "call_id": id, "namespace": namespace, "name": name, "arguments": "" });
            events.push(self.item("added", place, &call));
            let delta = json!({ "output_index": place, "delta": arguments });
            events.push(self.event("response.function_call_arguments.delta", delta));
            call["arguments"] = json!(arguments);
            events.push(self.item("done", place, &call));
        }
        let incomplete = |reason: &str| json!({ "status": "incomplete", "incomplete_details": { "reason": reason } });
        let usage = json!({ "input_tokens": TOKENS - 1, "output_tokens": 1, "total_tokens": TOKENS });
        events.push(match self.finish_reason.as_str() {
            "length" => self.response("incomplete", incomplete("max_output_tokens")),
            "content_filter" => self.response("incomplete", incomplete("content_filter")),
            _ => self.response("completed", json!({ "status": "completed", "usage": usage })),
        });
        events.concat()
    }
}

/// What the types of OpenAI's own SDK object to in these requests. `None` if it isn't installed, which is said.
pub fn objections(requests: &[Value]) -> Option<String> {
    let root = crate::servers::counterparts()?;
    if !root.join("openai/node_modules").exists() {
        suite::missing("OpenAI's SDK is not installed");
        return None;
    }
    let mut node = Command::new(root.join("bin/node"));
    node.args(["--input-type=module", "--eval", CHECK]).current_dir(root.join("openai"));
    let mut child = node.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("Node starts");
    child.stdin.take().expect("a pipe").write_all(json!(requests).to_string().as_bytes()).expect("Node reads");
    let output = child.wait_with_output().expect("Node ends");
    assert!(output.status.success(), "the requests weren't checked");
    Some(String::from_utf8_lossy(&output.stdout).into_owned())
}
