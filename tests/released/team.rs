//! A server's data folder and a member's profile that a release wrote.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use testkit::process::Process;
use testkit::servers::free_port;
use testkit::{http, until, until_is};

use crate::compare::differences;
use crate::release::{self, PATIENCE, Release, lasts, output};

/// One of the people in `facts.json`, at a profile.
pub struct Person<'a> {
    pub release: &'a Release,
    pub role: &'a str,
    pub profile: &'a str,
    pub server: String,
}

impl Person<'_> {
    pub fn fact(&self, name: &str) -> &str {
        self.release.fact(&format!("/{}/{name}", self.role))
    }

    /// With the vault locked, unless the profile is encrypted.
    fn call(&self, command: &str, request: &Value) -> Value {
        let passphrase = (self.release.facts[self.role]["encrypted"] == true).then(|| self.fact("passphrase"));
        self.release.call(self.profile, passphrase, command, request)
    }

    fn start(&self, arguments: &[&str]) -> Process {
        let mut command = self.release.sendoff(self.profile, Some(self.fact("passphrase")));
        command.args(arguments);
        Process::start(command)
    }

    pub fn sign_in(&self) {
        let mut call = self.start(&["call", "start_team_sign_in", &json!({ "server": self.server }).to_string()]);
        let first = until("the sign-in begins", PATIENCE, || call.said().lines().next().map(str::to_owned));
        let begun: Value = serde_json::from_str(&first).unwrap_or_default();
        let url = begun["url"].as_str().unwrap_or_else(|| panic!("no sign-in begins: {first}"));
        let back = testkit::teams::sign_in_at(url, self.fact("email"), self.fact("password"));
        assert!(back.starts_with("http://127.0.0.1:"), "{back}");
        http::answer(http::client().get(back));
        assert!(until("the sign-in ends", PATIENCE, || call.ended()).success(), "{}", call.said());
    }

    /// Only `serve` syncs: `call sync_now` ends before anything is sent.
    fn sync(&self) -> Process {
        let serving = self.start(&["serve"]);
        // no call before this line: of two processes that open an organisation at once, one may go on without it
        until("`serve` starts", PATIENCE, || serving.said().contains("\"serving\"").then_some(()));
        serving
    }
}

pub fn member_sends_the_unsent_change(release: &Release, port: u16) {
    let member = Person { release, role: "member", profile: "member", server: format!("http://127.0.0.1:{port}") };
    let team = || member.call("get_team", &json!({}));
    let waiting = team()["waiting"].take();
    assert!(waiting.as_array().unwrap().iter().any(|change| change["what"] == "edit_draft"), "{waiting}");

    let request = json!({ "server": member.server });
    if let Err(error) = release.try_call("member", Some(member.fact("passphrase")), "list_devices", &request) {
        let has_ended = !lasts(&release.facts["session_ends"]);
        assert!(has_ended && error.contains("\"signed_out\""), "the old session no longer works: {error}");
        member.sign_in();
    }
    let syncing = member.sync();
    until_is("what waits to be sent", &json!([]), PATIENCE, || team()["waiting"].take());
    assert_eq!(team()["attention"], json!([]), "the server refused the change");
    syncing.end();
    if release.facts["member"]["inbox"] == true {
        // changes to conversations aren't listed as waiting
        member.call("sync_now", &json!({}));
    }
}

/// A new computer knows only what the server has.
pub fn owner_on_a_new_computer(release: &Release, port: u16) -> Person<'_> {
    let owner = Person { release, role: "owner", profile: "new", server: format!("http://127.0.0.1:{port}") };
    let passphrase = owner.fact("passphrase");
    release.set_cheap_passphrase("new", "create_vault", passphrase);
    owner.call("change_settings", &json!({ "settings": { "private_servers": [format!("127.0.0.1/32:{port}")] } }));
    owner.sign_in();
    release.call("new", Some(passphrase), "open_team", &json!({ "organisation": release.fact("/organisation") }));
    owner
}

fn owner_finds_everything_on_a_new_computer(release: &Release, port: u16) {
    let _syncing = owner_on_a_new_computer(release, port).sync();
    let nothing: Vec<String> = Vec::new();
    until_is("what differs", &nothing, PATIENCE, || differences(release, "new", "team-answers.json"));
    let request = json!({ "media": release.fact("/image"), "size": "full" });
    let image = until("the image arrives", PATIENCE, || release.try_call("new", None, "get_image", &request).ok());
    let hash = Sha256::digest(STANDARD.decode(image["data"].as_str().unwrap()).unwrap());
    assert_eq!(hex::encode(hash), release.fact("/image"));
}

#[test]
fn a_members_unsent_change_reaches_the_owner_through_the_old_server_data() {
    for release in release::all() {
        let port = release.port();
        // first, so that the member's profile never talks to another process on that port
        let _server = release.serve(port);
        member_sends_the_unsent_change(&release, port);
        owner_finds_everything_on_a_new_computer(&release, port);
    }
}

#[test]
fn the_audit_log_verifies_against_its_recorded_head() {
    for release in release::all() {
        let _server = release.serve(free_port());
        let mut verify = release.program("sendoff-server");
        verify.arg("--data").arg(release.path("server")).args(["audit", "verify"]);
        // the rules of 0.1.0 aren't kept
        verify.args((release.name != release::VERSION_0_1).then_some("--judge")).arg("--heads");
        let heads =
            |lines: String| -> Vec<Value> { lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect() };
        // it fails unless the recorded heads are in the logs; assigning records to their personas adds entries after them
        let (now, then) =
            (heads(output(verify.arg(release.path("heads.jsonl"))).unwrap()), heads(release.text("heads.jsonl")));
        assert_eq!(now.len(), then.len());
        for (now, then) in now.iter().zip(&then) {
            assert_eq!(now["organisation"], then["organisation"]);
            assert!(now["seq"].as_u64() > then["seq"].as_u64() || now["chain"] == then["chain"], "{now}");
        }
    }
}
