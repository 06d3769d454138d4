//! The same text from several X accounts: a person is warned, and rules and plans wait for one.

use serde_json::{Value, json};

use super::{HOUR, Rules as _, time};
use crate::ada;
use crate::computer::Computer;

const TEXT: &str = "Rye is back on Friday";

/// Two X accounts, and their persona on Autopilot.
fn bakery() -> (Computer, [String; 2], Value) {
    let app = Computer::new();
    let accounts = ["shop", "cafe"].map(|name| ada::add_manual(&app, "x", name).as_str().unwrap().to_owned());
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": accounts });
    app.does("save_persona", json!({ "persona": null, "text": text }));
    let persona = app.does("list_personas", json!({}))[0]["persona"]["id"].take();
    app.does("set_automation_level", json!({ "persona": persona, "level": "autopilot" }));
    (app, accounts, persona)
}

#[test]
fn a_person_is_warned_within_a_post_and_across_posts() {
    let (app, [shop, cafe], _) = bakery();
    let write = |parts: &[&str], accounts: &[&str]| ada::write(&app, &ada::content(parts), accounts);
    let warning = |post: &str| app.does("check_policies", json!({ "post": post }))[0].clone();
    let both = write(&[TEXT], &[&shop, &cafe]);
    assert_eq!(warning(&both)["policy"], "same_text");
    let pages = ["One", "Two"].map(|name| ada::add_manual(&app, "linkedin", name).as_str().unwrap().to_owned());
    let first = write(&[TEXT], &[&shop, &pages[0], &pages[1]]);
    assert_eq!(warning(&first), Value::Null, "drafts and other networks don't count");
    ada::schedule(&app, &first, 60 * 24 * 3_600).unwrap();
    for (parts, account, is_warned) in [
        (&[TEXT][..], &cafe, true),
        (&["RYE is back, on Friday! 🍞 #bread"], &cafe, true),
        (&[TEXT, "We open at six and close at noon"], &cafe, true),
        (&["The cafe is closed on Friday"], &cafe, false),
        (&[TEXT], &shop, false),
    ] {
        assert_eq!(warning(&write(parts, &[account]))["other_post"] == first, is_warned, "{parts:?}");
    }
    let copy = write(&[TEXT], &[&cafe]);
    let together = app.does("get_post_details", json!({ "posts": [first, copy] }));
    let details =
        |post: &str| together.as_array().unwrap().iter().find(|one| one["view"]["post"]["id"] == post).unwrap();
    assert_eq!(details(&copy)["policies"][0]["other_post"], first, "posts that are read together count for each other");
    assert_eq!(details(&first)["policies"], json!([]));
    let jobs = |post: &str| details(post)["view"]["jobs"].as_array().unwrap().len();
    assert_eq!((jobs(&first), jobs(&copy)), (3, 0));
    app.does("delete_post", json!({ "post": first }));
    assert_eq!(warning(&write(&[TEXT], &[&cafe])), Value::Null);
    ada::schedule(&app, &both, 3_600).expect("the person decides");
}

#[test]
fn autopilot_leaves_a_duplicate_as_a_draft() {
    let (app, [shop, cafe], persona) = bakery();
    let soon = (time(&app.does("get_program", json!({}))["now"]) + HOUR / 2).strftime("%H:%M").to_string();
    let rules = [("Closed today", json!([])), (TEXT, json!([shop])), (TEXT, json!([cafe]))].map(|(text, accounts)| {
        let rule = app.rule(json!({
            "persona": persona, "accounts": accounts, "when": { "on": "schedule", "time": soon, "zone": "UTC" },
            "steps": [{ "do": "draft", "template": text }, { "do": "schedule" }],
        }));
        app.signs(&rule, false);
        rule
    });
    assert_eq!(app.does("dry_run_automation", json!({ "automation": rules[0] }))["rows"][0]["outcome"], "drafted");
    app.clock.sleep_through(HOUR);
    let [both, first, second] = rules.each_ref().map(|rule| {
        app.check(rule);
        let run = app.runs(rule).remove(0);
        let is_draft = app.post(&run["post"])["status"] == "draft";
        assert_eq!(run["detail"].to_string().contains("X forbids"), is_draft, "{run}");
        is_draft
    });
    assert!(both && first != second, "{both} {first} {second}");
    assert_eq!(app.inbox()["posts"].as_array().unwrap().len(), 3);
}

#[test]
fn a_plan_schedules_a_duplicate_only_after_it_is_kept() {
    let (app, _, persona) = bakery();
    let slots = json!([{ "time": "12:00:00", "days": ["TU"] }]);
    let queue = json!({ "name": "Noon", "persona": persona, "accounts": [], "zone": "UTC", "slots": slots });
    app.does("save_queue", json!({ "text": queue }));
    app.does("save_idea", json!({ "text": { "title": TEXT, "note": "", "link": "", "tags": [] } }));
    let from = (time(&app.does("get_program", json!({}))["now"]) + 48 * HOUR).strftime("%F").to_string();
    let id = app.does("draft_week", json!({ "persona": persona, "from": from }))["added"][0].take();
    let mut post = app.post(&id);
    post["draft"]["base"] = ada::content(&["Spelt rolls from six"]);
    post["draft"]["targets"].as_array_mut().unwrap().iter_mut().for_each(|target| target["variant"] = Value::Null);
    app.does("edit_draft", json!({ "post": id, "read": post["version"], "draft": post["draft"] }));
    let planned = || app.does("list_planned_drafts", json!({}))["drafts"][0].take();
    let schedule =
        || app.does("schedule_planned_drafts", json!({ "drafts": [{ "post": id, "seen": planned()["seen"] }] }));
    let done = schedule();
    assert!(done["left"][0]["why"]["message"].to_string().contains("X forbids"), "{done}");

    let request = json!({ "persona": persona, "text": TEXT, "model": "m", "when": planned()["when"] });
    let accepted = app.does("accept_planned_post", request);
    assert!(accepted["not_scheduled"]["message"].to_string().contains("X forbids"), "{accepted}");

    app.does("keep_planned_draft", json!({ "post": id, "kept": true }));
    assert_eq!(schedule()["scheduled"], json!([id]));
}

#[test]
fn the_command_line_warns_about_a_duplicate() {
    let device = testkit::Device::new();
    for name in ["shop", "cafe"] {
        ada::add_manual(&device, "x", name);
    }
    let output = device.run(&["post", TEXT, "--to", "all", "--at", "in 2 hours"]);
    assert!(output.status.success() && String::from_utf8_lossy(&output.stderr).contains("X forbids"), "{output:?}");
}
