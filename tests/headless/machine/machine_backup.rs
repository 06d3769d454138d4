//! An always-on machine is backed up, lost, or put back to an earlier state.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use domain::network::Network;
use serde_json::{Value, json};
use testkit::machine::Machine;
use testkit::platforms::Platform;
use testkit::{BlueskyPerson, Device, picture, until};

use crate::ada::{self, ask};

const PATIENCE: Duration = Duration::from_secs(60);

/// Ada's workspace on a machine, with an account on a network that takes the same post twice.
struct Home {
    laptop: Device,
    machine: Machine,
    network: Platform,
    account: String,
}

impl Home {
    fn new(network: Network) -> Self {
        let (mut laptop, machine, network) = (Device::new(), Machine::start(), Platform::start(network));
        laptop.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
        ada::make_vault(&laptop);
        laptop.always_unlock();
        crate::platforms::set_up(&laptop, &network);
        let account = ask(&laptop, "connect_with_password", network.token().unwrap())["account"].take();
        ada::import(&laptop, "rye.png", &picture::png(64, 48, 1)).unwrap();
        ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
        ask(&laptop, "move_to_machine", json!({}));
        machine.line_with("ready to publish");
        let home = Self { laptop, machine, network, account: account.as_str().unwrap().to_owned() };
        // proves that the login has arrived
        home.wait_for(&home.publish("Hello"), "published");
        home
    }

    fn publish(&self, text: &str) -> String {
        let post = ada::write(&self.laptop, &ada::content(&[text]), &[&self.account]);
        let version = ask(&self.laptop, "get_post", json!({ "post": post }))["post"]["version"].take();
        ask(&self.laptop, "publish_now", json!({ "post": post, "read": version }));
        post
    }

    fn synced(&self, what: &str, is_done: impl Fn(&Device) -> bool) {
        until(what, PATIENCE, || {
            ask(&self.laptop, "sync_now", json!({}));
            is_done(&self.laptop).then_some(())
        });
    }

    fn wait_for(&self, post: &str, state: &str) {
        self.synced(state, |laptop| ada::jobs(laptop, post)[0]["state"] == state);
    }

    fn pair_again(&self) {
        ask(&self.laptop, "pair_machine", json!({ "code": self.machine.run(&["code"]) }));
    }

    fn lose_disk(&mut self) {
        self.machine.kill();
        fs::remove_dir_all(self.machine.folder()).unwrap();
    }
}

fn run(program: &str, option: &str, from: &Path, to: &Path) {
    assert!(Command::new(program).arg(option).args([from, to]).status().unwrap().success(), "{program}");
}

#[test]
#[ignore = "full suite"]
fn a_restored_machine_has_its_logins_and_repeats_no_post() {
    let mut home = Home::new(Network::Telegram);
    let (drive, media) = (home.laptop.folder().join("drive"), home.laptop.folder().join("media"));
    let set_up =
        |key: &Value| home.laptop.call("set_up_machine_backups", json!({ "recovery_key": key, "folder": drive }));
    let key = ask(&home.laptop, "renew_machine_recovery_key", json!({}))["key"].take();
    assert!(
        set_up(&ask(&home.laptop, "renew_recovery_key", json!({}))["key"]).is_err(),
        "the laptop's key won't open it"
    );
    set_up(&key).unwrap();
    home.machine.kill();
    let made = home.machine.call("back_up_workspace", &json!({}));
    home.machine.call("test_backup", &json!({}));
    home.machine.restart();
    home.machine.line_with("ready to publish");
    assert_eq!(ask(&home.laptop, "get_machine_backup", json!({}))["last_good"]["snapshot"], made["snapshot"]);
    let forgotten = home.publish("After the backup");
    home.wait_for(&forgotten, "published");
    run("cp", "-a", &home.machine.folder().join("media"), &media);

    home.lose_disk();
    home.machine.run(&["restore", &json!({ "folder": drive, "recovery_key": key }).to_string()]);
    run("diff", "-rN", &media, &home.machine.folder().join("media"));
    home.machine.restart();
    home.machine.line_with("Not ready: it was restored");
    home.machine.call("confirm_restore", &json!({}));
    // the laptop resends its "Publish now"
    home.pair_again();
    home.wait_for(&forgotten, "unsure");
    home.wait_for(&home.publish("After the restore"), "published");
    assert_eq!(["After the backup", "After the restore"].map(|text| home.network.posts_with(text).len()), [1, 1]);
}

#[test]
#[ignore = "full suite"]
fn a_copied_folder_stops_what_was_due_and_a_lost_login_is_reported() {
    let mut home = Home::new(Network::Telegram);
    home.machine.call("set_publishing", &json!({ "paused": true }));
    home.machine.restart();
    let later = ada::write(&home.laptop, &ada::content(&["Spelt"]), &[&home.account]);
    ada::schedule(&home.laptop, &later, 3_600).unwrap();
    let due = home.publish("Rye");
    ask(&home.laptop, "sync_now", json!({}));
    home.machine.kill();
    home.machine.call("set_publishing", &json!({ "paused": false }));
    let copy = home.laptop.folder().join("copy");
    run("cp", "-a", home.machine.folder(), &copy);
    // a plain restart sends it
    home.machine.restart();
    home.machine.line_with("\"published\"");

    home.lose_disk();
    run("cp", "-a", &copy, home.machine.folder());
    home.machine.restart();
    home.wait_for(&due, "unsure");
    assert_eq!(ada::jobs(&home.laptop, &later)[0]["state"], "scheduled");
    assert_eq!(home.network.posts_with("Rye").len(), 1);

    home.machine.kill();
    fs::remove_dir_all(home.machine.folder().join("publisher")).unwrap();
    home.machine.restart();
    home.machine.line_with("Not ready: it has no working login for 1 ");
    home.synced("the laptop is told", |laptop| {
        ask(laptop, "list_accounts", json!({}))[0]["account"]["health"]["state"] == "reconnect_needed"
            && ask(laptop, "list_publishers", json!({})).as_array().unwrap().len() == 1
    });
}

/// As after a restored disk image, which a machine can't tell from a restart.
#[test]
#[ignore = "full suite"]
fn after_a_restart_an_overdue_post_that_is_on_the_network_is_not_sent() {
    let (pds, mastodon) = crate::servers_or_skip!();
    let (mut machine, person) = (Machine::start(), BlueskyPerson::new(pds, "ada"));
    let mut laptop = ada::laptop(Device::new(), &mastodon.url);
    laptop.always_unlock();
    let account = ada::connect_bluesky(&laptop, &person);
    let [hello, rye] = ["Hello", "Rye is back."].map(|text| ada::write(&laptop, &ada::content(&[text]), &[&account]));
    ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&laptop, "move_to_machine", json!({}));
    ask(&laptop, "publish_now", json!({ "post": hello, "read": 1 }));
    ask(&laptop, "sync_now", json!({}));
    machine.line_with("\"published\"");
    machine.call("set_publishing", &json!({ "paused": true }));
    machine.restart();
    ask(&laptop, "publish_now", json!({ "post": rye, "read": 1 }));
    ask(&laptop, "sync_now", json!({}));
    machine.kill();
    machine.call("set_publishing", &json!({ "paused": false }));
    person.creates("app.bsky.feed.post", json!({ "text": "Rye is back." }));
    machine.restart();
    until("it is published", PATIENCE, || {
        ask(&laptop, "sync_now", json!({}));
        (ada::jobs(&laptop, &rye)[0]["state"] == "published").then_some(())
    });
    assert_eq!(person.posts_with("Rye is back.").len(), 1);
}
