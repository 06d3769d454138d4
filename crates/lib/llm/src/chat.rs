//! Streamed chats, and their format in chat completions.

use std::time::Duration;

use egress::{EventBounds, EventStream, Opened, Request};
use serde_json::{Map, Value, json};

use crate::endpoint::Service;
use crate::retry::{Busy, Failure};
use crate::servers::Kind;
use crate::thinking::without_thinking;
use crate::tool_calls::{ToolCall, ToolCalls, ToolDefinition, has_unparsed_call};
use crate::{Endpoint, Error, plan};

/// Bytes of one answer. A model that goes on is cut off.
const ANSWER_MAX: usize = 64 * 1024;
const EVENT_MAX: usize = 256 * 1024;
/// Ends a stream that keeps sending events without finishing.
const TOTAL_TIMEOUT: Duration = Duration::from_secs(15 * 60);
/// Reasoning models count their thinking towards the token limit.
const THINKING_TOKENS: u32 = 4_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    System,
    User,
    Assistant,
    Tool,
}

impl Role {
    pub const fn wire(self) -> &'static str {
        match self {
            Self::System => "system",
            Self::User => "user",
            Self::Assistant => "assistant",
            Self::Tool => "tool",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    pub role: Role,
    pub text: String,
    /// A `data:` URL.
    pub image: Option<String>,
    pub tool_calls: ToolCalls,
    /// The call whose result this is.
    pub tool_call_id: Option<String>,
}

impl Message {
    pub fn new(role: Role, text: String) -> Self {
        Self { role, text, image: None, tool_calls: ToolCalls::default(), tool_call_id: None }
    }

    pub fn result_of(call: &ToolCall, result: String) -> Self {
        Self { tool_call_id: Some(call.id.clone()), ..Self::new(Role::Tool, result) }
    }

    fn json(&self, is_self_hosted: bool) -> Value {
        let content = match &self.image {
            Some(url) => {
                json!([{ "type": "text", "text": self.text }, { "type": "image_url", "image_url": { "url": url } }])
            }
            // beside tool calls, Anthropic refuses an empty text and LM Studio has refused null
            None if self.text.is_empty() && !self.tool_calls.calls.is_empty() && !is_self_hosted => Value::Null,
            None => json!(self.text),
        };
        let id = self.tool_call_id.as_ref().map(|id| ("tool_call_id", json!(id)));
        let fields = [("role", json!(self.role.wire())), ("content", content)];
        fields.into_iter().chain(id).chain(self.tool_calls.fields()).collect()
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    pub tool_calls: ToolCalls,
    /// It ended at the token limit.
    pub cut_off: bool,
    /// Prompt and answer together, if the server reported them.
    pub tokens: Option<u64>,
    /// The provider's content filter ended it.
    pub filtered: bool,
    finished: bool,
    /// The server sent thinking beside the text.
    thought: bool,
}

/// What one event of a stream did to the answer.
#[derive(Debug)]
pub(crate) enum Step {
    More,
    Done,
    /// The server reported an error. `status` is 200 unless the error stands for another.
    Refused {
        status: u16,
        body: String,
    },
    Failed(Error),
}

impl Step {
    pub(crate) fn unreadable() -> Self {
        Self::Failed(Error::BadAnswer("an event isn't a JSON object".to_owned()))
    }
}

impl Answer {
    /// The text without thinking.
    pub fn prose(&self) -> &str {
        without_thinking(&self.text).trim()
    }

    /// It has nothing besides thinking.
    pub fn is_empty(&self) -> bool {
        self.prose().is_empty() && self.tool_calls.calls.is_empty()
    }

    /// Thinking took tokens that the answer needed. Some servers hide the thinking, and others the cut.
    pub fn needs_room_to_think(&self) -> bool {
        let has_tags = without_thinking(&self.text).len() < self.text.len();
        let thought = self.thought || has_tags;
        !self.filtered && if self.is_empty() { thought || self.cut_off } else { thought && self.cut_off }
    }

    /// Takes in one event of a stream of chat completions.
    fn step(&mut self, data: &str) -> Step {
        if data.trim() == "[DONE]" {
            return Step::Done;
        }
        let chunk: Value = serde_json::from_str(data).unwrap_or_default();
        if let Some(status) = error_status(&chunk) {
            return Step::Refused { status, body: data.to_owned() };
        }
        if self.add(&chunk) { Step::More } else { Step::unreadable() }
    }

