//! Ada pairs an always-on machine and moves her workspace there.

pub mod alarms;
#[cfg(unix)]
mod machine_backup;
mod phone;
mod take_back;

use std::time::Duration;

use serde_json::{Value, json};
use testkit::machine::Machine;
use testkit::process::Process;
use testkit::{BlueskyPerson, Device, picture, until};
use wire::machine::{PairingCode, Secret};

use crate::ada::ask;
use crate::teams::privacy::holding;
use crate::{ada, inbox, servers_or_skip};

const PATIENCE: Duration = Duration::from_secs(60);

fn computer() -> Device {
    let mut device = Device::new();
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::make_vault(&device);
    device
}

/// As [`ask`], with the vault open.
fn online(device: &Device, command: &str, request: &Value) -> Value {
    let output = device.run(&["call", command, &request.to_string()]);
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

fn problem(device: &Device, command: &str, request: Value) -> Value {
    device.call(command, request).unwrap_err().answer["machine"].take()
}

fn kill_move_at(device: &Device, step: &str) {
    let mut command = device.command(&["call", "move_to_machine"]);
    command.env("SENDOFF_STOP_AT", step);
    let mut process = Process::start(command);
    until(step, PATIENCE, || {
        assert!(process.ended().is_none(), "{step}: {}", process.said());
        process.said().contains("stopped at").then_some(())
    });
}

#[test]
fn after_one_command_and_one_code_the_machine_publishes_alone() {
    work_without_the_laptop(false);
}

#[test]
#[ignore = "full suite"]
fn a_machine_also_collects_figures() {
    work_without_the_laptop(true);
}

fn work_without_the_laptop(collects_figures: bool) {
    let (pds, mastodon) = servers_or_skip!();
    let machine = Machine::start();
    let (laptop, person) = (ada::laptop(Device::new(), &mastodon.url), BlueskyPerson::new(pds, "ada"));
    let account = ada::connect_bluesky(&laptop, &person);
    let kept = ada::connect_bluesky(&laptop, &BlueskyPerson::new(pds, "shop"));
    let image = ada::import(&laptop, "rye.png", &picture::png(64, 48, 1)).unwrap();
    let mut content = ada::content(&["Rye is back."]);
    content["parts"][0]["images"] = json!([{ "media": image["id"], "alt": "A loaf" }]);
    let post = ada::write(&laptop, &content, &[&account]);
    let rule =
        json!({ "name": "N", "enabled": true, "when": { "on": "post_published" }, "steps": [{ "do": "save_idea" }] });
    ask(&laptop, "save_automation", json!({ "text": rule }));
    pds.app_view.indexes(&[&person]);
    ask(&laptop, "delete_media", json!({ "media": [image["id"]] }));
    ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
    ada::schedule(&laptop, &post, 4).unwrap();
    ask(&laptop, "move_to_machine", json!({ "accounts": [account] }));

    // no process of the laptop is running
    assert!(machine.line_with("delivery").contains("published"));
    let posts = person.posts_with("Rye is back.");
    assert!(posts.len() == 1 && posts[0].to_string().contains("A loaf"), "{posts:?}");
    until("it has run the rule", PATIENCE, || {
        machine.call("get_ideas", &json!({})).to_string().contains("Rye is back").then_some(())
    });
    if collects_figures {
        // collection starts after ten seconds
        until("it has collected figures", PATIENCE, || {
            machine.call("get_insights", &json!({ "days": 7 }))["totals"]["followers"].as_u64()
        });
    }
    until("the laptop learns of it", PATIENCE, || {
        online(&laptop, "sync_now", &json!({}));
        (ada::jobs(&laptop, &post)[0]["state"] == "published").then_some(())
    });
    online(&laptop, "check_account", &json!({ "account": kept }));
    ask(&laptop, "open_team", json!({ "organisation": null }));
    assert!(laptop.call("get_post", json!({ "post": post })).is_err(), "no copy is left to publish");
}

#[test]
#[ignore = "full suite"]
fn a_move_keeps_the_retention_periods_and_an_erasure_reaches_the_copies_from_before_it() {
    let machine = Machine::start();
    let (folder, _ground, _clock, app) = ada::start();
    ada::make_vault(&app);
    let (network, _) = inbox::connect(&app);
    inbox::says(&network, "ben", "quinces", json!({}));
    inbox::collect(&app);
    ask(&app, "set_retention", json!({ "retention": { "messages_days": 400 } }));
    ask(&app, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&app, "move_to_machine", json!({ "accounts": [] }));
    let organisation = ask(&app, "get_machines", json!({}))["machines"][0]["organisation"].take();
    ask(&app, "open_team", json!({ "organisation": organisation }));
    assert_eq!(ask(&app, "get_privacy", json!({}))["retention"]["messages_days"], 400);

    let copies = || holding(folder.path(), &["quinces"]);
    assert!(format!("{:?}", copies()).contains("before-move.db"));
    ask(&app, "erase_conversation", json!({ "conversation": inbox::find(&app, "quinces")["id"] }));
    assert!(copies().is_empty(), "{:?}", copies());
}

#[test]
#[ignore = "full suite"]
fn an_interrupted_move_loses_nothing_and_publishes_once() {
    let (pds, mastodon) = servers_or_skip!();
    let mut machine = Machine::start();
    let (laptop, person) = (ada::laptop(Device::new(), &mastodon.url), BlueskyPerson::new(pds, "ada"));
    let account = ada::connect_bluesky(&laptop, &person);
    let persona = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": [account] });
    ask(&laptop, "save_persona", json!({ "persona": null, "text": persona }));
    ask(&laptop, "save_automation", json!({ "text": crate::automations::hostile_rule() }));
    ask(
        &laptop,
        "import_metrics",
        json!({ "account": account, "table": "Date,Text,Likes\n2026-01-05,Old loaf,7", "zone": "UTC" }),
    );
    let [soon, later] =
        ["Spelt today.", "Oats tomorrow."].map(|text| ada::write(&laptop, &ada::content(&[text]), &[&account]));
    ada::schedule(&laptop, &later, 86_400).unwrap();
    let content = |call: &dyn Fn(&str, Value) -> Value| {
        let view = call("get_post", json!({ "post": later }));
        let found = [
            view["post"].clone(),
            view["jobs"][0].clone(),
            call("list_personas", json!({}))[0]["persona"].take(),
            call("list_automations", json!({}))["automations"][0]["text"].take(),
            call("get_insights", json!({ "from": "2026-01-01", "to": "2026-01-31" }))["posts"][0]["text"].take(),
        ];
        assert!(!found.contains(&Value::Null), "{found:?}");
        found
    };
    let on_laptop = || content(&|command, request| ask(&laptop, command, request));
    let before = on_laptop();

    ask(&laptop, "pair_machine", json!({ "code": machine.first_code() }));
    kill_move_at(&laptop, "move-sent");
    machine.kill();
    assert_eq!(problem(&laptop, "move_to_machine", json!({})), "unreachable");
    ask(&laptop, "cancel_move", json!({}));
    assert_eq!(on_laptop(), before);

    // the machine's copy of this post is still a draft
    ada::schedule(&laptop, &soon, 4).unwrap();
    machine.restart();
    ask(&laptop, "pair_machine", json!({ "code": machine.run(&["code"]) }));
    for step in ["move-packed", "move-sent", "move-login-copied"] {
        kill_move_at(&laptop, step);
    }
    assert_eq!(problem(&laptop, "cancel_move", json!({})), "cannot_cancel");
    kill_move_at(&laptop, "move-assigned");
    let _running = laptop.serve();
    until("the move ends by itself", PATIENCE, || {
        ask(&laptop, "get_machines", json!({}))["moving"].is_null().then_some(())
    });
    ada::until_status(&laptop, &soon, "published");
    assert_eq!(person.posts_with("Spelt today.").len(), 1);
    assert_eq!(on_laptop(), before);

    let second = computer();
    assert_eq!(ask(&second, "pair_machine", json!({ "code": machine.run(&["code"]) }))["can_move"], false);
    online(&second, "sync_now", &json!({}));
    assert_eq!(content(&|command, request| ask(&second, command, request)), before);
}

#[test]
#[ignore = "full suite"]
fn a_code_works_once_and_a_teammate_joins_without_email() {
    let (mut machine, mut other) = (Machine::start(), Machine::start());
    let (ada, ben, first) = (computer(), computer(), machine.first_code());
    let refused = |device: &Device, code: &str| problem(device, "pair_machine", json!({ "code": code }));
    assert_eq!(refused(&ada, first.split_at(first.len() - 1).0), "mistyped");
    assert_eq!(
        refused(&ada, &PairingCode { secret: Secret([7; 10]), ..first.parse().unwrap() }.to_string()),
        "unknown"
    );
    assert_eq!(refused(&ada, &first.replace(&machine.address, &other.address)), "other_machine");
    other.kill();
    assert_eq!(refused(&ada, &first.replace(&machine.address, &other.address)), "unreachable");
    // as after a lost reply
    for _ in 0..2 {
        ask(&ada, "pair_machine", json!({ "code": first }));
    }
    assert_eq!(refused(&ben, &first), "used");
    assert_eq!(refused(&ben, &machine.run(&["code", "--minutes", "0"])), "expired");

    let post = ada::write(&ada, &ada::content(&["A draft."]), &[]);
    ask(&ada, "move_to_machine", json!({}));
    let invite = |email: &str| online(&ada, "invite", &json!({ "email": email, "role": "creator", "personas": null }));
    let (revoked, invitation) = (invite("eve@example.org"), invite("ben@example.org"));
    online(&ada, "revoke_invitation", &json!({ "id": revoked["id"] }));
    assert_eq!(refused(&ben, revoked["link"].as_str().unwrap()), "expired");
    ask(&ben, "pair_machine", json!({ "code": invitation["link"] }));
    assert_eq!(refused(&ada, invitation["link"].as_str().unwrap()), "used");
    ask(&ben, "get_post", json!({ "post": post }));
    assert_eq!(problem(&ben, "move_to_machine", json!({})), "cannot_move");

    machine.address = other.address.clone();
    machine.restart();
    ask(&ben, "pair_machine", json!({ "code": machine.run(&["code", "--for", "ben@example.org"]) }));
    assert_eq!(ask(&ben, "get_team", json!({}))["role"], "creator");
    machine.line_with("ready to publish");
    assert_eq!(machine.call("get_machines", &json!({}))["machines"][0]["address"], machine.address);
}
