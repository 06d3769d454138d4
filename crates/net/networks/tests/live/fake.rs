//! A server that answers exactly what a test says, and remembers what it was asked.

use std::sync::{Arc, Mutex};

use fakes::proxy::{deliver, reset};
pub use fakes::scripted::Request as Asked;
use serde_json::Value;

#[derive(Debug, Clone)]
pub enum Answer {
    Whole {
        status: u16,
        headers: Vec<(&'static str, String)>,
        body: String,
    },
    /// Announces more bytes than it sends.
    CutShort {
        status: u16,
        body: String,
    },
    /// Closes the connection with a reset after the request was read.
    Reset,
}

impl Answer {
    pub fn json(status: u16, body: &Value) -> Self {
        Self::text(status, "application/json", &body.to_string())
    }

    pub fn text(status: u16, kind: &str, body: &str) -> Self {
        Self::Whole { status, headers: vec![("content-type", kind.to_owned())], body: body.to_owned() }
    }

    pub fn with(mut self, name: &'static str, value: impl Into<String>) -> Self {
        if let Self::Whole { headers, .. } = &mut self {
            headers.push((name, value.into()));
        }
        self
    }
}

pub struct Fake {
    pub url: String,
    asked: Arc<Mutex<Vec<Asked>>>,
}

impl Fake {
    pub fn start(answer: impl Fn(&Asked) -> Answer + Send + Sync + 'static) -> Self {
        let asked: Arc<Mutex<Vec<Asked>>> = Arc::default();
        let log = Arc::clone(&asked);
        let port = fakes::scripted::listen(move |request, mut stream| {
            log.lock().unwrap().push(request.clone());
            let (status, headers, length, body) = match answer(&request) {
                Answer::Whole { status, headers, body } => (status, headers, body.len(), body),
                Answer::CutShort { status, body } => (status, Vec::new(), body.len() + 100, body),
                Answer::Reset => return reset(&stream).ok(),
            };
            let mut head = format!("HTTP/1.1 {status} x\r\ncontent-length: {length}\r\nconnection: close\r\n");
            head.extend(headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")));
            deliver(&mut stream, format!("{head}\r\n{body}").as_bytes()).ok()
        });
        Self { url: format!("http://127.0.0.1:{port}"), asked }
    }

    /// The same answer to everything.
    pub fn always(answer: Answer) -> Self {
        Self::start(move |_| answer.clone())
    }

    pub fn asked(&self) -> Vec<Asked> {
        self.asked.lock().unwrap().clone()
    }

    /// An address where nobody listens.
    pub fn nobody() -> String {
        format!("http://127.0.0.1:{}", fakes::free_port())
    }
}
