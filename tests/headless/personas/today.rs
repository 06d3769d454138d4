//! Today's queries read only what changed, and stay right.

use std::sync::LazyLock;
use std::time::Duration;

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::Device;

use super::{ALL, ask_for, client, list};
use crate::ada::{Program, ask, content, schedule};
use crate::browser::{Served, laptop};

const FACT: &str = "A sourdough loaf costs €7.";

fn schedule_new(app: &impl Program, (persona, account): &(Value, Value), text: &str) -> Value {
    let targets = json!([{ "account": account, "variant": null }]);
    let draft = json!({ "title": "", "persona": persona, "base": content(&[text]), "targets": targets });
    let post = ask(app, "create_post", json!({ "draft": draft }))["post"].take();
    schedule(app, post.as_str().unwrap(), 30 * 86_400).unwrap();
    post
}

#[test]
#[ignore = "full suite"]
fn lists_and_counts_follow_the_changes_of_another_process() {
    let other = laptop();
    let (bakery, gym) = (client(&other, "Bakery"), client(&other, "Gym"));
    ask(&other, "save_fact", json!({ "persona": bakery.0, "text": FACT }));
    let app = Served::start(&other);
    let seen = || {
        let outdated = list(&ask(&app, "list_outdated_posts", json!({}))).len();
        json!([outdated, ask_for(&app, &bakery.0, "count_posts", json!({}))])
    };
    assert_eq!(seen(), json!([0, {}]));
    let wrong = schedule_new(&other, &bakery, "Sourdough for €6");
    assert_eq!(seen(), json!([1, { "scheduled": 1 }]));
    let right = schedule_new(&app, &bakery, "Sourdough for €7");
    schedule_new(&app, &gym, "Sourdough for €5");
    assert_eq!(seen(), json!([1, { "scheduled": 2 }]));

    let mut post = ask(&app, "get_post", json!({ "post": right }))["post"].take();
    post["draft"]["base"] = content(&["Sourdough for €8"]);
    ask(&other, "edit_draft", json!({ "post": right, "read": post["version"], "draft": post["draft"] }));
    let both = json!([2, { "scheduled": 1, "in_review": 1 }]);
    assert_eq!(seen(), both);
    let deleted = ask(&app, "delete_post", json!({ "post": wrong }));
    assert_eq!(seen(), json!([1, { "in_review": 1 }]));
    ask(&other, "undo", json!({ "undo": deleted["undo"] }));
    assert_eq!(seen(), both);
}

/// Adds a persona with a fact and ten posts a day, so that Today has as much to show at every size.
fn busy_client(device: &Device, name: &str, posts: i64) -> (Value, Value) {
    let (persona, account) = client(device, name);
    ask(device, "save_fact", json!({ "persona": persona, "text": FACT }));
    let first = testkit::scripted::now() + SignedDuration::from_hours(48);
    let row = |n: i64| {
        format!("Batch {n}: sourdough for €7,{}", (first + SignedDuration::from_mins(144 * n)).strftime("%F %R"))
    };
    for rows in Vec::from_iter((0..posts).map(row)).chunks(1_000) {
        let table = format!("Text,Date\n{}", rows.join("\n"));
        let request = json!({ "table": table, "accounts": [account], "zone": "UTC", "repeats": true });
        ask_for(device, &persona, "import_posts", request);
    }
    assert_eq!(ask_for(device, &persona, "count_posts", json!({})), json!({ "scheduled": posts }));
    (persona, account)
}

fn set_price(app: &impl Program, persona: &Value, price: &str) {
    let fact = ask(app, "list_facts", json!({ "persona": persona }))[0]["id"].take();
    ask(app, "save_fact", json!({ "fact": fact, "text": FACT.replace("€7", price) }));
}

