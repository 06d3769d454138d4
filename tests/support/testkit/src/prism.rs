//! Prism, which checks requests against a network's official OpenAPI document.

use std::process::Command;
use std::time::Duration;

use crate::process::Process;
use crate::scripted::Request;
use crate::servers::{counterparts, free_port};
use crate::{http, until};

/// Ends Prism with the test program.
const STOP_WITH_STDIN: &str = "data:text/javascript,process.stdin.on('end',()=>process.exit()).resume()";

#[derive(Debug)]
pub struct Prism {
    url: String,
    _process: Process,
}

impl Prism {
    /// `document` is a path in the conformance data. `None` if Prism or the document isn't here.
    ///
    /// # Panics
    /// Prism doesn't start, or something is missing in continuous integration.
    pub fn start(document: &str) -> Option<Self> {
        let root = counterparts()?;
        let document = suite::data(document)?;
        let program = root.join("prism/node_modules/@stoplight/prism-cli/dist/index.js");
        if !program.exists() {
            suite::missing("Prism is not installed");
            return None;
        }
        let port = free_port().to_string();
        let mut command = Command::new(root.join("bin/node"));
        command.args(["--import", STOP_WITH_STDIN]).arg(program);
        command.args(["mock", "--multiprocess=false", "--host", "127.0.0.1", "--port", &port]).arg(document);
        let mut process = Process::start(command);
        until("Prism listens", Duration::from_secs(240), || {
            assert!(process.ended().is_none(), "Prism ended: {}", process.said());
            process.said().contains("Prism is listening").then_some(())
        });
        Some(Self { url: format!("http://127.0.0.1:{port}"), _process: process })
    }

    /// Sends Prism a copy of the request.
    ///
    /// # Errors
    /// What Prism objects to.
    pub fn check(&self, request: &Request) -> Result<(), String> {
        let method = request.method.parse().map_err(|_| "no method".to_owned())?;
        let mut copy = http::client().request(method, format!("{}{}", self.url, request.target));
        for name in ["authorization", "content-type"].into_iter().filter(|name| !request.header(name).is_empty()) {
            copy = copy.header(name, request.header(name));
        }
        let copy = copy.body(request.body.clone());
        let response = http::block_on(async { copy.send().await }).map_err(|error| error.to_string())?;
        if response.status().is_success() {
            return Ok(());
        }
        let violations = response.headers().get("sl-violations");
        Err(format!("{} {}: {} {violations:?}", request.method, request.target, response.status()))
    }
}
