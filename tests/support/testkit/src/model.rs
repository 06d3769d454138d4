//! AI models for tests: the real `llama-server` with a tiny model, and a scripted server for faults and exact answers.

use std::collections::VecDeque;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};

use crate::scripted::{Request, listen, now};

/// What each scripted answer reports as its usage.
pub const TOKENS: u64 = 100;

/// The paths of `llama-server` and of SmolLM2. `None` if they aren't installed, which is said.
///
/// # Panics
/// They are missing in continuous integration.
pub fn real() -> Option<(PathBuf, PathBuf)> {
    let root = crate::servers::counterparts()?;
    let (program, model) = (root.join("llama/bin/llama-server"), root.join("llama-model/SmolLM2-135M-Instruct.gguf"));
    if program.exists() && model.exists() {
        return Some((program, model));
    }
    suite::missing("llama-server isn't installed. `cargo xtask prepare` installs it if micromamba is on the path");
    None
}

#[derive(Debug, Clone)]
pub enum Reply {
    /// Streamed word by word, with this pause before each.
    Words(String, Duration),
    /// The first words, then the connection closes.
    Dropped(String),
    /// The first words, then silence until the client hangs up.
    Stalls(String),
    /// A status and a body, with its content type.
    Plain(u16, &'static str, String),
    /// A file that honours `Range`. The connection closes after so many bytes of the body.
    File(Arc<Vec<u8>>, usize),
}

impl Reply {
    pub fn text(text: &str) -> Self {
        Self::Words(text.to_owned(), Duration::ZERO)
    }

    /// One event for each delta, and then the end.
    pub fn deltas(deltas: impl IntoIterator<Item = Value>, finish_reason: &str) -> Self {
        let last = json!({ "choices": [{ "delta": {}, "finish_reason": finish_reason }], "usage": { "total_tokens": TOKENS } });
        let chunks = deltas.into_iter().map(|delta| json!({ "choices": [{ "delta": delta }] })).chain([last]);
        let events: Vec<String> = chunks.map(|chunk| format!("data: {chunk}\n\n")).collect();
        Self::Plain(200, "text/event-stream", events.concat() + "data: [DONE]\n\n")
    }

    /// Tool calls as OpenAI streams them: the id and the name first, then the arguments in pieces.
    pub fn calls(calls: &[(&str, Value)]) -> Self {
        let mut pieces = Vec::new();
        for (index, (name, arguments)) in calls.iter().enumerate() {
            let function = json!({ "name": name, "arguments": "" });
            pieces.push(
                json!({ "index": index, "id": format!("call_{index}"), "type": "function", "function": function }),
            );
            let piece = |text: &str| json!({ "index": index, "function": { "arguments": text } });
            pieces.extend(arguments.to_string().split_inclusive([' ', ':']).map(piece));
        }
        Self::deltas(pieces.into_iter().map(|piece| json!({ "content": null, "tool_calls": [piece] })), "tool_calls")
    }

    pub fn error(status: u16, message: &str) -> Self {
        Self::Plain(status, "application/json", json!({ "error": { "message": message } }).to_string())
    }
}

#[derive(Debug, Default)]
struct State {
    context: Option<u32>,
    replies: VecDeque<Reply>,
    requests: Vec<Request>,
    hang_ups: usize,
    first_word_at: Option<Timestamp>,
}

/// Lists its models like Ollama, where `relayed` runs in the cloud and `tiny` doesn't. Other requests get the queued replies in order.
#[derive(Debug)]
pub struct ScriptedModel {
    pub port: u16,
    state: Arc<Mutex<State>>,
}

impl ScriptedModel {
    /// Serves until the test program ends.
    ///
    /// # Panics
    /// There is no free port.
    pub fn start() -> Self {
        let state = Arc::<Mutex<State>>::default();
        let shared = Arc::clone(&state);
        Self { port: listen(move |request, stream| exchange(&request, stream, &shared)), state }
    }

    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}/v1", self.port)
    }

    pub fn will(&self, replies: impl IntoIterator<Item = Reply>) {
        self.state.lock().unwrap().replies.extend(replies);
    }

    /// By default its models have Ollama's 4,096 tokens, which is too few for a week's brief.
    pub fn set_context(&self, tokens: u32) {
        self.state.lock().unwrap().context = Some(tokens);
    }

    pub fn will_say(&self, texts: &[&str]) {
        self.will(texts.iter().map(|text| Reply::text(text)));
    }

    /// Those that got a queued reply since the last call.
    pub fn take_requests(&self) -> Vec<Request> {
        std::mem::take(&mut self.state.lock().unwrap().requests)
    }

    /// How many clients closed a stalled answer.
    pub fn hang_ups(&self) -> usize {
        self.state.lock().unwrap().hang_ups
    }

    /// When the latest answer began.
    pub fn first_word_at(&self) -> Option<Timestamp> {
        self.state.lock().unwrap().first_word_at
    }
}

