//! Ada takes her workspace back from an always-on machine.

use std::fs::File;
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::inside::Inside;
use testkit::machine::Machine;
use testkit::process::Process;
use testkit::{Device, picture, until};

use crate::ada::{self, LONG, Program, ask};

fn problem(program: &impl Program) -> Value {
    program.call("take_back_workspace", json!({})).unwrap_err().answer["machine"].take()
}

fn as_read(program: &impl Program, post: &str) -> Value {
    json!({ "post": post, "read": ask(program, "get_post", json!({ "post": post }))["post"]["version"] })
}

fn move_to(program: &impl Program, machine: &Machine) {
    ask(program, "pair_machine", json!({ "code": machine.first_code() }));
    ask(program, "move_to_machine", json!({}));
}

/// This server ignores idempotency keys, so only the look-up prevents a second post.
#[test]
#[ignore = "full suite"]
fn without_the_machine_each_post_goes_out_once_and_it_is_stopped_if_it_returns() {
    let (mut machine, server) = (Machine::start(), GoToSocial::start());
    let (folder, ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let account = server.connect(|command, body| ask(&app, command, body));
    let [rye, oats] =
        ["Rye is back", "Oats tomorrow"].map(|text| ada::write(&app, &ada::content(&[text]), &[&account]));
    for post in [&rye, &oats] {
        ada::schedule(&app, post, 3_600).unwrap();
    }
    move_to(&app, &machine);
    let early = as_read(&app, &rye);
    app.end();
    machine.call("sync_now", &json!({}));
    machine.call("publish_now", &early);
    until("the machine has published", LONG, || server.thread("Rye").pop());
    machine.kill();

    let app = Inside::start(folder.path(), &ground, &clock).unwrap();
    ask(&app, "unlock_vault", json!({ "passphrase": ada::PASSPHRASE }));
    assert_eq!(problem(&app), "not_stopped");
    let back = ask(&app, "take_back_workspace", json!({ "without_machine": true }));
    assert_eq!(back, json!({ "machine_stopped": false, "reconnect": [account], "missing_files": [] }));
    assert!(app.call("set_publishing", json!({ "paused": false })).is_err());
    assert_eq!(server.connect(|command, body| ask(&app, command, body)), account);
    ask(&app, "confirm_restore", json!({}));
    assert_eq!([&rye, &oats].map(|post| ada::jobs(&app, post)[0]["state"].take()), ["published", "scheduled"]);
    ask(&app, "publish_now", as_read(&app, &oats));
    ada::until_status(&app, &oats, "published");

    machine.restart();
    until("the machine is retired and forgotten", LONG, || {
        clock.sleep_through(Duration::from_secs(5));
        (ask(&app, "get_teams", json!({}))["servers"] == json!([])).then_some(())
    });
    machine.line_with("taken back");
    assert_eq!(server.state().statuses.len(), 2);
}

#[test]
#[ignore = "full suite"]
fn a_running_machine_stops_for_everyone_and_the_workspace_can_move_again() {
    let (old, new) = (Machine::start(), Machine::start());
    let [ada, ben] = [(); 2].map(|()| {
        let mut device = Device::new();
        device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
        ada::make_vault(&device);
        device
    });
    let syncs = |device: &Device| device.run(&["call", "sync_now"]).status.success();
    let idea = |title: &str| json!({ "text": { "title": title, "note": "", "link": "", "tags": [] } });
    let manual = json!({ "network": "linkedin", "handle": "Bakery", "url": "", "premium": false });
    let account = ask(&ada, "add_by_hand", manual.clone())["account"].take();
    let table = "Date,Text,Likes\n2026-01-05,Old loaf,7";
    ask(&ada, "import_metrics", json!({ "account": account, "table": table, "zone": "UTC" }));
    ask(&ada, "save_idea", idea("Scones"));
    move_to(&ada, &old);
    let me = ask(&ada, "get_team", json!({}))["me"].take();
    let step = json!({ "id": "00000000-0000-0000-0000-000000000000", "name": "Owner", "people": [me] });
    ask(
        &ada,
        "save_chain",
        json!({ "chain": null, "read": 0, "text": { "name": "All", "covers": {}, "time_counts": false, "steps": [step] } }),
    );
    assert!(syncs(&ada));
    let invited = ada.run(&["call", "invite", r#"{"email": "ben@example.org", "role": "creator", "personas": null}"#]);
    ask(&ben, "pair_machine", json!({ "code": serde_json::from_slice::<Value>(&invited.stdout).unwrap()["link"] }));
    let image = ada::import(&ben, "rye.png", &picture::png(64, 48, 1)).unwrap();
    let unapproved = ada::write(&ben, &ada::content(&["Half price"]), &[account.as_str().unwrap()]);
    ada::schedule(&ben, &unapproved, 3_600).unwrap();
    assert!(syncs(&ben));
    assert_eq!(problem(&ben), "cannot_take_back");

    let organisation = ask(&ada, "get_teams", json!({}))["open"].take();
    let at_home = |command: &str, request: Value| {
        ask(&ada, "open_team", json!({ "organisation": null }));
        let reply = ask(&ada, command, request);
        ask(&ada, "open_team", json!({ "organisation": organisation }));
        reply
    };
    at_home("save_idea", idea("Bagels"));
    let twin = at_home("add_by_hand", manual)["account"].take();
    assert_eq!(problem(&ada), "same_account");
    at_home("remove_account", json!({ "account": twin }));

    let mut command = ada.command(&["call", "take_back_workspace"]);
    command.env("SENDOFF_STOP_AT", "take-back-copied");
    let interrupted = Process::start(command);
    until("it has copied the records", LONG, || interrupted.said().contains("stopped at").then_some(()));
    drop(interrupted);
    assert_eq!(ask(&ada, "get_teams", json!({}))["open"], Value::Null);
    ask(&ada, "open_team", json!({ "organisation": organisation }));
    let back = ask(&ada, "take_back_workspace", json!({}));
    assert_eq!(back, json!({ "machine_stopped": true, "reconnect": [], "missing_files": [] }));
    ada::write(&ben, &ada::content(&["Too late"]), &[]);
    assert!(!syncs(&ben), "a machine that takes no change grants no ticket");

    assert!(ada.run(&["call", "confirm_restore"]).status.success());
    assert_eq!(ask(&ada, "get_post", json!({ "post": unapproved }))["signed"], false);
    ask(&ada, "sign_off", as_read(&ada, &unapproved));
    move_to(&ada, &new);
    new.call("sync_now", &json!({}));
    assert_eq!(new.call("get_post", &json!({ "post": unapproved }))["post"]["status"], "scheduled");
    let ideas = new.call("get_ideas", &json!({})).to_string();
    assert!(ideas.contains("Scones") && ideas.contains("Bagels"), "{ideas}");
    ask(&ada, "get_image", json!({ "media": image["id"], "size": "full" }));
    let insights = ask(&ada, "get_insights", json!({ "from": "2026-01-01", "to": "2026-01-31" }));
    assert_eq!(insights["posts"][0]["text"], "Old loaf");
}

#[test]
#[ignore = "full suite"]
fn an_unapproved_recurring_post_gets_no_new_occurrences_until_it_is_confirmed() {
    let machine = Machine::start();
    let (_folder, _ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let account = ada::add_manual(&app, "linkedin", "Bakery");
    move_to(&app, &machine);
    let step = json!({ "id": "00000000-0000-0000-0000-000000000000", "name": "Approver", "roles": ["approver"] });
    let text = json!({ "name": "All", "covers": {}, "time_counts": false, "steps": [step] });
    ask(&app, "save_chain", json!({ "chain": null, "read": 0, "text": text }));
    let post = ada::write(&app, &ada::content(&["Half price"]), &[account.as_str().unwrap()]);
    let mut repeat = as_read(&app, &post);
    let first = testkit::scripted::now() + jiff::SignedDuration::from_hours(30 * 24);
    repeat["rule"] = json!("FREQ=WEEKLY");
    repeat["when"] = json!({ "local": first.strftime("%Y-%m-%dT09:00:00").to_string(), "zone": "UTC" });
    ask(&app, "repeat_post", repeat);
    ask(&app, "sync_now", json!({}));
    ask(&app, "take_back_workspace", json!({}));
    ask(&app, "confirm_restore", json!({}));
    let count = || ask(&app, "list_posts", json!({ "filter": {}, "limit": 200 }))["lines"].as_array().unwrap().len();
    let before = count();

    clock.sleep_through(Duration::from_secs(21 * 86_400));
    app.wait_for_publisher();
    assert!(ask(&app, "get_today", json!({}))["halted"][0]["halted"].as_str().unwrap().contains("approved"));
    assert_eq!(count(), before);
    ask(&app, "edit_series", as_read(&app, &post));
    assert_eq!(ask(&app, "get_today", json!({}))["halted"], json!([]));
}

#[test]
#[ignore = "full suite"]
fn moving_and_taking_back_wait_for_the_daily_backup() {
    let (machine, mut ada) = (Machine::start(), Device::new());
    ada.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    ada::make_vault(&ada);
    ask(&ada, "save_idea", json!({ "text": { "title": "Scones", "note": "", "link": "", "tags": [] } }));
    ask(&ada, "pair_machine", json!({ "code": machine.first_code() }));
    let during_a_backup = |folder: &Path, command: &str| {
        let lock = File::create(folder.join("backup.lock")).unwrap();
        lock.lock().unwrap();
        std::thread::spawn(move || {
            std::thread::sleep(Duration::from_secs(10));
            lock.unlock().unwrap();
        });
        ask(&ada, command, json!({}))
    };
    let moved = during_a_backup(&ada.profile(), "move_to_machine");
    let team = ada.profile().join("teams").join(moved["organisation"].as_str().unwrap());
    assert_eq!(during_a_backup(&team, "take_back_workspace")["machine_stopped"], true);
    assert!(ask(&ada, "get_ideas", json!({})).to_string().contains("Scones"));
}
