//! AI models for tests: the real `llama-server` with a tiny model, and a scripted server for faults and exact answers.
//!
//! The same scripts play a ChatGPT plan ([`chatgpt`]) and OpenRouter ([`open_router`]).

pub mod chatgpt;
pub mod open_router;

use std::collections::VecDeque;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::sync::{Arc, Condvar, Mutex};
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
    /// The first words, then silence until the gate opens, and then the rest of the stream.
    Held(String, Gate, Box<Self>),
    /// The first words, then this error object in the stream.
    Fails(String, Value),
    /// Chunks of a chat completion, and then the end.
    Chunks(Vec<Value>),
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
        let chunks = deltas.into_iter().map(|delta| json!({ "choices": [{ "delta": delta }] }));
        Self::Chunks(chunks.chain([last_chunk(finish_reason)]).collect())
    }

    /// Streams `first`, and goes on with `rest` once the gate is opened. `rest` is a stream too, and may be held again.
    pub fn held(first: &str, rest: Self) -> (Self, Gate) {
        let gate = Gate::default();
        (Self::Held(first.to_owned(), gate.clone(), Box::new(rest)), gate)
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
        Self::json(status, &json!({ "error": { "message": message } }))
    }

    pub fn json(status: u16, body: &Value) -> Self {
        Self::Plain(status, "application/json", body.to_string())
    }
}

fn last_chunk(finish_reason: &str) -> Value {
    json!({ "choices": [{ "delta": {}, "finish_reason": finish_reason }], "usage": { "total_tokens": TOKENS } })
}

/// Holds a stream until the test opens it.
#[derive(Debug, Clone, Default)]
pub struct Gate(Arc<(Mutex<bool>, Condvar)>);

impl Gate {
    pub fn open(&self) {
        let (is_open, changed) = &*self.0;
        *is_open.lock().unwrap() = true;
        changed.notify_all();
    }

    fn wait(&self) {
        let (is_open, changed) = &*self.0;
        drop(changed.wait_while(is_open.lock().unwrap(), |is_open| !*is_open));
    }
}

/// What a kind of server does by itself, before and beside the script.
trait Service: Send + Sync + 'static {
    /// A list or a refusal. `None` for a request that gets the next queued reply.
    fn answer(&self, request: &Request, state: &Mutex<State>) -> Option<Reply>;

    fn format(&self, _request: &Request) -> Box<dyn Format> {
        Box::new(Completions)
    }
}

/// Turns chunks of a chat completion into the text of a stream.
trait Format {
    /// What follows the status line, up to the first chunk.
    fn start(&mut self) -> String;
    fn chunk(&mut self, chunk: &Value) -> String;
    fn end(&mut self) -> String;
}

struct Completions;

impl Format for Completions {
    fn start(&mut self) -> String {
        "content-type: text/event-stream\r\n\r\n".to_owned()
    }

    fn chunk(&mut self, chunk: &Value) -> String {
        format!("data: {chunk}\n\n")
    }

    fn end(&mut self) -> String {
        "data: [DONE]\n\n".to_owned()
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
    /// The path of its API.
    base: &'static str,
    state: Arc<Mutex<State>>,
}

impl ScriptedModel {
    /// Serves until the test program ends.
    ///
    /// # Panics
    /// There is no free port.
    pub fn start() -> Self {
        Self::serving("/v1", Ollama)
    }

    /// As [`Self::start`], but `writer` makes each reply from the last message's text.
    pub fn answering(writer: impl Fn(&str) -> Reply + Send + Sync + 'static) -> Self {
        Self::serving("/v1", Answering(writer))
    }

    fn serving(base: &'static str, service: impl Service) -> Self {
        let state = Arc::<Mutex<State>>::default();
        let shared = Arc::clone(&state);
        Self { port: listen(move |request, stream| exchange(&service, &request, stream, &shared)), base, state }
    }