fn exchange(request: &Request, mut stream: TcpStream, state: &Mutex<State>) -> Option<()> {
    stream.set_nodelay(true).ok()?;
    let listing = |body: Value| Reply::Plain(200, "application/json", body.to_string());
    let reply = match request.path() {
        "/v1/models" => listing(json!({ "data": [{ "id": "relayed" }, { "id": "tiny" }] })),
        "/api/tags" => listing(
            json!({ "models": [{ "name": "relayed", "remote_host": "https://cloud.example" }, { "name": "tiny" }] }),
        ),
        "/api/ps" => listing(json!({ "models": [{ "name": "tiny" }] })),
        "/api/show" if String::from_utf8_lossy(&request.body).contains("relayed") => {
            listing(json!({ "remote_host": "https://cloud.example" }))
        }
        "/api/generate" => listing(json!({ "done": true })),
        "/api/show" => {
            let context = state.lock().unwrap().context;
            listing(json!({ "parameters": context.map(|tokens| format!("num_ctx {tokens}")) }))
        }
        _ => {
            let mut state = state.lock().unwrap();
            state.requests.push(request.clone());
            state.replies.pop_front().unwrap_or_else(|| Reply::error(500, "no reply is scripted"))
        }
    };
    let head = |status: u16, headers: String| format!("HTTP/1.1 {status} x\r\nconnection: close\r\n{headers}\r\n\r\n");
    let (text, pause) = match &reply {
        Reply::Words(text, pause) => (text, *pause),
        Reply::Dropped(text) | Reply::Stalls(text) => (text, Duration::ZERO),
        Reply::Plain(status, kind, body) => {
            return stream.write_all((head(*status, format!("content-type: {kind}")) + body).as_bytes()).ok();
        }
        Reply::File(bytes, most) => {
            let from: usize =
                request.header("range").trim_start_matches("bytes=").trim_end_matches('-').parse().ok()?;
            let (rest, all) = (&bytes[from..], bytes.len());
            let headers = format!("content-length: {}\r\ncontent-range: bytes {from}-{}/{all}", rest.len(), all - 1);
            return stream.write_all(&[head(206, headers).as_bytes(), &rest[..rest.len().min(*most)]].concat()).ok();
        }
    };
    stream.write_all(head(200, "content-type: text/event-stream".to_owned()).as_bytes()).ok()?;
    for (place, word) in text.split_inclusive(' ').enumerate() {
        std::thread::sleep(pause);
        if place == 0 {
            state.lock().unwrap().first_word_at = Some(now());
        }
        stream
            .write_all(format!("data: {}\n\n", json!({ "choices": [{ "delta": { "content": word } }] })).as_bytes())
            .ok()?;
    }
    match reply {
        Reply::Stalls(_) => {
            stream.set_read_timeout(None).ok()?;
            let _ = stream.read(&mut [0]);
            state.lock().unwrap().hang_ups += 1;
            Some(())
        }
        Reply::Words(..) => {
            let last =
                json!({ "choices": [{ "delta": {}, "finish_reason": "stop" }], "usage": { "total_tokens": TOKENS } });
            stream.write_all(format!("data: {last}\n\ndata: [DONE]\n\n").as_bytes()).ok()
        }
        _ => Some(()),
    }
}
