//! A ChatGPT plan: the part of the Responses API that its tokens may use (developers.openai.com/siwc, October 2026).

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use crate::chat::Step;
use crate::endpoint::Service;
use crate::tool_calls::ToolDefinition;
use crate::{Answer, Endpoint, Error, Message, Role};

pub const PLAN_URL: &str = "https://api.openai.com/v1";
/// The first and the last event repeat the instructions and the tools, and the last one also the encrypted reasoning.
pub(crate) const EVENT_MAX: usize = 4 * 1024 * 1024;
/// Bytes of all output, with the commentary.
const OUTPUT_MAX: usize = 4 * 1024 * 1024;
/// A plan refuses functions outside a namespace.
const NAMESPACE: &str = "sendoff";

/// The end of an error's code, the status that it has before a stream, and what it means.
type Code = (&'static str, u16, fn(String) -> Error);

const CODES: [Code; 9] = [
    // also a member's limit in a Business workspace
    ("usage_limit_exceeded", 429, Error::PlanUsedUp),
    ("user_not_eligible", 403, Error::PlanIneligible),
    ("usage_unavailable", 503, Error::RateLimited),
    ("user_unavailable", 503, Error::RateLimited),
    ("invalid_user", 401, Error::LoginEnded),
    // only a new sign-in can grant what is missing
    ("scope_not_authorized", 403, Error::LoginEnded),
    ("invalid_authorization_context", 403, Error::LoginEnded),
    ("unsupported_capability", 400, Error::Refused),
    ("route_not_supported", 403, Error::Refused),
];

impl Endpoint {
    /// Spends a ChatGPT plan, with the access token of its sign-in. The server is [`PLAN_URL`], and a chat's `max_tokens` has no
    /// effect. Its own errors are [`Error::PlanUsedUp`], [`Error::PlanIneligible`] and [`Error::LoginEnded`].
    #[must_use]
    pub fn with_plan_token(mut self, token: &str) -> Self {
        self.service = Service::Plan;
        self.with_key(token)
    }
}

/// The models to offer, in the server's order.
pub(crate) fn models(entries: &[Value]) -> impl Iterator<Item = &str> {
    entries.iter().filter(|entry| text(entry, "visibility") == "list").filter_map(|entry| entry.get("slug")?.as_str())
}

/// The errors that only a plan has. One that comes before the Responses API is reached has a status, but no code.
pub(crate) fn refusal(status: u16, body: &str) -> Option<fn(String) -> Error> {
    match (code_in(body), status) {
        (Some((.., error)), _) => Some(error),
        (None, 401) => Some(Error::LoginEnded),
        (None, 403) if body.contains("\"detail\"") => Some(Error::PlanIneligible),
        (None, 503) => Some(Error::RateLimited),
        (None, _) => None,
    }
}

fn code_in(body: &str) -> Option<Code> {
    CODES.into_iter().find(|(code, ..)| body.contains(&format!("_{code}\"")))
}

/// A request, apart from `model` and `stream`.
pub(crate) fn fields(messages: &[Message], tools: &[ToolDefinition]) -> Map<String, Value> {
    let (system, rest) = messages.split_at(messages.iter().take_while(|message| message.role == Role::System).count());
    let mut fields = Map::new();
    fields.insert("store".to_owned(), json!(false));
    fields.insert("input".to_owned(), rest.iter().flat_map(items).collect());
    if !system.is_empty() {
        let instructions: Vec<&str> = system.iter().map(|message| message.text.as_str()).collect();
        fields.insert("instructions".to_owned(), json!(instructions.join("\n\n")));
    }
    if !tools.is_empty() {
        let functions = tools.iter().map(|ToolDefinition { name, description, parameters }| {
            // strict, the default, would make every argument required
            json!({ "type": "function", "name": name, "description": description, "parameters": parameters, "strict": false })
        });
        let namespace = json!({
            "type": "namespace",
            "name": NAMESPACE,
            "description": "The user's Sendoff workspace.",
            "tools": functions.collect::<Value>(),
        });
        fields.insert("tools".to_owned(), json!([namespace]));
    }
    fields
}

/// Items have no `id`: nothing is stored, so the server couldn't find one.
fn items(message: &Message) -> Vec<Value> {
    let role = match message.role {
        Role::Tool => {
            return vec![
                json!({ "type": "function_call_output", "call_id": message.tool_call_id, "output": message.text }),
            ];
        }
        Role::System => "developer",
        role => role.wire(),
    };
    let content = match &message.image {
        Some(url) => json!([
            { "type": "input_text", "text": message.text },
            { "type": "input_image", "image_url": url, "detail": "auto" },
        ]),
        None => json!(message.text),
    };
    let calls = &message.tool_calls.calls;
    let said = (calls.is_empty() || !message.text.is_empty())
        .then(|| json!({ "type": "message", "role": role, "content": content }));
    let calls = calls.iter().map(|call| {
        json!({
            "type": "function_call",
            "call_id": call.id,
            "namespace": NAMESPACE,
            "name": call.name,
            "arguments": call.valid_arguments(),
        })
    });
    said.into_iter().chain(calls).collect()
}

/// The items of a response so far, by their place in it.
#[derive(Debug, Default)]
pub(crate) struct Output {
    items: BTreeMap<u64, Item>,
    bytes: usize,
}

#[derive(Debug, Default)]
struct Item {
    text: String,
    /// What the model says on the way, such as "I'll look that up".
    is_commentary: bool,
    refusal: Option<String>,
    /// In the form of chat completions.
    call: Option<Value>,
}

impl Output {
    /// Takes in one event, and brings `answer` up to date.
    pub(crate) fn step(&mut self, data: &str, answer: &mut Answer) -> Step {
        if data.trim() == "[DONE]" {
            return Step::Failed(Error::Interrupted);
        }
        let Ok(event @ Value::Object(_)) = serde_json::from_str(data) else { return Step::unreadable() };
        let at = |path: &str| event.pointer(path).unwrap_or(&Value::Null);
        let place = at("/output_index").as_u64().unwrap_or_default();
        match text(&event, "type") {
            "response.output_text.delta" => {
                let delta = text(&event, "delta");
                self.bytes += delta.len();
                self.item(place).text.push_str(delta);
            }
            "response.output_item.added" | "response.output_item.done" => self.take(place, at("/item")),
            "response.completed" => return self.complete(at("/response"), answer),
            "response.incomplete" if at("/response/incomplete_details/reason") == "content_filter" => {
                return Step::Failed(Error::Blocked("the content filter ended the answer".to_owned()));
            }
            "response.incomplete" => return Step::Failed(Error::Interrupted),
            "response.failed" => return refused(at("/response/error")),
            // documented as flat, and also sent with the error inside
            _ if at("/error").is_object() => return refused(at("/error")),
            "error" => return refused(&event),
            _ => return Step::More,
        }
        if self.bytes > OUTPUT_MAX {
            return Step::Failed(Error::BadAnswer("the answer doesn't end".to_owned()));
        }
        answer.text = self.text();
        Step::More
    }

    fn item(&mut self, place: u64) -> &mut Item {
        self.items.entry(place).or_insert_with(|| {
            self.bytes += size_of::<Item>();
            Item::default()
        })
    }

    /// Takes in an item as far as the server has sent it. Its phase may come only at its end.
    fn take(&mut self, place: u64, sent: &Value) {
        let parts = || sent.get("content").and_then(Value::as_array).into_iter().flatten();
        match text(sent, "type") {
            "message" => {
                let item = self.item(place);
                let whole: String = parts().map(|part| text(part, "text")).collect();
                if !whole.is_empty() {
                    item.text = whole;
                }
                if let Some(phase) = sent.get("phase").and_then(Value::as_str) {
                    item.is_commentary = phase == "commentary";
                }
                item.refusal = parts().find_map(|part| Some(part.get("refusal")?.as_str()?.to_owned()));
            }
            "function_call" => {
                let function = json!({ "name": text(sent, "name"), "arguments": text(sent, "arguments") });
                self.item(place).call =
                    Some(json!({ "index": place, "id": text(sent, "call_id"), "function": function }));
            }
            _ => return,
        }
        self.bytes += sent.to_string().len();
    }

    fn text(&self) -> String {
        let said = self.items.values().filter(|item| !item.is_commentary && !item.text.is_empty());
        said.map(|item| item.text.as_str()).collect::<Vec<_>>().join("\n\n")
    }

    fn complete(&mut self, response: &Value, answer: &mut Answer) -> Step {
        // a plan usually leaves `output` empty
        if self.items.is_empty() {
            for (place, item) in (0..).zip(response.get("output").and_then(Value::as_array).into_iter().flatten()) {
                self.take(place, item);
            }
        }
        if let Some(refusal) = self.items.values().find_map(|item| item.refusal.as_deref()) {
            return Step::Failed(Error::Blocked(refusal.chars().take(500).collect()));
        }
        let calls: Vec<&Value> = self.items.values().filter_map(|item| item.call.as_ref()).collect();
        let count = |name: &str| response.get("usage")?.get(name)?.as_u64();
        answer.text = self.text();
        answer.tool_calls.add(&json!({ "tool_calls": calls }));
        answer.tokens =
            count("input_tokens").zip(count("output_tokens")).map(|(read, wrote)| read.saturating_add(wrote));
        Step::Done
    }
}

/// Passes on the error alone, because the rest of its event repeats the user's text.
fn refused(error: &Value) -> Step {
    let body = json!({ "code": error.get("code"), "message": error.get("message"), "param": error.get("param") });
    let body = body.to_string();
    Step::Refused { status: code_in(&body).map_or(200, |(_, status, _)| status), body }
}

fn text<'a>(object: &'a Value, field: &str) -> &'a str {
    object.get(field).and_then(Value::as_str).unwrap_or_default()
}

#[cfg(test)]
mod tests;