    pub fn origin(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    pub fn url(&self) -> String {
        format!("{}{}", self.origin(), self.base)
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

struct Ollama;

impl Service for Ollama {
    fn answer(&self, request: &Request, state: &Mutex<State>) -> Option<Reply> {
        let body = match request.path() {
            "/v1/models" => json!({ "data": [{ "id": "relayed" }, { "id": "tiny" }] }),
            "/api/tags" => {
                json!({ "models": [{ "name": "relayed", "remote_host": "https://cloud.example" }, { "name": "tiny" }] })
            }
            "/api/ps" => json!({ "models": [{ "name": "tiny" }] }),
            "/api/show" if request.text().contains("relayed") => json!({ "remote_host": "https://cloud.example" }),
            "/api/generate" => json!({ "done": true }),
            "/api/show" => {
                let context = state.lock().unwrap().context;
                json!({ "parameters": context.map(|tokens| format!("num_ctx {tokens}")) })
            }
            _ => return None,
        };
        Some(Reply::json(200, &body))
    }
}

struct Answering<W>(W);

impl<W: Fn(&str) -> Reply + Send + Sync + 'static> Service for Answering<W> {
    fn answer(&self, request: &Request, state: &Mutex<State>) -> Option<Reply> {
        Ollama.answer(request, state).or_else(|| {
            let body: Value = serde_json::from_str(&request.text()).ok()?;
            let content = &body["messages"].as_array()?.last()?["content"];
            let in_parts = || content.as_array()?.iter().find_map(|part| part["text"].as_str());
            content.as_str().or_else(in_parts).map(&self.0)
        })
    }
}

fn bearer(request: &Request) -> &str {
    request.header("authorization").strip_prefix("Bearer ").unwrap_or_default()
}

fn exchange(service: &dyn Service, request: &Request, mut stream: TcpStream, state: &Mutex<State>) -> Option<()> {
    stream.set_nodelay(true).ok()?;
    let reply = service.answer(request, state).unwrap_or_else(|| {
        let mut state = state.lock().unwrap();
        state.requests.push(request.clone());
        state.replies.pop_front().unwrap_or_else(|| Reply::error(500, "no reply is scripted"))
    });
    let head = |status: u16| format!("HTTP/1.1 {status} x\r\nconnection: close\r\n");
    match reply {
        Reply::Plain(status, kind, body) => {
            stream.write_all(format!("{}content-type: {kind}\r\n\r\n{body}", head(status)).as_bytes()).ok()
        }
        Reply::File(bytes, most) => {
            let from: usize =
                request.header("range").trim_start_matches("bytes=").trim_end_matches('-').parse().ok()?;
            let (rest, all) = (&bytes[from..], bytes.len());
            let headers = format!("content-length: {}\r\ncontent-range: bytes {from}-{}/{all}", rest.len(), all - 1);
            let head = format!("{}{headers}\r\n\r\n", head(206));
            stream.write_all(&[head.as_bytes(), &rest[..rest.len().min(most)]].concat()).ok()
        }
        streamed => {
            let mut format = service.format(request);
            stream.write_all((head(200) + &format.start()).as_bytes()).ok()?;
            Streaming { stream, format, state, has_begun: false }.play(streamed)
        }
    }
}

struct Streaming<'a> {
    stream: TcpStream,
    format: Box<dyn Format>,
    state: &'a Mutex<State>,
    has_begun: bool,
}

impl Streaming<'_> {
    fn play(mut self, reply: Reply) -> Option<()> {
        match reply {
            Reply::Words(text, pause) => {
                self.words(&text, pause)?;
                self.play(Reply::deltas([], "stop"))
            }
            Reply::Chunks(chunks) => {
                chunks.iter().try_for_each(|chunk| self.send(chunk))?;
                self.stream.write_all(self.format.end().as_bytes()).ok()
            }
            Reply::Dropped(text) => self.words(&text, Duration::ZERO),
            Reply::Stalls(text) => {
                self.words(&text, Duration::ZERO)?;
                self.stream.set_read_timeout(None).ok()?;
                let _ = self.stream.read(&mut [0]);
                self.state.lock().unwrap().hang_ups += 1;
                Some(())
            }
            Reply::Held(text, gate, rest) => {
                self.words(&text, Duration::ZERO)?;
                gate.wait();
                self.play(*rest)
            }
            Reply::Fails(text, error) => {
                self.words(&text, Duration::ZERO)?;
                self.send(&json!({ "error": error }))
            }
            Reply::Plain(..) | Reply::File(..) => panic!("only a stream can follow a gate"),
        }
    }

    fn words(&mut self, text: &str, pause: Duration) -> Option<()> {
        for word in text.split_inclusive(' ') {
            std::thread::sleep(pause);
            if !std::mem::replace(&mut self.has_begun, true) {
                self.state.lock().unwrap().first_word_at = Some(now());
            }
            self.send(&json!({ "choices": [{ "delta": { "content": word } }] }))?;
        }
        Some(())
    }

    fn send(&mut self, chunk: &Value) -> Option<()> {
        self.stream.write_all(self.format.chunk(chunk).as_bytes()).ok()
    }
}
