//! Recommendations: when they appear, what their action does, and that a dismissal lasts.

use std::time::Duration;

use serde_json::{Value, json};
use testkit::model::{Reply, ScriptedModel};
use testkit::until;

use crate::ada;
use crate::trends::{App, column};

const DAY: Duration = Duration::from_secs(86_400);

fn listed(app: &App) -> Value {
    app.ask("list_recommendations", json!({}))["recommendations"].take()
}

fn follow(app: &App, recommendation: &Value) -> Value {
    let post = app.ask("follow_recommendation", json!({ "key": recommendation["key"] }))["post"].take();
    app.ask("get_post", json!({ "post": post }))["post"].take()
}

fn text(post: &Value) -> &str {
    post["draft"]["base"]["parts"][0]["text"].as_str().unwrap()
}

#[test]
fn they_follow_the_workspace_and_dismissals_outlive_a_restart() {
    let mut app = App::new();
    assert_eq!(listed(&app), json!([]));
    let manual = json!({ "network": "linkedin", "handle": "Ada bakes", "url": "", "premium": false, "account": null });
    let account = app.ask("add_by_hand", manual)["account"].take();
    assert_eq!(listed(&app), json!([]), "a new account isn’t silent yet");
    let slots = json!([{ "time": "08:00:00", "days": ["MO", "TU", "WE", "TH", "FR", "SA", "SU"] }]);
    let queue = json!({ "name": "Mornings", "persona": null, "accounts": [], "zone": "Europe/Oslo", "slots": slots });
    app.ask("save_queue", json!({ "queue": null, "text": queue }));
    for title in ["One", "Two", "Three", "Four", "Five"] {
        app.ask("save_idea", json!({ "idea": null, "text": { "title": title, "note": "", "link": "", "tags": [] } }));
        app.clock.sleep_through(DAY * 2);
    }

    let all = listed(&app);
    assert_eq!(column(&all, "kind"), ["empty_slot", "silent_account", "unused_idea", "unused_idea", "unused_idea"]);
    assert_eq!(all[0]["title"], "Nothing planned tomorrow at 08:00");
    assert_eq!(all[0]["reason"], "“Mornings” has 7 free times in the next 7 days.");
    assert_eq!(all[1]["reason"], "You added it 10 days ago, and nothing is planned for the next 7 days.");
    assert_eq!(follow(&app, &all[1])["draft"]["targets"][0]["account"], account);
    assert_eq!(follow(&app, &all[2])["draft"]["title"], "One");
    let post = ada::write(app.program(), &ada::content(&["Back again"]), &[account.as_str().unwrap()]);
    let read = app.ask("get_post", json!({ "post": post }))["post"]["version"].take();
    app.ask("queue_post", json!({ "post": post, "read": read, "queue": null }));
    assert_eq!(listed(&app)[0]["reason"], "“Mornings” has 6 free times in the next 7 days.");

    for index in [0, 3] {
        app.ask("dismiss_recommendation", json!({ "key": all[index]["key"] }));
    }
    app.restart();
    assert_eq!(
        column(&listed(&app), "title"),
        ["Three", "Four", "Five"].map(|title| format!("Unused idea: “{title}”"))
    );
    app.clock.sleep_through(DAY * 7 + DAY / 24);
    let keys = column(&listed(&app), "key");
    assert!(keys[0].starts_with("slot:") && keys.iter().all(|key| all[3]["key"] != *key), "{keys:?}");
    app.ask("dismiss_recommendation", json!({ "key": all[3]["key"], "restore": true }));
    assert!(column(&listed(&app), "title").contains(&"Unused idea: “Two”".to_owned()));
}

#[test]
#[ignore = "full suite"]
fn the_sample_shows_trends_and_recommendations_marked_as_sample() {
    let app = App::new();
    app.ask("open_sample", json!({ "kind": "stress" }));
    let trends = app.ask("list_trends", json!({}));
    assert_eq!((&trends["sample"], &trends["trends"][0]["rising"]), (&json!(true), &json!(true)), "{trends:#}");
    assert_eq!(app.program().call("check_trends", json!({})).unwrap_err().code, "sample_only");
    assert_eq!(app.ask("list_recommendations", json!({}))["sample"], true);
    let kinds = column(&listed(&app), "kind");
    println!("{:#}", listed(&app));
    assert_eq!(kinds.len(), 5);
    for kind in ["rising_topic", "empty_slot", "unused_idea"] {
        assert!(kinds.iter().any(|shown| shown == kind), "{kind} in {kinds:?}");
    }
}

