//! Several processes on one organisation's profile: single commands beside each other and beside `serve`.

use std::process::{Command, Output};
use std::time::Duration;

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::{TeamServer, until};

use crate::ada::{self, Program};
use crate::command_line::json_of;
use crate::servers_or_skip;
use crate::teams::{Laptop, PATIENCE, bakery, connects};

fn sendoff(laptop: &Laptop, words: &[&str]) -> Command {
    let mut command = Command::new(testkit::programs::sendoff());
    command.arg("--profile").arg(laptop.profile()).args(words).env_remove("SENDOFF_PASSPHRASE");
    command
}

/// Without the passphrase.
fn call(laptop: &Laptop, command: &str, request: &Value) -> Output {
    sendoff(laptop, &["call", command, &request.to_string()]).output().unwrap()
}

fn unlocked(laptop: &Laptop, words: &[&str]) -> Output {
    sendoff(laptop, words).env("SENDOFF_PASSPHRASE", ada::PASSPHRASE).output().unwrap()
}

fn draft(text: &str) -> Value {
    json!({ "draft": { "title": "", "base": ada::content(&[text]), "targets": [] } })
}

fn team(laptop: &Laptop) -> Value {
    json_of(&call(laptop, "get_team", &json!({})), 0)
}

fn posts(laptop: &Laptop) -> Value {
    json_of(&call(laptop, "list_posts", &json!({ "filter": {}, "limit": 1 })), 0)["total"].take()
}

#[test]
#[ignore = "full suite"]
fn calls_at_the_same_moment_all_write_to_the_organisation() {
    let Some(server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&server);
    ada.closes();
    for _ in 0..5 {
        let start = |_| {
            let mut command = sendoff(&ada, &["call", "create_post", &draft("Rye").to_string()]);
            command.stdout(std::process::Stdio::null()).spawn().unwrap()
        };
        let running: Vec<_> = (0..8).map(start).collect();
        assert!(running.into_iter().all(|mut call| call.wait().unwrap().success()));
    }
    assert_eq!((posts(&ada), team(&ada)["waiting_count"].take()), (json!(40), json!(40)));
    let log = std::fs::read_to_string(ada.profile().join("logs/sendoff.log")).unwrap();
    assert!(!log.contains("is a copy"), "{log}");

    assert_eq!(team(&ada)["sync"]["state"], "not_running");
    assert_eq!(json_of(&call(&ada, "sync_now", &json!({})), 1)["code"], "vault_locked");
    json_of(&unlocked(&ada, &["call", "sync_now"]), 0);
    assert_eq!(team(&ada)["waiting_count"], 0);
    ben.settles();
    assert_eq!(ben.ask("count_posts", json!({}))["draft"], 40);
    json_of(&call(&ada, "open_team", &json!({ "organisation": null })), 0);
    assert_eq!(posts(&ada), 0, "the personal workspace got none of them");
}

#[test]
#[ignore = "full suite"]
fn an_organisation_that_does_not_open_is_an_error_and_never_the_personal_workspace() {
    let Some(server) = TeamServer::start() else { return };
    let (mut ada, _ben) = bakery(&server);
    let organisation = ada.team()["organisation"].take();
    ada.closes();
    let replicas = ada.profile().with_file_name("profile-replicas");
    let aside = replicas.with_extension("aside");
    std::fs::rename(&replicas, &aside).unwrap();
    std::fs::write(&replicas, "a file in the way").unwrap();

    let error = json_of(&call(&ada, "create_post", &draft("For the team")), 3);
    assert!(error["code"] == "storage" && error["message"].as_str().unwrap().contains("Bakery"), "{error}");
    json_of(&sendoff(&ada, &["post", "For the team", "--draft"]).output().unwrap(), 3);
    ada.opens();
    ada.is_told("Bakery couldn't be opened");
    let serving = ada.serves();
    until("serve reports it", PATIENCE, || serving.said().contains("not_opened").then_some(()));
    json_of(&call(&ada, "open_team", &json!({ "organisation": null })), 0);
    assert_eq!(posts(&ada), 0);

    std::fs::remove_file(&replicas).unwrap();
    std::fs::rename(&aside, &replicas).unwrap();
    json_of(&call(&ada, "open_team", &json!({ "organisation": organisation })), 0);
    until("serve syncs it after all", ada::LONG, || (team(&ada)["sync"]["state"] == "up_to_date").then_some(()));
}

#[test]
#[ignore = "full suite"]
fn serve_sends_what_calls_change_and_answers_sync_now() {
    /// Far less than the minute between two syncs of an idle process.
    const PROMPTLY: Duration = Duration::from_secs(20);
    let Some(mut server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&server);
    let serving = ada.serves();
    // no passphrase: serve does the work
    until("serve has synced", PATIENCE, || call(&ada, "sync_now", &json!({})).status.success().then_some(()));
    assert_eq!(team(&ada)["sync"]["state"], "up_to_date");
    let mut written = json_of(&call(&ada, "create_post", &draft("Rye")), 0);
    let post = written["post"].clone();
    // two edits in a row share one entry of the log
    for (text, next) in [("Rye", "Rye is"), ("Rye is", "Rye is back"), ("Rye is back", "")] {
        until(&format!("Ben reads {text}"), PROMPTLY, || {
            let view = ben.call("get_post", json!({ "post": post })).ok()?;
            (view["post"]["draft"]["base"]["parts"][0]["text"] == text).then_some(())
        });
        let edit = json!({ "post": post, "read": written["version"], "draft": draft(next)["draft"] });
        written = json_of(&call(&ada, "edit_draft", &edit), 0);
    }
    server.stop();
    assert_eq!(json_of(&call(&ada, "sync_now", &json!({})), 1)["code"], "unreachable");
    assert_eq!(team(&ada)["sync"]["state"], "offline");
    assert!(serving.end().success());
    assert_eq!(json_of(&unlocked(&ada, &["call", "sync_now"]), 1)["code"], "unreachable");

    server.begin();
    let _locked = Process::start(sendoff(&ada, &["serve"]));
    until("serve says why it cannot sync", PATIENCE, || (team(&ada)["sync"]["state"] == "vault_locked").then_some(()));
}

#[test]
#[ignore = "full suite"]
fn a_team_post_goes_out_from_a_single_command_and_the_team_sees_it() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&server);
    let (person, _) = connects(&ada, &server, pds, &mastodon.url);
    ada.settles();
    ada.closes();
    let words = format!("Rye {}", testkit::people::unique());
    let posted = json_of(&unlocked(&ada, &["post", &words]), 0);
    assert_eq!(person.posts_with(&words).len(), 1);
    assert_eq!(team(&ada)["waiting_count"], 0);
    ben.settles();
    assert_eq!(ben.ask("get_post", json!({ "post": posted["post"] }))["post"]["status"], "published");
}