    /// Takes in one chunk of a stream, or a whole completion. Returns whether it had the form of one.
    fn add(&mut self, chunk: &Value) -> bool {
        let count = |name: &str| chunk.get("usage")?.get(name)?.as_u64();
        let sum = || Some(count("prompt_tokens")?.saturating_add(count("completion_tokens")?));
        self.tokens = count("total_tokens").or_else(sum).or(self.tokens);
        let Some(choice) = chunk.pointer("/choices/0") else { return chunk.is_object() };
        match choice.pointer("/delta/content").or_else(|| choice.pointer("/message/content")) {
            Some(Value::String(text)) => self.text.push_str(text),
            // Mistral's reasoning models send a list, with their thinking in items of another type
            Some(Value::Array(items)) => self.text.extend(items.iter().filter_map(|item| item.get("text")?.as_str())),
            _ => {}
        }
        let message = choice.get("delta").or_else(|| choice.get("message"));
        self.tool_calls.add(message.unwrap_or(&Value::Null));
        let mut thoughts =
            ["reasoning", "reasoning_content"].into_iter().filter_map(|name| message?.get(name)?.as_str());
        self.thought |= thoughts.any(|thought| !thought.trim().is_empty());
        if let Some(reason) = choice.get("finish_reason").and_then(Value::as_str).filter(|reason| !reason.is_empty()) {
            self.finished = true;
            self.filtered = reason == "content_filter";
            self.cut_off = matches!(reason, "length" | "model_length" | "content_filter" | "error");
        }
        true
    }
}

impl Endpoint {
    /// Asks the model, and calls `on_text` with the answer so far whenever it grows. Dropping the future cancels the request.
    /// `timeout` is how long the server may stay silent.
    ///
    /// # Errors
    /// The server can't be reached, refuses, or doesn't finish its answer.
    pub async fn chat(
        &self,
        model: &str,
        messages: &[Message],
        max_tokens: u32,
        timeout: Duration,
        on_text: impl FnMut(&str) + Send,
    ) -> Result<Answer, Error> {
        self.chat_with_tools(model, messages, &[], max_tokens, timeout, on_text).await
    }

    /// As [`Endpoint::chat`], and the answer may call `tools`.
    ///
    /// # Errors
    /// Also if the model or its server can't call tools.
    pub async fn chat_with_tools(
        &self,
        model: &str,
        messages: &[Message],
        tools: &[ToolDefinition],
        max_tokens: u32,
        timeout: Duration,
        mut on_text: impl FnMut(&str) + Send,
    ) -> Result<Answer, Error> {
        let mut options = match self.service {
            // a plan refuses a token limit and a temperature
            Service::Plan => Map::new(),
            _ => options(self.host(), self.is_self_hosted(), model, max_tokens),
        };
        let (mut has_other_options, mut is_smaller, mut retries) = (false, false, 0);
        let mut answer = loop {
            let opened = self.open(model, messages, tools, options.clone(), timeout).await?;
            if let Opened::Answer(response) = &opened {
                let (status, body) = (response.status, response.text());
                if !has_other_options && let Some(other) = self.second_try(status, &body, options.clone()) {
                    (options, has_other_options) = (other, true);
                    continue;
                }
                if !is_smaller && let Some(smaller) = within_quota(status, &body, options.clone(), max_tokens) {
                    (options, is_smaller) = (smaller, true);
                    continue;
                }
                // it calls tools only without reasoning, and its reasoning can't be turned off
                if has_other_options
                    && !tools.is_empty()
                    && matches!(status, 400 | 422)
                    && body.contains("reasoning_effort")
                {
                    return Err(Error::NoTools(self.refusal(status, &body).to_string()));
                }
            }
            match self.answer(opened, &mut on_text).await {
                Ok(answer) => break answer,
                Err(failure) => self.wait_for_retry(failure, retries).await?,
            }
            retries += 1;
        };
        if !tools.is_empty() {
            answer.tool_calls.adopt(&mut answer.text);
        }
        answer.tool_calls.finish(messages.len());
        if !tools.is_empty() && answer.tool_calls.calls.is_empty() && has_unparsed_call(answer.prose()) {
            return Err(Error::UnparsedToolCall);
        }
        Ok(answer)
    }

    pub fn is_self_hosted(&self) -> bool {
        !self.is_provider() && (self.is_loopback() || self.kind != Kind::Other)
    }

    /// The options with which a refused request may still succeed.
    fn second_try(&self, status: u16, body: &str, mut options: Map<String, Value>) -> Option<Map<String, Value>> {
        if !matches!(status, 400 | 422) || options.is_empty() {
            return None;
        }
        // on this API, OpenAI's newer models call tools only without reasoning
        if body.contains("tools with reasoning_effort") {
            options.insert("reasoning_effort".to_owned(), json!("none"));
            return Some(options);
        }
        // servers differ in the optional fields that they accept, and all accept a request without any
        matches!(self.refusal(status, body), Error::Refused(_)).then(Map::new)
    }

