//! Lets ffmpeg read an encrypted video without a plain copy. It has to seek, so a pipe won't do: the video is served over HTTP
//! on the loopback interface for as long as ffmpeg runs. Pictures of subtitles go the same way.
//!
//! Other users can see a command line but not an environment, so ffmpeg gets the password as that of its `http_proxy`.

use std::io::{self, BufRead, BufReader, Read, Seek, SeekFrom, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use encryption::{Files, Key};
use sha2::{Digest, Sha256};

const REQUEST_MAX: u64 = 8 * 1024;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
const CONNECTIONS_MAX: usize = 32;
const STREAM: &str = "/stream";

/// Bytes that are made while ffmpeg reads them. No piece is empty.
type Stream = Box<dyn Iterator<Item = Vec<u8>> + Send>;

struct Video {
    file: Option<(Files, PathBuf)>,
    login: String,
    stream: Mutex<Option<Stream>>,
    closed: AtomicBool,
}

/// Serves one file until it is dropped.
pub(super) struct Server {
    video: Arc<Video>,
    address: SocketAddr,
}

impl Server {
    pub fn start(files: Files, path: PathBuf) -> io::Result<Self> {
        Self::listen(Some((files, path)))
    }

    pub fn without_video() -> io::Result<Self> {
        Self::listen(None)
    }

    fn listen(file: Option<(Files, PathBuf)>) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let login = format!("ffmpeg:{}", URL_SAFE_NO_PAD.encode(Key::generate()?.as_bytes()));
        let video = Arc::new(Video { file, login, stream: Mutex::default(), closed: AtomicBool::new(false) });
        let server = Self { video: Arc::clone(&video), address: listener.local_addr()? };
        std::thread::Builder::new().spawn(move || {
            for connection in listener.incoming().take_while(|_| !video.closed.load(Ordering::SeqCst)).flatten() {
                // ffmpeg seeks by opening a second connection before it closes the first.
                if Arc::strong_count(&video) < CONNECTIONS_MAX {
                    let video = Arc::clone(&video);
                    let _ = std::thread::Builder::new().spawn(move || video.answer(connection));
                }
            }
        })?;
        Ok(server)
    }

    /// Makes the video ffmpeg's input.
    pub fn feed(&self, command: &mut Command) {
        self.add_input(command, "/video");
    }

    /// Makes the stream ffmpeg's next input. It can be read once.
    pub fn feed_stream(&self, command: &mut Command, stream: Stream) {
        if let Ok(mut offered) = self.video.stream.lock() {
            *offered = Some(stream);
        }
        // without it, ffmpeg 9 reports the end of the chunks as a read error
        command.args(["-multiple_requests", "1"]);
        self.add_input(command, STREAM);
    }

    fn add_input(&self, command: &mut Command, path: &str) {
        command.env("http_proxy", format!("http://{}@{}", self.video.login, self.address)).env_remove("no_proxy");
        command.args(["-protocol_whitelist", "http,tcp", "-i", &format!("http://{}{path}", self.address)]);
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.video.closed.store(true, Ordering::SeqCst);
        // Wakes the listener.
        let _ = TcpStream::connect(self.address);
    }
}

impl Video {
    fn answer(&self, mut connection: TcpStream) -> io::Result<()> {
        connection.set_read_timeout(Some(REQUEST_TIMEOUT))?;
        let lines = BufReader::new((&connection).take(REQUEST_MAX)).lines();
        let lines: Vec<String> = lines.map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
        let header = |prefix: &str| lines.iter().find_map(|line| line.strip_prefix(prefix));
        let mut respond = |status: &str, header: &str, length: u64| {
            let head =
                format!("HTTP/1.1 {status}\r\n{header}\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n");
            connection.write_all(head.as_bytes())
        };
        // Comparing hashes keeps the timing from revealing the password.
        let expected = Sha256::digest(STANDARD.encode(&self.login));
        if header("Proxy-Authorization: Basic ").map(Sha256::digest) != Some(expected) {
            return respond("407 Proxy Authentication Required", "Proxy-Authenticate: Basic realm=\"video\"", 0);
        }
        if header("GET ").is_some_and(|url| url.contains(STREAM)) {
            let stream = self.stream.lock().ok().and_then(|mut stream| stream.take());
            return send_chunks(connection, stream.ok_or(io::ErrorKind::NotFound)?);
        }
        let (files, path) = self.file.as_ref().ok_or(io::ErrorKind::NotFound)?;
        let mut file = files.open(path)?;
        let size = file.size()?;
        let (first, last) = header("Range: bytes=").and_then(|range| range.split_once('-')).unwrap_or_default();
        let start: u64 = first.parse().unwrap_or(0);
        let end = last.parse().map_or(size, |last: u64| last.saturating_add(1).min(size));
        if start >= end {
            return respond("416 Range Not Satisfiable", &format!("Content-Range: bytes */{size}"), 0);
        }
        file.seek(SeekFrom::Start(start))?;
        respond("206 Partial Content", &format!("Content-Range: bytes {start}-{}/{size}", end - 1), end - start)?;
        io::copy(&mut file.take(end - start), &mut connection).map(drop)
    }
}

/// Waits while ffmpeg doesn't read, and fails when it has ended.
fn send_chunks(mut connection: TcpStream, stream: Stream) -> io::Result<()> {
    connection.set_nodelay(true)?;
    connection.write_all(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n")?;
    for piece in stream.chain([Vec::new()]) {
        connection.write_all(format!("{:x}\r\n", piece.len()).as_bytes())?;
        connection.write_all(&piece)?;
        connection.write_all(b"\r\n")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use encryption::Mode;

    use super::*;

    #[test]
    fn only_a_request_with_the_password_gets_its_range() {
        let folder = tempfile::tempdir().unwrap();
        let (files, path) = (Files::new(Mode::Encrypted(Key::generate().unwrap())), folder.path().join("video"));
        files.write(&path, &b"0123456789"[..]).unwrap();
        let server = Server::start(files, path).unwrap();
        let get = |login: &str, range: &str| {
            let (mut connection, login) = (TcpStream::connect(server.address).unwrap(), STANDARD.encode(login));
            let request =
                format!("GET / HTTP/1.1\r\nProxy-Authorization: Basic {login}\r\nRange: bytes={range}\r\n\r\n");
            connection.write_all(request.as_bytes()).unwrap();
            let response = io::read_to_string(connection).unwrap();
            format!("{} {}", response.split(' ').nth(1).unwrap(), response.split_once("\r\n\r\n").unwrap().1)
        };
        assert_eq!(get("ffmpeg:guess", "0-"), "407 ");
        for (range, expected) in
            [("7-", "206 789"), ("2-3", "206 23"), ("8-99", "206 89"), ("10-", "416 "), ("5-2", "416 ")]
        {
            assert_eq!(get(&server.video.login, range), expected);
        }
    }
}
