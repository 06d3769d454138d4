//! A real WordPress from Debian's packages. Only the full suite installs it.

use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::process::Process;
use crate::proxy::{Asked, Proxy};
use crate::servers::{self, counterparts, free_port};
use crate::{http, until};

pub const USER: &str = "ada";

#[derive(Debug)]
pub struct WordPress {
    /// The URL of [`WordPress::proxy`].
    pub url: String,
    pub proxy: Proxy,
    /// [`USER`]'s application password.
    pub password: String,
    port: u16,
    _process: Process,
    _folder: TempDir,
}

impl WordPress {
    /// A new site without posts. `None` if WordPress isn't installed.
    ///
    /// # Panics
    /// It doesn't start.
    pub fn start() -> Option<Self> {
        let files = counterparts()?.join("wordpress/usr/share/wordpress");
        if !files.exists() {
            suite::missing("WordPress is not installed");
            return None;
        }
        let (port, folder) = (free_port(), tempfile::tempdir().expect("a folder"));
        let mut command = Command::new("sh");
        command.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../../counterparts/wordpress/start.sh"));
        command.env("WORDPRESS", files).env("DATA_DIR", folder.path()).env("PORT", port.to_string());
        let (process, ready) = servers::start(command);
        until("WordPress listens", Duration::from_secs(60), || std::net::TcpStream::connect(("127.0.0.1", port)).ok());
        let (proxy, password) = (Proxy::start(port), ready["password"].as_str().expect("a password").to_owned());
        Some(Self { url: proxy.url(), proxy, password, port, _process: process, _folder: folder })
    }

    /// The `fields` of `connect_plugin`.
    pub fn fields(&self) -> Value {
        json!({ "site": self.url, "username": USER, "password": self.password })
    }

    /// Reads a route such as `media/5`, past the proxy.
    pub fn get(&self, route: &str) -> Value {
        let url = format!("http://127.0.0.1:{}/?rest_route=/wp/v2/{route}", self.port);
        http::json(http::client().get(url).basic_auth(USER, Some(&self.password)))
    }

    /// The published posts, newest first.
    pub fn posts(&self) -> Vec<Value> {
        self.get("posts&context=edit&orderby=id").as_array().cloned().unwrap_or_default()
    }

    /// Whether this is the request that publishes.
    pub fn is_send(asked: &Asked) -> bool {
        asked.line.starts_with("POST /index.php?rest_route=/wp/v2/posts")
    }
}
