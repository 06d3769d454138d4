//! Made-up business websites on loopback. Their files are in `sites/`.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use jiff::SignedDuration;

use crate::scripted;

/// The day of the newest article in the files. It is served as yesterday, so that it is always new.
const NEWEST_ARTICLE: &str = "2026-12-29T";

#[derive(Debug, Clone)]
struct Answer {
    status: u16,
    /// A redirect's `Location` is its body.
    body: Vec<u8>,
}

#[derive(Debug, Default)]
struct State {
    replaced: BTreeMap<String, Answer>,
    requests: Vec<String>,
}

/// It is served until the test program ends.
#[derive(Debug)]
pub struct Site {
    port: u16,
    state: Arc<Mutex<State>>,
}

impl Site {
    /// Harbour Bakery, in English.
    pub fn bakery() -> Self {
        Self::serve("bakery")
    }

    /// Physiotherapie am Lindenplatz, in German.
    pub fn physio() -> Self {
        Self::serve("physio")
    }

    /// Switchback Cycles, in English, with a blog and a feed.
    pub fn bikes() -> Self {
        Self::serve("bikes")
    }

    /// Has only what [`Site::put`] adds.
    pub fn empty() -> Self {
        Self::serve("empty")
    }

    fn serve(name: &str) -> Self {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("sites").join(name);
        let state = Arc::<Mutex<State>>::default();
        let shared = Arc::clone(&state);
        let port = scripted::listen(move |request, mut stream| {
            let path = request.path();
            let replaced = {
                let mut state = shared.lock().unwrap();
                state.requests.push(path.to_owned());
                state.replaced.get(path).cloned()
            };
            let file = file_of(&folder, path);
            let Answer { status, body } = replaced.unwrap_or_else(|| read(&file));
            let header = match status {
                300..400 => format!("location: {}", String::from_utf8_lossy(&body)),
                _ => format!("content-type: {}", content_type(&file)),
            };
            let length = body.len();
            let head =
                format!("HTTP/1.1 {status} x\r\n{header}\r\nconnection: close\r\ncontent-length: {length}\r\n\r\n");
            stream.write_all(&[head.into_bytes(), body].concat()).ok()
        });
        Self { port, state }
    }

    /// The home page, with a slash at the end.
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}/", self.port)
    }

    /// The entry for the setting `private_servers`.
    pub fn exception(&self) -> String {
        format!("127.0.0.1/32:{}", self.port)
    }

    /// Adds or replaces what is at a path, such as `/robots.txt`. The body of a redirect is where it leads.
    ///
    /// # Panics
    /// The server has panicked.
    pub fn put(&self, path: &str, status: u16, body: impl Into<Vec<u8>>) {
        self.state.lock().unwrap().replaced.insert(path.to_owned(), Answer { status, body: body.into() });
    }

    /// The paths that were asked for, oldest first.
    ///
    /// # Panics
    /// The server has panicked.
    pub fn requests(&self) -> Vec<String> {
        self.state.lock().unwrap().requests.clone()
    }
}

fn file_of(folder: &Path, path: &str) -> PathBuf {
    let file = folder.join(path.split('/').filter(|part| !["", ".."].contains(part)).collect::<PathBuf>());
    if file.extension().is_some() { file } else { file.join("index.html") }
}

fn read(file: &Path) -> Answer {
    let Ok(mut body) = std::fs::read(file) else { return Answer { status: 404, body: b"Not found".to_vec() } };
    if file.extension().is_some_and(|extension| extension == "atom") {
        let yesterday = (scripted::now() - SignedDuration::from_hours(24)).strftime("%Y-%m-%dT").to_string();
        body = String::from_utf8_lossy(&body).replace(NEWEST_ARTICLE, &yesterday).into_bytes();
    }
    Answer { status: 200, body }
}

fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()).unwrap_or_default() {
        "html" => "text/html",
        "css" => "text/css",
        "txt" => "text/plain",
        "jpg" => "image/jpeg",
        "png" => "image/png",
        "svg" => "image/svg+xml",
        "pdf" => "application/pdf",
        "atom" => "application/atom+xml",
        _ => "application/octet-stream",
    }
}
