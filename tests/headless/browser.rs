//! `sendoff serve --browser` over HTTP, with a small folder in place of the interface.

use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::{Device, Failure, TeamServer, picture, until};
use url::Url;

use crate::ada::{self, PASSPHRASE, Program, ask};

const PATIENCE: Duration = Duration::from_secs(60);

pub fn laptop() -> Device {
    let mut device = Device::new();
    let interface = device.folder().join("interface");
    fs::create_dir_all(interface.join("styles")).unwrap();
    fs::write(interface.join("index.html"), "<head></head><body>Sendoff</body>").unwrap();
    fs::write(interface.join("styles/all.css"), "p {}").unwrap();
    device.set("SENDOFF_INTERFACE", interface.to_str().unwrap());
    device.set("SENDOFF_BROWSER", "");
    device
}

pub struct Served {
    pub process: Process,
    port: u16,
    secret: String,
}

struct Reply {
    status: u16,
    head: String,
    body: Vec<u8>,
}

impl Reply {
    fn header(&self, name: &str) -> Option<&str> {
        self.head.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap()
    }

    /// The command's reply, and the file that follows it.
    fn download(&self) -> (Value, &[u8]) {
        let (reply, file) = self.body.split_at(self.header("sendoff-reply-length").unwrap().parse().unwrap());
        (serde_json::from_slice(reply).unwrap(), file)
    }
}

impl Served {
    pub fn start(device: &Device) -> Self {
        let process = Process::start(device.command(&["serve", "--browser", "--port", "0"]));
        let url: Url = until("the link is printed", PATIENCE, || {
            let said = process.said();
            said.lines().find_map(|line| serde_json::from_str::<Value>(line).ok()?["url"].as_str()?.parse().ok())
        });
        assert_eq!(url.host_str(), Some("127.0.0.1"));
        let secret = url.fragment().unwrap().strip_prefix("secret=").unwrap().to_owned();
        Self { process, port: url.port().unwrap(), secret }
    }

    /// Written out, because an HTTP client would correct the path and the host.
    fn send(&self, line: &str, headers: &str, body: &str) -> Reply {
        let mut stream = TcpStream::connect(("127.0.0.1", self.port)).unwrap();
        stream.set_read_timeout(Some(PATIENCE)).unwrap();
        let size = body.len();
        let request =
            format!("{line} HTTP/1.1\r\n{headers}\r\nContent-Length: {size}\r\nConnection: close\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).unwrap();
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes).unwrap();
        let end = bytes.windows(4).position(|four| four == b"\r\n\r\n").unwrap();
        let head = String::from_utf8(bytes[..end].to_vec()).unwrap();
        Reply { status: head.split(' ').nth(1).unwrap().parse().unwrap(), head, body: bytes[end + 4..].to_vec() }
    }

    /// The headers of a page at `host`.
    fn page_at(&self, host: &str) -> String {
        format!("Host: {host}\r\nOrigin: http://{host}\r\nAuthorization: Bearer {}", self.secret)
    }

    fn post(&self, command: &str, body: Value) -> Reply {
        let headers = self.page_at(&format!("127.0.0.1:{}", self.port));
        self.send(&format!("POST /call/{command}"), &headers, &json!({ "body": body, "caller": 7 }).to_string())
    }

    fn get(&self, path: &str) -> Reply {
        self.send(&format!("GET {path}"), "Host: localhost", "")
    }
}

impl Program for Served {
    fn call(&self, command: &str, body: Value) -> Result<Value, Failure> {
        let reply = self.post(command, body);
        if reply.status == 200 {
            Ok(reply.json())
        } else {
            Err(Failure::of(&serde_json::from_value(reply.json()).unwrap()))
        }
    }
}

