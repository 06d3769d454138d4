//! The sample business: its content, and approvals in a team that has no server.

use std::time::Duration;

use contract::approvals::Approvals;
use serde_json::{Value, json};
use testkit::scripted::{self, Response};

use crate::computer::Computer;

struct Laptop {
    program: Computer,
}

impl Laptop {
    fn in_sample() -> Self {
        let laptop = Self { program: Computer::new() };
        laptop.ask("open_sample", json!({}));
        laptop
    }

    fn restart(self) -> Self {
        Self { program: self.program.restarted() }
    }

    fn ask(&self, command: &str, body: Value) -> Value {
        self.program.call(command, body).unwrap_or_else(|failure| panic!("{command}: {failure:?}"))
    }

    fn approval(&self, line: &Value) -> Value {
        self.ask("get_approval", json!({ "post": line["post"] }))["approval"].take()
    }

    /// The posts that wait for the user, and those that wait for others.
    fn waiting(&self) -> [Vec<Value>; 2] {
        let Approvals { mine, others } = serde_json::from_value(self.ask("list_approvals", json!({}))).unwrap();
        [mine, others].map(|requests| requests.iter().map(|request| json!(request.line)).collect())
    }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("not a list: {value}"))
}

fn review(line: &Value, verdict: &str, note: &str) -> Value {
    json!({ "posts": [{ "post": line["post"], "read": line["version"] }], "verdict": verdict, "note": note })
}

#[test]
#[ignore = "full suite"]
fn it_is_complete_in_both_languages_and_an_unchanged_one_follows_the_day() {
    let laptop = Laptop::in_sample();
    for round in 0..testkit::suite::size(2, 16) {
        let (name, launch) = [("Kestrel Lane", "Guji is here"), ("Rösterei Falkenstieg", "Guji ist da")][round % 2];
        if round > 0 {
            laptop.ask("leave_sample", json!({ "delete": false }));
            laptop.program.clock.sleep_through(Duration::from_secs(29 * 3600));
            let zone = ["America/Los_Angeles", "Europe/Berlin", "Pacific/Kiritimati"][round % 3];
            let language = ["english", "german"][round % 2];
            laptop.ask("change_settings", json!({ "settings": { "language": language, "zone": zone } }));
            let begun = std::time::Instant::now();
            laptop.ask("open_sample", json!({}));
            println!("made in {:?}", begun.elapsed());
        }
        let team = laptop.ask("get_team", json!({}));
        assert_eq!((&team["name"], list(&team["members"]).len()), (&json!(name), 5));
        let today = laptop.ask("get_today", json!({}));
        let problems =
            ["trouble", "blocked", "late", "held", "halted"].map(|part| today[part].as_array().map_or(0, Vec::len));
        assert_eq!(problems, [1, 0, 0, 0, 0], "{today}");
        let [mine, others] = laptop.waiting();
        assert_eq!((mine.len(), &mine[0]["title"], others.len()), (4, &json!(launch), 1));

        let accounts = laptop.ask("list_accounts", json!({}));
        let networks: Vec<&Value> = list(&accounts).iter().map(|view| &view["account"]["network"]).collect();
        assert!(
            ["x", "linkedin", "instagram"].iter().all(|network| networks.contains(&&json!(network))),
            "{networks:?}"
        );
        assert!(list(&accounts).iter().all(|view| view["account"]["sample"] == true));
        let insights = laptop.ask("get_insights", json!({}));
        let by_network = list(&insights["by_network"]);
        assert_eq!((&insights["sources"], by_network.len()), (&json!(["sample"]), 5));
        // Google has no figures for posts
        assert_eq!(by_network.iter().filter(|group| group["summary"]["engagements"].as_u64() > Some(0)).count(), 4);
        let trends = laptop.ask("list_trends", json!({}));
        assert!(list(&trends["trends"]).iter().filter(|trend| trend["rising"] == true).count() >= 3, "{trends}");
        let group = laptop.ask("list_photo_groups", json!({}))[0].take();
        assert_eq!((list(&group["photos"]).len(), list(&group["aside"]).len()), (2, 1));
        let runs = laptop.ask("list_automation_runs", json!({}));
        let made: Vec<&Value> = list(&runs).iter().filter(|run| run["outcome"] == "scheduled").collect();
        assert_eq!(made.len(), 5, "{runs}");
        for run in made {
            laptop.ask("get_post", json!({ "post": run["post"] }));
        }
    }
    laptop.program.end();
}

