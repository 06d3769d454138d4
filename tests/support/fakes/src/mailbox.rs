//! A mail server (aiosmtpd) that all tests of a program share. Unique addresses keep them apart.

use std::process::Command;
use std::sync::{Mutex, OnceLock};
use std::time::Duration;

use tempfile::TempDir;
use tokio::task::spawn_blocking;

use crate::process::Process;
use crate::servers::{installed, source, start_on_any_port};
use crate::until;

const PATIENCE: Duration = Duration::from_secs(30);

/// An email address that no other test uses.
pub fn address(name: &str) -> String {
    format!("{name}.{:016x}@example.com", fastrand::u64(..))
}

#[derive(Debug)]
pub struct Mailbox {
    pub port: u16,
    /// Has one numbered file for each email.
    folder: TempDir,
    read: Mutex<Vec<String>>,
    _process: Process,
}

impl Mailbox {
    pub const USER: &str = "ada";
    pub const PASSWORD: &str = "the password of the mail server";

    /// `None` if it isn't installed.
    pub fn shared() -> Option<&'static Self> {
        static MAILBOX: OnceLock<Mailbox> = OnceLock::new();
        let mut command = Command::new(installed("mail-venv/bin/python")?);
        Some(MAILBOX.get_or_init(|| {
            let folder = TempDir::new().unwrap();
            command.arg(source("mail/start.py")).arg(folder.path()).args([Self::USER, Self::PASSWORD]);
            let (process, port) = start_on_any_port(command);
            Self { port, folder, read: Mutex::default(), _process: process }
        }))
    }

    /// All emails to an address, as they came over the wire, oldest first.
    pub fn all(&self, to: &str) -> Vec<String> {
        let (mut read, recipient) = (self.read.lock().unwrap(), format!("X-Rcpt-To: {to}"));
        while let Ok(bytes) = std::fs::read(self.folder.path().join(format!("{:06}.eml", read.len()))) {
            read.push(String::from_utf8_lossy(&bytes).into_owned());
        }
        let is_for =
            |mail: &&String| mail.lines().take_while(|line| line.starts_with("X-")).any(|line| line == recipient);
        read.iter().filter(is_for).cloned().collect()
    }

    /// Waits for an email in which `find` finds something, newest first. Folded lines are joined.
    pub fn newest(&self, to: &str, find: impl Fn(&str) -> Option<String>) -> String {
        let unfold = |mail: &str| mail.replace("=\r\n", "").replace("=\n", "").replace("=3D", "=");
        until(&format!("there is an email to {to}"), PATIENCE, || {
            self.all(to).iter().rev().find_map(|mail| find(&unfold(mail)))
        })
    }

    /// Waits until so many emails have come.
    pub async fn wait(&'static self, to: &str, count: usize) -> Vec<String> {
        let (what, to) = (format!("there are {count} emails to {to}"), to.to_owned());
        let enough = move || Some(self.all(&to)).filter(|all| all.len() >= count);
        spawn_blocking(move || until(&what, 2 * PATIENCE, enough)).await.unwrap()
    }

    /// Waits for an email with a code, and returns the newest code.
    pub async fn code(&'static self, to: &str) -> String {
        let to = to.to_owned();
        let code = |mail: &str| mail.lines().map(str::trim).find(|line| is_code(line)).map(str::to_owned);
        spawn_blocking(move || self.newest(&to, code)).await.unwrap()
    }

    /// Refuses mails to this address for the moment, as a greylisting server does.
    pub fn refuse(&self, to: &str, refuse: bool) {
        let path = self.folder.path().join(format!("{to}.refuse"));
        if refuse { std::fs::write(path, "").unwrap() } else { std::fs::remove_file(path).unwrap() }
    }
}

fn is_code(line: &str) -> bool {
    line.len() == 9
        && line.as_bytes()[4] == b'-'
        && line.bytes().all(|b| b == b'-' || b.is_ascii_uppercase() || b.is_ascii_digit())
}