    #[boxed::boxed]
    async fn answer(&self, opened: Opened, on_text: &mut (dyn FnMut(&str) + Send)) -> Result<Answer, Failure> {
        match opened {
            Opened::Events(events) => {
                tokio::time::timeout(TOTAL_TIMEOUT, self.read(events, on_text)).await.map_err(|_| Error::Slow)?
            }
            Opened::Answer(response) if response.is_success() => {
                let (whole, mut answer): (Value, _) = (response.json().map_err(Error::from)?, Answer::default());
                if whole.pointer("/choices/0/message").is_none() {
                    return Err(match error_status(&whole) {
                        Some(status) => self.failure(status, &response.text()),
                        None => Error::BadAnswer("the response has no message".to_owned()).into(),
                    });
                }
                answer.add(&whole);
                Ok(answer)
            }
            Opened::Answer(response) => {
                Err(Failure { error: self.refusal(response.status, &response.text()), busy: Busy::of(&response) })
            }
        }
    }

    /// An error that came after the status 200.
    fn failure(&self, status: u16, body: &str) -> Failure {
        Failure { error: self.refusal(status, body), busy: Busy::of_error(status, body) }
    }

    #[boxed::boxed]
    async fn open(
        &self,
        model: &str,
        messages: &[Message],
        tools: &[ToolDefinition],
        mut body: Map<String, Value>,
        timeout: Duration,
    ) -> Result<Opened, Error> {
        body.insert("model".to_owned(), json!(model));
        body.insert("stream".to_owned(), json!(true));
        let (request, event_max) = if self.service == Service::Plan {
            body.extend(plan::fields(messages, tools));
            // its stream comes without a content type
            (Request::post(self.at("responses")).header("accept", "text/event-stream"), plan::EVENT_MAX)
        } else {
            body.extend(self.completion_fields(messages, tools));
            (Request::post(self.at("chat/completions")), EVENT_MAX)
        };
        let request = request.json(&body).timeout(timeout);
        // a local server closes idle connections early, and a new one costs nothing there
        let request = if self.is_loopback() { request.fresh_connection() } else { request };
        let bounds = EventBounds { line_max: event_max, data_max: event_max, idle_max: timeout };
        Ok(self.egress.events(self.signed(request).max_response_bytes(EVENT_MAX), bounds).await?)
    }

    fn completion_fields(&self, messages: &[Message], tools: &[ToolDefinition]) -> Map<String, Value> {
        let mut fields = Map::new();
        let messages = messages.iter().map(|message| message.json(self.is_self_hosted()));
        fields.insert("messages".to_owned(), messages.collect());
        if !tools.is_empty() {
            fields.insert("tools".to_owned(), tools.iter().map(|tool| tool.json(self.host())).collect());
        }
        // not among the options, which a second try leaves out
        if let Service::OpenRouter(providers) = self.service {
            fields.extend(providers.preference().map(|preference| ("provider".to_owned(), preference)));
        }
        fields
    }

