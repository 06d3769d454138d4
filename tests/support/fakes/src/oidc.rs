//! `oidc-provider`, a certified OpenID provider. Whoever types a name on its page is that person.

use std::process::Command;

use crate::process::Process;
use crate::servers::{installed, source, start_on_any_port};

/// It stops when it is dropped.
#[derive(Debug)]
pub struct Oidc {
    pub issuer: String,
    pub port: u16,
    _process: Process,
}

impl Oidc {
    pub const CLIENT: &str = "sendoff-server";
    pub const SECRET: &str = "a-secret-of-the-provider-for-tests-alone";

    /// `None` if it isn't installed.
    pub fn start(redirect_uri: &str) -> Option<Self> {
        Self::run("start.mjs", &[Self::CLIENT, Self::SECRET, redirect_uri])
    }

    /// Behind OpenAI's dynamic registration, and without pages. `None` if it isn't installed.
    pub fn for_chatgpt() -> Option<Self> {
        Self::run("chatgpt.mjs", &[])
    }

    fn run(file: &str, arguments: &[&str]) -> Option<Self> {
        let mut command = Command::new(installed("bin/node")?);
        // passed as text, so that its imports resolve in the installed folder
        let script = std::fs::read_to_string(source(&format!("oidc/{file}"))).unwrap();
        command.current_dir(installed("oidc")?).args(["--input-type=module", "--eval", &script]);
        command.arg(file).args(arguments);
        let (process, port) = start_on_any_port(command);
        Some(Self { issuer: format!("http://127.0.0.1:{port}"), port, _process: process })
    }
}
