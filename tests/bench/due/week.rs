//! Sendoff's own work for "Plan my week": a persona from a website, three networks, and a model that answers at once.

use std::time::Instant;

use jiff::Timestamp;
use serde_json::{Value, json};
use testkit::Device;
use testkit::model::ScriptedModel;
use testkit::sites::Site;

use crate::row;

pub fn measure() {
    let weeks = [Site::bakery(), Site::physio(), Site::bikes()].map(|site| week(&site));
    let slowest = |figure: usize| weeks.iter().map(|week| week[figure]).fold(0.0, f64::max);
    row("plan my week: first draft, slowest of three sites, s", slowest(0), "");
    row("  all of it, without the model's own time, s", slowest(1), "<= 2");
}

/// Both figures include the start of the process.
fn week(site: &Site) -> [f64; 2] {
    let (device, model) = (Device::new(), ScriptedModel::start());
    let call = |command: &str, body: Value| device.call(command, body).unwrap();
    call("change_settings", json!({ "settings": { "private_servers": [site.exception()] } }));
    for network in ["instagram", "linkedin", "x"] {
        call(
            "add_by_hand",
            json!({ "network": network, "handle": "shop", "url": "", "premium": false, "account": null }),
        );
    }
    let proposed = call("propose_persona", json!({ "url": site.url() }));
    call("accept_persona", json!({ "proposal": proposed["proposal"] }));
    let timed = || {
        let start = Instant::now();
        (call("draft_week", json!({})), start.elapsed().as_secs_f64())
    };

    let began = testkit::scripted::now();
    let (planned, planning) = timed();
    assert_eq!(planned["added"].as_array().unwrap().len(), 7, "{planned}");
    let created = call("get_post", json!({ "post": planned["added"][0] }))["post"]["created_at"].take();
    let first = serde_json::from_value::<Timestamp>(created).unwrap().duration_since(began).as_secs_f64();

    // the answers can be scripted only once the topics are known
    call("choose_model", json!({ "url": model.url(), "model": "tiny" }));
    for draft in call("list_planned_drafts", json!({}))["drafts"].as_array().unwrap() {
        model.will_say(&[draft["text"].as_str().unwrap()]);
    }
    let (written, writing) = timed();
    assert_eq!(written["written"], 7, "{written}");
    [first, planning + writing]
}