    async fn read(&self, mut events: EventStream, mut on_text: impl FnMut(&str)) -> Result<Answer, Failure> {
        let mut answer = Answer::default();
        let mut output = (self.service == Service::Plan).then(plan::Output::default);
        loop {
            let event = match events.next().await {
                Ok(Some(event)) => event,
                // only the usage is missing
                Ok(None) | Err(_) if answer.finished => return Ok(answer),
                Ok(None) => return Err(Error::Interrupted.into()),
                Err(error) => return Err(Error::from(error).into()),
            };
            let before = answer.text.len();
            let step = match &mut output {
                Some(output) => output.step(&event.data, &mut answer),
                None => answer.step(&event.data),
            };
            if answer.text.len() > ANSWER_MAX || answer.tool_calls.is_too_large() {
                return Ok(Answer { cut_off: true, ..answer });
            }
            if answer.text.len() != before {
                on_text(without_thinking(&answer.text));
            }
            match step {
                Step::More => {}
                Step::Done => return Ok(answer),
                Step::Refused { status, body } if answer.text.is_empty() => return Err(self.failure(status, &body)),
                // text has been shown and paid for, so its request isn't repeated
                Step::Refused { status, body } => return Err(self.refusal(status, &body).into()),
                Step::Failed(error) => return Err(error.into()),
            }
        }
    }
}

/// The status that an error in a completion stands for, or 200 if it names none.
fn error_status(chunk: &Value) -> Option<u16> {
    let code = chunk.get("error").filter(|error| !error.is_null())?.get("code").and_then(Value::as_u64);
    Some(code.and_then(|code| u16::try_from(code).ok()).unwrap_or(200))
}

/// Groq and OpenAI count an answer's limit against the tokens per minute, and say "Limit 8000, Requested 9100". Returns options that
/// fit, if they leave at least half of the `wanted` tokens.
fn within_quota(status: u16, body: &str, mut options: Map<String, Value>, wanted: u32) -> Option<Map<String, Value>> {
    if !matches!(status, 413 | 429) || !body.contains("Request too large") {
        return None;
    }
    let number =
        |label: &str| body.split_once(label)?.1.split(|c: char| !c.is_ascii_digit()).next()?.parse::<u64>().ok();
    let (excess, wanted) = (number("Requested ")?.checked_sub(number("Limit ")?)?, u64::from(wanted));
    let (_, limit) =
        options.iter_mut().find(|(name, _)| matches!(name.as_str(), "max_tokens" | "max_completion_tokens"))?;
    let room = limit.as_u64()?.checked_sub(excess).filter(|room| *room >= wanted / 2)?;
    *limit = json!(room.min(wanted));
    Some(options)
}

fn options(host: &str, is_self_hosted: bool, model: &str, max_tokens: u32) -> Map<String, Value> {
    let (usage, with_thinking) = (json!({ "include_usage": true }), max_tokens.saturating_add(THINKING_TOKENS));
    let options = match host {
        // its thinking can be shortened, but not turned off
        _ if is_self_hosted && model.to_lowercase().contains("gpt-oss") => json!({
            "max_tokens": with_thinking,
            "stream_options": usage,
            "reasoning_effort": "low",
            "chat_template_kwargs": { "reasoning_effort": "low" },
        }),
        _ if is_self_hosted => json!({
            "max_tokens": max_tokens,
            "temperature": 0.4,
            "stream_options": usage,
            // no thinking: Ollama's switch and llama-server's
            "reasoning_effort": "none",
            "chat_template_kwargs": { "enable_thinking": false },
        }),
        "api.openai.com" => json!({ "max_completion_tokens": with_thinking, "stream_options": usage }),
        // refuses fields that it doesn't know
        "api.mistral.ai" => json!({ "max_tokens": with_thinking }),
        _ => json!({ "max_tokens": with_thinking, "stream_options": usage }),
    };
    options.as_object().cloned().unwrap_or_default()
}

/// For a server that doesn't report its usage.
pub fn estimate_tokens(text: &str) -> u64 {
    text.len().div_ceil(4) as u64
}

#[cfg(test)]
mod tests {
    use std::net::{IpAddr, Ipv4Addr};
    use std::pin::Pin;
    use std::sync::Arc;

    use egress::{Egress, Exception, Policy, Resolver};
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;

    use super::*;
    use crate::Connections;

    /// Gives a listener of the test the name of another computer.
    #[derive(Debug)]
    struct ToLoopback;

    impl Resolver for ToLoopback {
        fn lookup<'a: 'c, 'b: 'c, 'c>(
            &'a self,
            _: &'b str,
        ) -> Pin<Box<dyn Future<Output = std::io::Result<Vec<IpAddr>>> + Send + 'c>> {
            Box::pin(async { Ok(vec![Ipv4Addr::LOCALHOST.into()]) })
        }
    }

    /// Lists one model of this owner, and answers a chat with the request's own body.
    async fn echo(listener: TcpListener, owner: &str) {
        while let Ok((mut stream, _)) = listener.accept().await {
            let mut request = String::new();
            let body = loop {
                request.push(stream.read_u8().await.unwrap().into());
                match request.split_once("\r\n\r\n") {
                    Some(_) if request.starts_with("GET") => {
                        break json!({ "data": [{ "id": "m", "owned_by": owner }] });
                    }
                    Some((_, sent)) if serde_json::from_str::<Value>(sent).is_ok() => {
                        break json!({ "choices": [{ "message": { "content": sent } }] });
                    }
                    _ => {}
                }
            };
            stream.write_all(format!("HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{body}").as_bytes()).await.unwrap();
        }
    }

    #[tokio::test]
    async fn thinking_is_turned_off_on_the_users_other_computer_but_not_at_a_provider() {
        let off = json!(["none", 100]);
        for (owner, expected) in [("library", &off), ("llamacpp", &off), ("a-provider", &json!([null, 4_100]))] {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
            let (address, connections) = (listener.local_addr().unwrap(), Connections::default());
            tokio::spawn(echo(listener, owner));
            let mut endpoint = connections.endpoint(&format!("http://{address}"), &[]).unwrap();
            let policy = Policy::new(vec![Exception::host(address.ip(), address.port()).unwrap()]);
            endpoint.egress = Egress::with_resolver(policy, Arc::new(ToLoopback)).unwrap();
            endpoint.base.set_host(Some("studio.test")).unwrap();
            let endpoint = connections.identify(endpoint).await;
            let answer = endpoint.chat("m", &[], 100, Duration::from_secs(30), |_| ()).await.unwrap();
            let sent: Value = serde_json::from_str(&answer.text).unwrap();
            assert_eq!(&json!([sent["reasoning_effort"], sent["max_tokens"]]), expected, "{owner}");
            assert!(!endpoint.is_local("m").await.unwrap());
        }
    }
}