#[test]
fn only_sendoffs_own_page_with_this_starts_secret_may_call() {
    let laptop = laptop();
    let earlier = Served::start(&laptop).secret;
    let served = Served::start(&laptop);
    let (own, secret) = (format!("127.0.0.1:{}", served.port), &served.secret);
    let from = |origin: &str| format!("Host: {own}\r\nOrigin: {origin}\r\nAuthorization: Bearer {secret}");
    let rename = json!({ "body": { "name": "Eve" }, "caller": 1 }).to_string();
    for (headers, status) in [
        (format!("Host: {own}"), 401),
        (format!("Host: {own}\r\nAuthorization: Bearer {earlier}"), 401),
        (format!("Host: {own}\r\nAuthorization: Bearer {}", secret.get(..63).unwrap()), 401),
        (format!("Host: {own}\r\nCookie: secret={secret}"), 401),
        (served.page_at(&format!("rebound.example:{}", served.port)), 403),
        (from(&format!("http://127.0.0.1:{}", served.port ^ 1)), 403),
        (from("https://site.example"), 403),
        (from("null"), 403),
    ] {
        for line in ["POST /call/name_person", "OPTIONS /call/name_person", "POST /call/export_all"] {
            let refused = served.send(line, &headers, &rename);
            assert_eq!(refused.status, status, "{line} with {headers}");
            assert!(!refused.head.contains("access-control") && !refused.head.contains("sendoff-download"));
        }
    }
    assert_eq!(served.send("GET /", "Host: rebound.example", "").status, 403);
    assert_ne!(ask(&served, "get_program", json!({}))["person"], "Eve");

    // as through a tunnel with another local port
    assert_eq!(served.send("POST /call/name_person", &served.page_at("localhost:9000"), &rename).status, 200);
    assert_eq!(ask(&served, "get_program", json!({}))["person"], "Eve");

    for size in [1_100_000, 3_000_000] {
        let refused = served.call("name_person", json!({ "name": "a".repeat(size) })).unwrap_err();
        assert_eq!(refused.message, "The request is too large.");
    }
    assert_eq!(served.call("quit", json!({})).unwrap_err().code, "bad_request");
    let logs = fs::read_dir(laptop.profile().join("logs")).unwrap();
    assert!(logs.flatten().all(|log| !fs::read_to_string(log.path()).unwrap().contains(secret.as_str())));
}

