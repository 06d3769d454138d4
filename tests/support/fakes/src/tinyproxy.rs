//! Debian's tinyproxy on loopback, as an office's proxy with a login. It refuses every host but `localhost` and `127.0.0.1`.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use tempfile::TempDir;

use crate::process::Process;
use crate::{free_port, until};

const PROGRAM: &str = "/usr/bin/tinyproxy";

#[derive(Debug)]
pub struct Tinyproxy {
    /// Host and port.
    pub address: String,
    process: Option<Process>,
    folder: TempDir,
}

impl Tinyproxy {
    pub const USER: &str = "ada";
    pub const PASSWORD: &str = "open-sesame-198";

    /// `None` if it isn't installed, which is reported.
    pub fn start() -> Option<Self> {
        if !Path::new(PROGRAM).exists() {
            suite::missing("tinyproxy is not installed");
            return None;
        }
        let (folder, port) = (TempDir::new().unwrap(), free_port());
        let (path, user, password) = (folder.path().display(), Self::USER, Self::PASSWORD);
        let settings = format!(
            "Listen 127.0.0.1\nPort {port}\nBasicAuth {user} {password}\nLogLevel Connect\nLogFile \"{path}/log\"\n\
             Filter \"{path}/hosts\"\nFilterDefaultDeny Yes\n"
        );
        fs::write(folder.path().join("settings"), settings).unwrap();
        fs::write(folder.path().join("hosts"), "^localhost$\n^127\\.0\\.0\\.1$\n").unwrap();
        let mut proxy = Self { address: format!("127.0.0.1:{port}"), process: None, folder };
        proxy.restart();
        Some(proxy)
    }

    pub fn stop(&mut self) {
        self.process = None;
    }

    /// On the same port, with an empty log.
    pub fn restart(&mut self) {
        self.stop();
        fs::remove_file(self.folder.path().join("log")).ok();
        let mut command = Command::new(PROGRAM);
        command.args(["-d", "-c"]).arg(self.folder.path().join("settings"));
        self.process = Some(Process::start(command));
        until("tinyproxy listens", Duration::from_secs(30), || std::net::TcpStream::connect(&self.address).ok());
    }

    /// The request lines in its log that contain these words.
    pub fn requests(&self, words: &str) -> Vec<String> {
        let log = fs::read_to_string(self.folder.path().join("log")).unwrap_or_default();
        let requests = log.lines().filter_map(|line| line.split_once("Request (")?.1.split_once("): "));
        requests.map(|(_, request)| request.to_owned()).filter(|request| request.contains(words)).collect()
    }
}
