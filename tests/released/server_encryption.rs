//! A release's server data is encrypted by today's server, however often that is killed.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

use serde_json::Value;
use testkit::servers::free_port;
use testkit::suite::size;
use testkit::until;

use crate::release::{self, PATIENCE, Release, output};

/// The files that hold a log entry, a draft or an image in plain text.
fn plain_files(path: &Path) -> Vec<PathBuf> {
    if let Ok(entries) = fs::read_dir(path) {
        return entries.flat_map(|entry| plain_files(&entry.unwrap().path())).collect();
    }
    let bytes = fs::read(path).unwrap();
    let text = String::from_utf8_lossy(&bytes);
    let is_image = bytes.starts_with(b"\x89PNG") || bytes.starts_with(b"\xff\xd8\xff");
    let is_plain = is_image || text.contains("\"mutation\":") || text.contains("\"parts\":");
    is_plain.then(|| path.to_owned()).into_iter().collect()
}

/// Serves until everything is encrypted, checks the result, and returns how long the server took.
fn finishes(release: &Release) -> Duration {
    let data = release.path("server");
    let run = |words: &[&str]| output(release.program("sendoff-server").arg("--data").arg(&data).args(words)).unwrap();
    let (began, _server) = (Instant::now(), release.serve(free_port()));
    let status = || serde_json::from_str::<Value>(&run(&["key", "status"])).unwrap();
    until("everything is encrypted", PATIENCE, || (status()["complete"] == true).then_some(()));
    let took = began.elapsed();
    assert_eq!(plain_files(&data), Vec::<PathBuf>::new(), "{}", release.name);
    run(&["audit", "verify", "--heads", release.path("heads.jsonl").to_str().unwrap()]);
    took
}

#[test]
fn no_plain_text_is_left_after_an_upgrade_that_was_killed() {
    let mut durations = Vec::new();
    for release in release::unencrypted() {
        assert!(plain_files(&release.path("server")).len() >= 2, "the ledger and an image");
        // A backup from before the upgrade verifies as it is.
        output(release.program("sendoff-server").arg("--data").arg(release.path("server")).args(["audit", "verify"]))
            .unwrap();
        durations.push(finishes(&release));
    }
    let kills = size(1, 25);
    for kill in 1..=kills {
        for (release, duration) in release::unencrypted().zip(&durations) {
            let mut server = release.program("sendoff-server");
            server.arg("--data").arg(release.path("server")).args(["--listen", "127.0.0.1:0"]);
            let mut server = server.stderr(Stdio::null()).spawn().unwrap();
            std::thread::sleep(*duration * kill / (kills + 1));
            server.kill().unwrap();
            server.wait().unwrap();
            finishes(&release);
        }
    }
}

#[test]
fn data_that_a_release_encrypted_stays_encrypted() {
    for release in release::encrypted() {
        finishes(&release);
    }
}
