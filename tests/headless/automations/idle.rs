//! What rules cost while nothing happens.

use std::time::Duration;

use serde_json::json;
use testkit::blog::Blog;
use testkit::process::Process;
use testkit::suite::size;
use testkit::{programs, until};

use super::{Computer, PATIENCE, Rules as _};

/// It counts the whole `sendoff serve` process.
#[test]
#[ignore = "full suite"]
fn a_hundred_idle_rules_use_under_one_percent_of_a_core() {
    let Some(blog) = Blog::start() else { return };
    let ada = Computer::new();
    ada.allows(&blog.exception());
    let triggers = [
        json!({ "on": "feed", "url": blog.url() }),
        json!({ "on": "schedule", "time": "09:00", "zone": "UTC", "month_day": 1 }),
        json!({ "on": "post_published" }),
        json!({ "on": "empty_slot", "hours": 24 }),
    ];
    for when in triggers.iter().cycle().take(100) {
        let text = json!({ "name": "Idle", "enabled": true, "when": when, "steps": [{ "do": "save_idea" }] });
        ada.does("save_automation", json!({ "text": text }));
    }
    until("every rule was checked", PATIENCE, || {
        let all = ada.does("list_automations", json!({}));
        all["automations"].as_array().unwrap().iter().all(|rule| rule["last_check"].is_string()).then_some(())
    });
    // so that the day's backup doesn't fall into the measurement
    ada.clock.sleep_through(Duration::from_secs(10));
    until("there is a backup", PATIENCE, || {
        let backups = std::fs::read_dir(ada.folder.path().join("profile/backups")).ok()?;
        backups.flatten().find(|file| file.path().extension().is_some_and(|ending| ending == "db"))
    });
    ada.app.end();
    let mut command = std::process::Command::new(programs::sendoff());
    command.arg("--profile").arg(ada.folder.path().join("profile")).arg("serve");
    let serving = Process::start(command);
    until("it serves", PATIENCE, || serving.said().contains("\"serving\"").then_some(()));
    until("its start is over", PATIENCE, || {
        let before = serving.processor_time();
        std::thread::sleep(Duration::from_secs(1));
        (serving.processor_time() == before).then_some(())
    });
    // a start that waits for the disk looks finished too; its rest falls into one span, an idle cost into all
    let span = Duration::from_secs(size(6, 120));
    let is_idle = |_| {
        let before = serving.processor_time();
        std::thread::sleep(span);
        let used = serving.processor_time() - before;
        println!("100 idle rules: {used:?} of processor time in {span:?}");
        used < span / 100
    };
    assert!((0..3).any(is_idle), "over one percent in three spans");
}
