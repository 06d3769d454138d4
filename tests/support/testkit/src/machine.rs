//! A real `sendoff-server machine` on loopback.

use std::process::Command;
use std::time::Duration;

use serde_json::Value;
use tempfile::TempDir;

use crate::process::Process;
use crate::{programs, until};

const PATIENCE: Duration = Duration::from_secs(60);

#[derive(Debug)]
pub struct Machine {
    process: Option<Process>,
    folder: TempDir,
    pub address: String,
}

impl Machine {
    pub fn start() -> Self {
        let address = format!("127.0.0.1:{}", crate::servers::free_port());
        let mut machine = Self { process: None, folder: TempDir::new().expect("a folder"), address };
        machine.restart();
        machine
    }

    /// Its data folder.
    pub fn folder(&self) -> &std::path::Path {
        self.folder.path()
    }

    pub fn kill(&mut self) {
        self.process = None;
    }

    pub fn restart(&mut self) {
        self.kill();
        self.process = Some(Process::start(self.command(&["--listen", &self.address])));
        self.line_with("Sendoff is running");
    }

    /// The code that it printed when it started.
    pub fn first_code(&self) -> String {
        self.line_with(&format!("{}/", self.address))
    }

    /// Waits for a line of its output.
    pub fn line_with(&self, words: &str) -> String {
        until(&format!("the machine prints {words}"), PATIENCE, || {
            self.process.as_ref()?.said().lines().find(|line| line.contains(words)).map(|line| line.trim().to_owned())
        })
    }

    /// Runs a subcommand and returns its output.
    pub fn run(&self, arguments: &[&str]) -> String {
        let output = self.command(arguments).output().expect("it starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    /// Runs a command of its publisher.
    pub fn call(&self, command: &str, request: &Value) -> Value {
        serde_json::from_str(&self.run(&["call", command, &request.to_string()])).expect("JSON")
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(programs::server());
        command.arg("machine").args(arguments).arg("--data").arg(self.folder.path());
        command.env("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=/nonexistent/bus");
        command.env("PATH", programs::sendoff().parent().expect("a folder"));
        command
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        if let Some(process) = self.process.as_ref().filter(|_| std::thread::panicking()) {
            eprintln!("the machine's output:\n{}", process.said());
        }
    }
}