#[test]
#[ignore = "full suite"]
fn a_post_that_did_well_is_offered_again_once() {
    let app = App::new();
    app.ask("open_sample", json!({ "kind": "stress" }));
    // dismisses the others until one of this kind shows
    let find = |kind: &str| loop {
        let all = listed(&app);
        let all = all.as_array().unwrap();
        assert!(!all.is_empty(), "the sample has no {kind}");
        if let Some(found) = all.iter().find(|one| one["kind"] == kind) {
            break found.clone();
        }
        for one in all {
            app.ask("dismiss_recommendation", json!({ "key": one["key"] }));
        }
    };
    let again = find("post_again");
    assert!(again["reason"].as_str().unwrap().contains("the usual"), "{again:#}");
    let post = follow(&app, &again);
    assert_eq!((&post["status"], &post["draft"]["targets"][0]["account"]), (&json!("draft"), &again["account"]));
    let start: String = again["text"].as_str().unwrap().chars().take(15).collect();
    assert!(post["draft"]["base"]["parts"][0]["text"].as_str().unwrap().starts_with(&start), "{post:#} {again:#}");
    assert!(listed(&app).as_array().unwrap().iter().all(|one| one["key"] != again["key"]));

    let more = find("more_like_this");
    let post = follow(&app, &more);
    assert_eq!((&post["draft"]["title"], text(&post)), (&more["title"], more["text"].as_str().unwrap()));
}

/// A persona with an account that has been quiet for ten days, and a daily queue.
fn quiet_bakery() -> App {
    let app = App::new();
    let account = ada::add_manual(app.program(), "linkedin", "Ada bakes");
    let persona = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": [account] });
    app.ask("save_persona", json!({ "persona": null, "text": persona }));
    let slots = json!([{ "time": "08:00:00", "days": ["MO", "TU", "WE", "TH", "FR", "SA", "SU"] }]);
    let queue = json!({ "name": "Mornings", "persona": null, "accounts": [], "zone": "UTC", "slots": slots });
    app.ask("save_queue", json!({ "text": queue }));
    app.clock.sleep_through(DAY * 10);
    app
}

fn add_idea(app: &App, title: &str, note: &str) {
    app.ask("save_idea", json!({ "text": { "title": title, "note": note, "link": "", "tags": [] } }));
}

#[test]
fn without_a_model_each_opens_with_words_and_a_new_user_is_told_to_plan() {
    let app = quiet_bakery();
    let all = listed(&app);
    assert_eq!(column(&all, "kind"), ["plan_week", "empty_slot", "silent_account"]);
    assert!(text(&follow(&app, &all[1])).starts_with("What would you like"), "there is no topic yet");
    add_idea(&app, "Spelt rolls", "Our spelt rolls are back.");
    assert!(text(&follow(&app, &all[2])).to_lowercase().contains("spelt rolls"));

    for title in ["Market stall", "New oven", "Apple harvest", "Baking class"] {
        add_idea(&app, title, "");
    }
    let first = follow(&app, &all[0]);
    let planned = app.ask("list_planned_drafts", json!({}))["drafts"].take();
    assert_eq!((&planned[0]["post"], &first["status"]), (&first["id"], &json!("draft")));
    let (after, free) = (listed(&app), 7 - planned.as_array().unwrap().len());
    assert_eq!(after[0]["reason"], format!("“Mornings” has {free} free times in the next 7 days."));
}

#[test]
fn a_model_writes_the_draft_and_can_fail_or_be_cancelled() {
    let (app, model) = (quiet_bakery(), ScriptedModel::start());
    app.ask("change_assistant", json!({ "ports": [model.port] }));
    app.ask("choose_model", json!({ "url": model.url(), "model": "tiny" }));
    add_idea(&app, "Spelt rolls", "Our spelt rolls are back.");
    add_idea(&app, "Market stall", "We have a stall at the market.");
    let of_kind = |kind: &str| listed(&app).as_array().unwrap().iter().find(|one| one["kind"] == kind).unwrap().clone();

    let key = of_kind("unused_idea")["key"].as_str().unwrap().to_owned();
    model.will([Reply::Stalls("Good".to_owned())]);
    std::thread::scope(|scope| {
        let following = scope.spawn(|| app.program().call("follow_recommendation", json!({ "key": key })));
        until("the model is asked", Duration::from_secs(30), || model.take_requests().pop());
        let job = contract::recommendations::FollowRecommendation { key: key.clone() }.job();
        app.ask("cancel_model_job", json!({ "job": job }));
        assert_eq!(following.join().unwrap().unwrap_err().answer["model"], "cancelled");
    });
    assert_eq!(app.ask("list_posts", json!({ "filter": {}, "after": null, "limit": 9 }))["total"], 0);

    model.will_say(&["Good news: our spelt rolls are back."]);
    let post = follow(&app, &of_kind("unused_idea"));
    assert_eq!(text(&post), "Good news: our spelt rolls are back.");
    assert_eq!((&post["draft"]["title"], &post["draft"]["assisted_by"]["tiny"]), (&json!("Spelt rolls"), &json!(1)));
    assert_eq!(post["draft"]["targets"].as_array().unwrap().len(), 1, "it goes to the only persona's account");
    model.will_say(&["Come and see our stall at the market."]);
    assert_eq!(text(&follow(&app, &of_kind("empty_slot"))), "Come and see our stall at the market.");
    // no answer is scripted, so the model fails
    assert_eq!(text(&follow(&app, &of_kind("unused_idea"))), "We have a stall at the market.");
}