#[test]
#[ignore = "full suite"]
fn its_calendar_shows_three_looks_and_its_reel_would_close_with_its_website() {
    let laptop = Laptop::in_sample();
    let page = laptop.ask("list_posts", json!({ "filter": {}, "limit": 200 }));
    let dated = list(&page["lines"]).iter().filter(|line| !line["due_at"].is_null());
    let planned = laptop.ask("list_planned_drafts", json!({}));
    let first_file = |line: &Value| laptop.ask("get_post", json!({ "post": line["post"] }))["media"][0]["id"].clone();
    let files = dated.chain(list(&planned["drafts"])).map(first_file);
    let pictures = Vec::from_iter(files.filter(|file| !file.is_null()));
    let cards = laptop.ask("find_cards", json!({ "media": pictures }));
    let look = |found: &Value| laptop.ask("get_card_design", json!({ "card": found["card"]["id"] }))["look"].take();
    let mut looks = Vec::from_iter(list(&cards).iter().map(look));
    looks.sort_by_key(Value::to_string);
    looks.dedup();
    assert_eq!(looks, ["editorial", "poster", "soft"]);

    let farm = list(&planned["drafts"]).iter().find(|draft| draft["topic"]["kind"] == "campaign").unwrap();
    let script = laptop.ask("get_reel", json!({ "post": farm["post"] }))["script"].take();
    assert_eq!(list(&script["scenes"]).len(), 3);
    assert_eq!(script["closing"], json!({ "line": "", "detail": "kestrellane.example", "photo": null }));
    laptop.program.end();
}

#[test]
fn decisions_follow_the_real_rules_and_survive_a_restart() {
    let laptop = Laptop::in_sample();
    let [mine, others] = laptop.waiting();
    let unchecked = &others[0];
    // the price check comes first, and a request for changes needs a note
    assert!(laptop.program.call("review_posts", review(unchecked, "approve", "")).is_err());
    assert!(laptop.program.call("review_posts", review(&mine[1], "request_changes", "")).is_err());
    laptop.ask("review_posts", review(&mine[0], "approve", ""));
    laptop.ask("review_posts", review(&mine[1], "request_changes", "Mention the grind size."));
    laptop.ask("review_posts", review(&mine[2], "reject", "The job is taken."));

    // a sample that was changed is kept, whatever the day
    laptop.program.clock.sleep_through(Duration::from_secs(25 * 3600));
    let laptop = laptop.restart();
    laptop.ask("open_sample", json!({}));
    let decided: Vec<Value> = mine.iter().map(|line| laptop.approval(line)).collect();
    assert_eq!(decided, ["approved", "changes_requested", "rejected", "waiting"]);

    let port = scripted::serve(|_| Response::new(404, json!({})));
    for (command, body) in [
        ("invite", json!({ "email": "ben@example.com", "role": "creator", "personas": null })),
        ("start_team_sign_in", json!({ "server": format!("http://127.0.0.1:{port}"), "come_back": null })),
        ("sync_now", json!({})),
    ] {
        let refused = laptop.program.call(command, body).unwrap_err();
        assert_eq!(refused.code, "sample_only", "{command}");
        assert!(refused.answer.to_string().contains("needs a team server"), "{refused:?}");
    }

    let chain = laptop.ask("list_chains", json!({}))["chains"][0].take();
    laptop.ask("delete_chain", json!({ "chain": chain["id"], "read": chain["version"] }));
    assert_eq!(laptop.ask("get_post", json!({ "post": unchecked["post"] }))["post"]["status"], "scheduled");

    laptop.ask("leave_sample", json!({ "delete": true }));
    assert_eq!(laptop.ask("get_teams", json!({})), json!({ "open": null, "servers": [], "teams": [] }));
    laptop.program.end();
}