#[test]
fn the_interface_is_served_with_the_windows_policy_and_nothing_beside_it() {
    let laptop = laptop();
    let outside = laptop.folder().join("outside.json");
    fs::write(&outside, "private").unwrap();
    let served = Served::start(&laptop);
    let page = served.get("/");
    let html = String::from_utf8_lossy(&page.body);
    assert!(html.contains(r#"<script src="bridge.js"></script></head>"#), "{html}");
    assert!(!html.contains(&served.secret) && served.get("/bridge.js").status == 200);
    let policy: Vec<_> = page.header("content-security-policy").unwrap().split("; ").collect();
    for rule in
        ["default-src 'none'", "script-src 'self' 'wasm-unsafe-eval'", "connect-src 'self'", "frame-ancestors 'none'"]
    {
        assert!(policy.contains(&rule), "{policy:?}");
    }

    let sheet = served.get("/styles/all.css");
    assert_eq!((sheet.header("content-type"), sheet.body.as_slice()), (Some("text/css; charset=utf-8"), &b"p {}"[..]));
    let cached = format!("Host: localhost\r\nIf-None-Match: {}", sheet.header("etag").unwrap());
    assert_eq!(served.send("GET /styles/all.css", &cached, "").status, 304);

    let absolute = format!("/{}", outside.display());
    for path in [
        "/../outside.json",
        "/styles/../../outside.json",
        "/%2e%2e/outside.json",
        "/..%5coutside.json",
        &absolute,
        "/styles",
    ] {
        assert_eq!(served.get(path).status, 404, "{path}");
    }
}

#[test]
fn exports_and_the_recovery_key_are_downloads_that_leave_no_copy() {
    let laptop = laptop();
    let served = Served::start(&laptop);
    ada::write(&served, &ada::content(&["Rye is back"]), &[]);
    let posts = served.post("export_posts", json!({ "filter": {}, "format": "table" }));
    let (reply, file) = posts.download();
    assert_eq!((&reply["path"], posts.header("sendoff-download")), (&json!("posts.csv"), Some("posts%2Ecsv")));
    assert!(String::from_utf8_lossy(file).contains("Rye is back"));

    let image = ada::import(&served, "rye.png", &picture::png(60, 40, 1)).unwrap();
    let all = served.post("export_all", json!({}));
    let (reply, file) = all.download();
    let (archive, unpacked) = (laptop.folder().join(reply["path"].as_str().unwrap()), laptop.folder().join("unpacked"));
    assert_eq!(archive.extension().unwrap(), "zip");
    fs::write(&archive, file).unwrap();
    let python = if cfg!(windows) { "python" } else { "python3" };
    assert!(Command::new(python).args(["-m", "zipfile", "-e"]).args([&archive, &unpacked]).status().unwrap().success());
    assert!(fs::read_to_string(unpacked.join("export.json")).unwrap().contains("Rye is back"));
    assert_eq!(names_in(&unpacked.join("images")).len(), 1, "{image}");
    assert_eq!(names_in(&laptop.profile().join("exports")), [""; 0]);

    let bundle = served.post("save_claude_bundle", json!({}));
    let (reply, file) = bundle.download();
    assert!(reply["path"] == "sendoff.mcpb" && file.starts_with(b"PK"));
    assert_eq!(names_in(&laptop.profile().join("exports")), [""; 0]);

    let protection = json!({ "protection": "passphrase", "passphrase": PASSPHRASE });
    let key = ask(&served, "create_vault", json!({ "protection": protection }))["key"].take();
    let saved = served.post("save_recovery_key", json!({ "key": key }));
    assert_eq!(String::from_utf8_lossy(saved.download().1).lines().next(), key.as_str());
    assert!(!names_in(laptop.folder()).iter().any(|name| name.contains("recovery-key")));
}

fn names_in(folder: &Path) -> Vec<String> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
}

#[test]
fn a_sign_in_opens_in_the_page_and_can_be_finished_behind_a_tunnel() {
    let Some(server) = TeamServer::start() else { return };
    let laptop = laptop();
    let served = Served::start(&laptop);
    server.prepares(&|command, body| Ok(ask(&served, command, body)), "Ada").unwrap();
    let begun = served.post("start_team_sign_in", json!({ "server": server.origin, "come_back": null }));
    let back = server.registers(begun.header("sendoff-open").unwrap(), "Ada", &TeamServer::address("Ada"));
    // a tunnel doesn't forward that port, so the user pastes the URL
    assert!(back.starts_with("http://127.0.0.1:"), "{back}");
    ask(&served, "paste_callback", json!({ "url": back }));
    assert_eq!(ask(&served, "team_sign_in_progress", json!({ "flow": begun.json()["flow"] }))["state"], "done");
}

#[test]
fn a_locked_workspace_is_unlocked_in_the_page_and_then_publishes() {
    let mut laptop = laptop();
    laptop.set("SENDOFF_PASSPHRASE", PASSPHRASE);
    laptop.always_unlock();
    ada::make_vault(&laptop);
    ask(&laptop, "encrypt_workspace", json!({}));
    laptop.unset("SENDOFF_PASSPHRASE");

    let served = Served::start(&laptop);
    assert_eq!(served.call("get_today", json!({})).unwrap_err().answer["locked"], "needs_passphrase");
    let known = ask(&served, "next_events", json!({ "after": null }))["newest"].take();
    let unlock =
        |passphrase| served.call("repair_profile", json!({ "how": { "unlock": { "passphrase": passphrase } } }));
    assert_eq!(unlock("a wrong passphrase").unwrap_err().code, "wrong_key");
    unlock(PASSPHRASE).unwrap();
    assert_eq!(ask(&served, "next_events", json!({ "after": known }))["events"][0]["event"], "changed");
    until("it publishes", PATIENCE, || {
        let is_running = ask(&served, "get_program", json!({}))["publishing"]["state"] == "running";
        (is_running && served.process.said().contains(r#""event":"serving""#)).then_some(())
    });
}

#[test]
fn a_missing_interface_and_a_taken_port_are_explained() {
    let mut laptop = laptop();
    let refusal = |laptop: &Device, port: &str| {
        let output = laptop.run(&["serve", "--browser", "--port", port]);
        assert_eq!(output.status.code(), Some(3));
        String::from_utf8(output.stderr).unwrap()
    };
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    assert!(
        refusal(&laptop, &taken.local_addr().unwrap().port().to_string()).contains("Choose another one with --port")
    );
    laptop.set("SENDOFF_INTERFACE", "no-such-folder");
    assert!(refusal(&laptop, "0").contains("cargo xtask ui"));
    assert_eq!(laptop.run(&["serve", "--port", "0"]).status.code(), Some(2));
}

#[test]
fn idle_connections_give_way_to_the_page() {
    let laptop = laptop();
    let served = Served::start(&laptop);
    let mut idle: Vec<_> = (0..64).map(|_| TcpStream::connect(("127.0.0.1", served.port)).unwrap()).collect();
    // well before idle connections time out
    idle[0].set_read_timeout(Some(Duration::from_secs(20))).unwrap();
    std::thread::scope(|scope| {
        scope.spawn(|| assert_eq!(idle[0].read(&mut [0]).unwrap(), 0, "the oldest one is closed"));
        assert_eq!(served.get("/").status, 200);
    });
}
