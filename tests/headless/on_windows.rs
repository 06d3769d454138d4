//! The Windows builds of the command line and the server: on Windows itself, or under Wine with `cargo xtask windows --test`.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;
use testkit::process::Process;
use testkit::servers::free_port;
use testkit::{BlueskyPerson, Device, http, picture, programs, suite, until};

use crate::ada::{self, LONG, PASSPHRASE, ask};
use crate::servers_or_skip;

/// A folder as people name them.
const DATA: &str = "Team Bücher #1";
const SERVING: &str = "\"serving\"";

/// Returns a Windows process to keep until the test ends, or skips the test.
///
/// Wine starts its services with the first process and ends them with the last. They would hold a short call's output open.
fn windows() -> Option<Process> {
    let mut shell = if cfg!(windows) {
        Command::new("cmd")
    } else if std::env::var_os("SENDOFF_TEST_WINE").is_some() {
        let mut wine = Command::new("wine");
        wine.arg("cmd");
        wine
    } else {
        suite::skip("`cargo xtask windows --test` runs it under Wine");
        return None;
    };
    shell.args(["/k", "echo", "ready"]);
    Some(start(shell, "ready"))
}

fn start(command: Command, ready: &str) -> Process {
    let mut process = Process::start(command);
    until(&format!("it prints {ready}"), LONG, || {
        assert!(process.ended().is_none(), "{}", process.said());
        process.said().contains(ready).then_some(())
    });
    process
}

fn server(folder: &Path, data: &str, arguments: &[&str]) -> Command {
    let mut command = Command::new(programs::server());
    command.current_dir(folder).args(["--data", data]).args(arguments);
    command
}

fn serve(folder: &Path, data: &str) -> Process {
    let address = format!("127.0.0.1:{}", free_port());
    let process = start(server(folder, data, &["--listen", &address]), SERVING);
    assert_eq!(http::answer(http::client().get(format!("http://{address}/readyz"))).0, 204);
    process
}

fn run(mut command: Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_server_starts_on_sqlite_and_from_its_backup() {
    let Some(_windows) = windows() else { return };
    let temporary = tempfile::tempdir().unwrap();
    let folder = temporary.path();
    let mut first = serve(folder, DATA);
    run(server(folder, DATA, &["person", "add", "ada@example.org", "--name", "Ada"]));
    run(server(folder, DATA, &["backup", "--to", "backup"]));
    first.kill();

    for data in [DATA, "backup"] {
        let _server = serve(folder, data);
        assert!(run(server(folder, data, &["person", "list"])).contains("ada@example.org"), "{data}");
    }
}

#[test]
fn the_command_line_publishes_from_an_encrypted_workspace() {
    let Some(_windows) = windows() else { return };
    let (pds, mastodon) = servers_or_skip!();
    let mut laptop = Device::new();
    laptop.set("SENDOFF_PASSPHRASE", PASSPHRASE);
    laptop.always_unlock();
    ada::set_up(&laptop, &mastodon.url);
    let profile = ask(&laptop, "get_program", json!({}))["profile"].take();
    assert!(profile.as_str().unwrap().contains('\\'), "not a Windows path: {profile}");
    assert_eq!(ask(&laptop, "encrypt_workspace", json!({}))["state"], "encrypted");

    let person = BlueskyPerson::new(pds, "ada");
    let account = ada::connect_bluesky(&laptop, &person);
    let (text, image) = ("Grüße from Windows 🪟", picture::png(64, 48, 1));
    let mut content = ada::content(&[text]);
    let media = ada::import(&laptop, "window.png", &image).unwrap()["id"].take();
    content["parts"][0]["images"] = json!([{ "media": media, "alt": "A gradient" }]);
    let post = ada::write(&laptop, &content, &[&account]);
    // the calls from here on share the workspace with a running program
    let mut serving = start(laptop.command(&["serve"]), SERVING);
    ada::schedule(&laptop, &post, 20).unwrap();
    ada::until_status(&laptop, &post, "published");
    serving.kill();

    let posts = person.posts();
    assert_eq!(posts.len(), 1, "{posts:?}");
    assert_eq!(posts[0]["value"]["text"], text);
    let blob = &posts[0]["value"]["embed"]["images"][0]["image"]["ref"]["$link"];
    assert!(person.blob(blob.as_str().unwrap()) == image, "the image changed");
    assert!(!fs::read(laptop.profile().join("sendoff.db")).unwrap().starts_with(b"SQLite format 3"));
    assert_eq!(ask(&laptop, "get_post", json!({ "post": post }))["post"]["status"], "published");
}