#[test]
#[ignore = "full suite"]
fn the_soonest_posts_of_all_personas_are_checked_first_and_none_is_skipped() {
    let device = laptop();
    let (bakery, _) = busy_client(&device, "Bakery", 110);
    let (cafe, _) = busy_client(&device, "Cafe", 110);
    let app = Served::start(&device);
    let step = |request: Value| ask(&app, "check_upcoming_posts", request);
    assert_eq!(step(json!({})), json!({ "outdated": [], "unlisted": 0, "unchecked": 20 }));

    set_price(&app, &bakery, "€8");
    set_price(&app, &cafe, "€9");
    // another process, which has no earlier step to build on
    let all = ask(&device, "list_outdated_posts", json!({}));
    let all = list(&all);
    assert_eq!(all.len(), 220);
    assert_eq!(step(json!({})), json!({ "outdated": &all[..200], "unlisted": 0, "unchecked": 20 }));

    // one post was checked and the other is waiting
    for gone in [&all[0], &all[219]] {
        ask(&device, "delete_post", json!({ "post": gone["post"] }));
    }
    assert_eq!(step(json!({ "limit": 2 })), json!({ "outdated": &all[1..3], "unlisted": 216, "unchecked": 0 }));
    assert_eq!(list(&ask(&app, "list_outdated_posts", json!({}))), &all[1..219]);
}

/// The CPU time of what Today and the frame around it ask.
struct Cost {
    after_start: Duration,
    after_changed_fact: Duration,
    /// For all personas and for one.
    after_changed_post: [Duration; 2],
}

fn cost(posts: i64) -> Cost {
    const ROUNDS: u32 = 40;
    let device = laptop();
    let bakery = busy_client(&device, "Bakery", posts);
    let wrong = schedule_new(&device, &bakery, "Sourdough for €6");
    let app = Served::start(&device);
    let day =
        |ahead: i64| (testkit::scripted::now() + SignedDuration::from_hours(24 * ahead)).strftime("%F").to_string();
    let plain = "get_today list_outdated_cards list_zone_changes list_personas list_persona_summaries count_posts \
        list_recommendations get_automation_inbox list_planned_drafts list_remote_warnings list_reply_bursts list_unanswered";
    let mut queries = Vec::from_iter(plain.split(' ').map(|command| (command, json!({}))));
    queries.push(("check_upcoming_posts", json!({ "limit": 100 })));
    queries.push(("get_calendar", json!({ "from": day(1), "to": day(7), "filter": {} })));
    queries.push(("list_senders", json!({ "posts": [wrong] })));
    let round = |persona: &Value| {
        let before = app.process.processor_time();
        for (command, body) in &queries {
            ask_for(&app, persona, command, body.clone());
        }
        app.process.processor_time() - before
    };
    let after_start = round(&ALL);
    // this finishes the check
    assert_eq!(list(&ask(&app, "list_outdated_posts", json!({}))).len(), 1);
    let after_changed_post = [("all personas", &ALL), ("one persona", &bakery.0)].map(|(name, persona)| {
        let after_changes = (0..ROUNDS).map(|n| {
            schedule_new(&app, &bakery, &format!("News {n} for {name}"));
            round(persona)
        });
        let mean = after_changes.sum::<Duration>() / ROUNDS;
        assert_eq!(list(&ask_for(&app, persona, "list_outdated_posts", json!({}))).len(), 1);
        mean
    });
    set_price(&app, &bakery.0, "€8");
    let after_changed_fact = round(&ALL);
    let soonest = ask(&app, "check_upcoming_posts", json!({ "limit": 1 }));
    assert_eq!(soonest["outdated"][0]["title"], "Batch 0: sourdough for €7");
    println!("{posts} posts: start {after_start:?}, fact {after_changed_fact:?}, post {after_changed_post:?}");
    Cost { after_start, after_changed_fact, after_changed_post }
}

/// Two tests share it, because importing the posts takes most of their time.
static LARGE: LazyLock<Cost> = LazyLock::new(|| cost(30_000));

#[test]
#[ignore = "full suite"]
fn a_change_among_30000_posts_costs_at_most_twice_one_among_1000() {
    for (small, large) in cost(1_000).after_changed_post.into_iter().zip(LARGE.after_changed_post) {
        assert!(large <= 2 * small, "{large:?} against {small:?}");
    }
}

#[test]
#[ignore = "full suite"]
fn a_start_or_a_changed_fact_among_30000_posts_leaves_today_quick() {
    // the target is one second; checking every post takes over fifteen
    const WITH_ROOM_FOR_A_SLOW_MACHINE: Duration = Duration::from_secs(3);
    for cost in [LARGE.after_start, LARGE.after_changed_fact] {
        assert!(cost <= WITH_ROOM_FOR_A_SLOW_MACHINE, "{cost:?}");
    }
}
