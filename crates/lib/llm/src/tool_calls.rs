//! Tool calls in chat completions, and the ways in which servers depart from OpenAI's format.

use std::time::Duration;

use egress::Request;
use serde_json::{Map, Value, json};

use crate::Endpoint;
use crate::servers::Kind;
use crate::thinking::without_thinking;

const PROBE_TIMEOUT: Duration = Duration::from_secs(5);
/// How Ollama, OpenRouter, llama-server, vLLM, OpenAI, Gemini and Mistral refuse tools.
const REFUSALS: [&str; 11] = [
    "not support tool",
    "support tool use",
    "requires --jinja",
    "unsupported param: tools",
    "tool choice requires",
    "tools is not supported",
    "tools' is not supported",
    "tools are not supported",
    "calling is not enabled",
    "calling is not supported",
    "not support function",
];
/// What starts a call that the server failed to parse and left in the text.
const MARKERS: [&str; 7] =
    ["<tool_call>", "<tools>", "<|tool_call", "[TOOL_CALL", "[TOOL_REQUEST]", "<function=", "<|python_tag|>"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ToolDefinition {
    pub name: &'static str,
    pub description: &'static str,
    /// A JSON schema.
    pub parameters: Value,
}

impl ToolDefinition {
    pub fn json(&self, host: &str) -> Value {
        let (name, description) = (self.name, self.description);
        let mut parameters = self.parameters.as_object().cloned().unwrap_or_default();
        // Gemini refuses this keyword, and an object without properties
        parameters.remove("additionalProperties");
        let function = if host.ends_with(".googleapis.com") && parameters.get("properties") == Some(&json!({})) {
            json!({ "name": name, "description": description })
        } else {
            json!({ "name": name, "description": description, "parameters": parameters })
        };
        json!({ "type": "function", "function": function })
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ToolCall {
    pub id: String,
    pub name: String,
    arguments: String,
    index: Option<u64>,
    /// Gemini's thought signature. Without it, the next request is refused.
    extra_content: Option<Value>,
}

impl ToolCall {
    /// `None` unless they are a JSON object. Anthropic streams nothing for a call without arguments.
    pub fn arguments(&self) -> Option<Map<String, Value>> {
        match self.arguments.trim() {
            "" | "null" => Some(Map::new()),
            // some models encode them twice
            text => {
                serde_json::from_str(&serde_json::from_str::<String>(text).unwrap_or_else(|_| text.to_owned())).ok()
            }
        }
    }

    /// Servers parse earlier calls, and refuse the whole request if one is broken.
    pub(crate) fn valid_arguments(&self) -> String {
        Value::Object(self.arguments().unwrap_or_default()).to_string()
    }

    fn json(&self) -> Value {
        let function = json!({ "name": self.name, "arguments": self.valid_arguments() });
        let fields = [("id", json!(self.id)), ("type", json!("function")), ("function", function)];
        fields.into_iter().chain(self.extra_content.clone().map(|extra| ("extra_content", extra))).collect()
    }
}

/// The calls of one answer, with the reasoning that some providers want back beside them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ToolCalls {
    pub calls: Vec<ToolCall>,
    reasoning_content: String,
    /// OpenRouter passes thought signatures on in these.
    reasoning_details: Vec<Value>,
    bytes: usize,
}

impl ToolCalls {
    const BYTES_MAX: usize = 2 * 1024 * 1024;

    /// Takes in a stream's delta, or a whole message.
    pub(crate) fn add(&mut self, message: &Value) {
        let list = |name: &str| message.get(name).and_then(Value::as_array).into_iter().flatten();
        let reasoning = message.get("reasoning_content").and_then(Value::as_str).unwrap_or_default();
        self.reasoning_content.push_str(reasoning);
        self.bytes += reasoning.len();
        for detail in list("reasoning_details").filter(|detail| detail.get("data").is_some()) {
            self.bytes += detail.to_string().len();
            self.reasoning_details.push(detail.clone());
        }
        for piece in list("tool_calls") {
            self.bytes += piece.to_string().len() + size_of::<ToolCall>();
            self.add_piece(piece);
        }
    }

    /// The index alone doesn't tell calls apart: Gemini sends none and may leave the id empty, and Ollama has numbered every call 0.
    fn add_piece(&mut self, piece: &Value) {
        let text = |path: &str| piece.pointer(path).and_then(Value::as_str).unwrap_or_default();
        let (id, name, index) = (text("/id"), text("/function/name"), piece.get("index").and_then(Value::as_u64));
        let arguments = match piece.pointer("/function/arguments") {
            Some(object @ Value::Object(_)) => object.to_string(),
            _ => text("/function/arguments").to_owned(),
        };
        let continues = |call: &ToolCall| {
            let starts_over = || arguments.starts_with('{') && !call.arguments.is_empty() && call.arguments().is_some();
            name.is_empty()
                || call.name.is_empty()
                || (call.name == name && (id.is_empty() || call.id == id) && !starts_over())
        };
        let latest = self.calls.iter().rposition(|call| index.is_none() || call.index == index);
        let place = latest.filter(|place| self.calls.get(*place).is_some_and(continues)).unwrap_or(self.calls.len());
        if place == self.calls.len() {
            self.calls.push(ToolCall { id: id.to_owned(), index, ..ToolCall::default() });
        }
        let Some(call) = self.calls.get_mut(place) else { return };
        if call.name.is_empty() {
            name.clone_into(&mut call.name);
        }
        call.arguments.push_str(&arguments);
        if let Some(extra) = piece.get("extra_content").filter(|extra| !extra.is_null()) {
            call.extra_content = Some(extra.clone());
        }
    }

    /// Takes the calls that an answer begins with. llama-server leaves them in the text if the chat template doesn't show how
    /// calls are written, as that of SmolLM3 doesn't, or if the model mistakes the tag. Only the first kind needs the text again.
    pub(crate) fn adopt(&mut self, text: &mut String) {
        let said = without_thinking(text).trim();
        let tags = [("<tool_call>", "</tool_call>"), ("<tools>", "</tools>")];
        let Some((open, close)) = tags.into_iter().find(|(open, _)| said.starts_with(open) && self.calls.is_empty())
        else {
            return;
        };
        self.calls.extend(said.split(open).skip(1).map_while(|block| {
            let call: Value = serde_json::from_str(block.split_once(close)?.0).ok()?;
            let (name, arguments) = (call.get("name")?.as_str()?.to_owned(), call.get("arguments")?.to_string());
            Some(ToolCall { name, arguments, ..ToolCall::default() })
        }));
        if open == "<tools>" && !self.calls.is_empty() {
            text.clear();
        }
    }

    pub(crate) const fn is_too_large(&self) -> bool {
        self.bytes > Self::BYTES_MAX
    }

    /// Gives an id to each call that has none. `position` is the answer's place in the conversation.
    pub(crate) fn finish(&mut self, position: usize) {
        self.calls.retain(|call| !call.name.is_empty());
        for (number, call) in self.calls.iter_mut().enumerate().filter(|(_, call)| call.id.is_empty()) {
            // Mistral's models want nine letters or digits
            call.id = format!("c{position:04}{number:04}");
        }
    }

    /// The fields of the message that repeats these calls to the server.
    pub(crate) fn fields(&self) -> impl Iterator<Item = (&'static str, Value)> {
        let all = [
            ("tool_calls", self.calls.iter().map(ToolCall::json).collect()),
            ("reasoning_content", json!(self.reasoning_content)),
            ("reasoning_details", json!(self.reasoning_details)),
        ];
        all.into_iter().filter(|(_, value)| *value != json!([]) && *value != json!(""))
    }

    /// One line for each call, for the prompt log.
    pub fn transcript(&self) -> String {
        self.calls.iter().flat_map(|call| ["\n", call.name.as_str(), " ", call.arguments.as_str()]).collect()
    }
}

pub(crate) fn refuses_tools(body: &str) -> bool {
    let body = body.to_lowercase();
    REFUSALS.iter().any(|phrase| body.contains(phrase))
}

/// A call after other text is never run: the model may only be quoting a page.
pub(crate) fn has_unparsed_call(text: &str) -> bool {
    let bare = text.trim().trim_matches('`').trim_start_matches("json").trim().trim_start_matches('[');
    let has_arguments = bare.contains("\"arguments\"") || bare.contains("\"parameters\"");
    MARKERS.iter().any(|marker| text.contains(marker))
        || (bare.starts_with('{') && bare.contains("\"name\"") && has_arguments)
}

impl Endpoint {
    /// llama-server silently drops the tools if the model's chat template has no place for them, so it is asked first.
    #[boxed::boxed]
    pub async fn ignores_tools(&self) -> bool {
        if self.is_provider() || !self.list().await.is_ok_and(|listing| listing.kind == Kind::LlamaServer) {
            return false;
        }
        let request = Request::get(self.at_root("props")).timeout(PROBE_TIMEOUT).fresh_connection();
        // on another computer, this path may belong to someone other than the key's URL
        let request = if self.is_loopback() { self.signed(request) } else { request };
        let Ok(response) = self.egress.send(request).await else { return false };
        let properties: Value = response.json().unwrap_or_default();
        properties.pointer("/chat_template_caps/supports_tools") == Some(&Value::Bool(false))
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 100, ..ProptestConfig::default() })]
        #[test]
        fn calls_are_reassembled_however_they_are_split_and_numbered(
            texts in vec("[{}\"ä a]{0,12}", 1..4), size in 1..30_usize, numbering in 0..3_usize, repeats_name: bool,
        ) {
            let sent: Vec<Value> = texts.iter().map(|text| json!({ "text": text })).collect();
            let mut calls = ToolCalls::default();
            for (number, arguments) in sent.iter().enumerate() {
                let index = [None, Some(0), Some(number)][numbering];
                for (place, piece) in arguments.to_string().chars().collect::<Vec<_>>().chunks(size).enumerate() {
                    let name = (place == 0 || repeats_name).then_some("find_posts");
                    let function = json!({ "name": name, "arguments": String::from_iter(piece) });
                    calls.add(&json!({ "tool_calls": [{ "index": index, "function": function }] }));
                }
            }
            prop_assert_eq!(calls.calls.iter().map(|call| json!(call.arguments())).collect::<Vec<_>>(), sent);
        }
    }
}
