//! Costs, limits and the background schedule, against the scripted X. Prism checks every request.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use testkit::scripted::{self, Response};
use testkit::until;
use testkit::x::{USERNAME, X};

use super::unmeasured::missing;
use super::{Computer, ask, collect, counts, history, notes, publish, texts};
use crate::ada::{self, LONG, Program};

const HOUR: Duration = Duration::from_secs(3_600);

pub fn connect(program: &impl Program, x: &X) -> String {
    crate::x::set_up(program, x);
    ada::connect_in_browser(program, json!({ "network": "x" }), USERNAME, "").unwrap()
}

pub(super) fn measure(x: &X, id: &str, likes: u64, replies: u64) {
    let public = json!({
        "impression_count": 200, "like_count": likes, "repost_count": 2, "reply_count": replies, "quote_count": 0,
        "bookmark_count": 1,
    });
    let metrics = json!({ "public_metrics": public, "non_public_metrics": { "url_link_clicks": 9 } });
    x.state().metrics.insert(id.to_owned(), metrics);
}

pub(super) fn post_elsewhere(x: &X, text: &str, hours_ago: i64, likes: u64) -> String {
    let id = x.state().post_elsewhere(text, scripted::now() - SignedDuration::from_hours(hours_ago));
    measure(x, &id, likes, 0);
    id
}

fn timeline_reads(x: &X) -> usize {
    x.proxy.asked(|asked| asked.line.contains("public_metrics") && asked.line.contains("/tweets")).len()
}

#[test]
fn reading_is_priced_and_stops_at_the_cap() {
    let (computer, x) = (Computer::new(), X::start());
    let program = &computer.program;
    let account = connect(program, &x);
    ask(program, "set_collection", json!({ "account": account, "automatic": false }));
    let (post, remote) = publish(program, &account, "Rye & spelt: https://bakery.example/rye");
    let id = remote["id"].as_str().unwrap();
    measure(&x, id, 6, 1);
    x.state().followers = 50;
    let mention = |id: &str, conversation: &str, text: &str| json!({ "id": id, "conversation_id": conversation, "text": text, "username": "ben", "created_at": scripted::now() });
    x.state().mentions = vec![mention("71", id, "Salt &amp; butter?"), mention("72", "72", "Unrelated")];

    // the account, one post and two mentions; the same again on that day is free
    for _ in 0..2 {
        let state = collect(program);
        assert_eq!((&state["spent_mills"], notes(&state)), (&json!(13), vec![]), "{state}");
    }
    let read = history(program, &post);
    assert_eq!((counts(&read), texts(&read["replies"])), ([Some(6), Some(2), Some(1)], vec!["Salt & butter?"]));
    let result = &read["result"];
    assert_eq!(result["text"], "Rye & spelt: https://bakery.example/rye");
    assert_eq!((&result["figures"]["clicks"], &result["engagements"]), (&json!(9), &json!(10)));
    assert_eq!((&result["rate_by_views"], &result["rate_by_followers"]), (&json!(0.05), &json!(0.2)));

    x.state().metrics.get_mut(id).unwrap()["non_public_metrics"] = Value::Null;
    let state = collect(program);
    assert_eq!(state["notes"][0]["text"], "X no longer reports clicks. The last known figures are kept.");
    assert_eq!(history(program, &post)["result"]["figures"]["clicks"], 9);

    for number in 0..40 {
        post_elsewhere(&x, &format!("Loaf {number}"), 0, 1);
    }
    ask(program, "set_collection", json!({ "account": account, "cap_mills": 35 }));
    let state = collect(program);
    assert_eq!(state["spent_mills"], 35);
    assert!(notes(&state).contains(&"cap_reached") && !notes(&state).contains(&"posts_deleted"), "{state}");
    let reads = timeline_reads(&x);
    collect(program);
    assert_eq!(timeline_reads(&x), reads);
    ask(program, "set_collection", json!({ "account": account, "cap_mills": 1_000 }));
    let state = collect(program);
    assert_eq!((&state["posts"], &state["spent_mills"]), (&json!(41), &json!(53)), "{state}");
}

#[test]
fn half_of_a_rate_limit_is_left_for_publishing() {
    let (computer, x) = (Computer::new(), X::start());
    let program = &computer.program;
    let account = connect(program, &x);
    ask(program, "set_collection", json!({ "account": account, "automatic": false }));
    post_elsewhere(&x, "Rye", 1, 3);
    let half_used = Response::new(200, json!({ "data": { "public_metrics": { "followers_count": 7 } } }))
        .with("x-rate-limit-limit", "100".to_owned())
        .with("x-rate-limit-remaining", "50".to_owned())
        .with("x-rate-limit-reset", (scripted::now().as_second() + 600).to_string());
    x.state().refusals.push(("GET /2/users/me", half_used));
    for _ in 0..2 {
        assert_eq!(notes(&collect(program)), ["rate_limited"]);
    }
    assert_eq!(timeline_reads(&x), 0);
    let (_, remote) = publish(program, &account, "Publishing goes on.");
    measure(&x, remote["id"].as_str().unwrap(), 2, 0);
    let insights = || ask(program, "get_insights", json!({}));
    let note = missing(&insights()).unwrap().to_owned();
    assert!(note.contains(&format!("{USERNAME} (1). Figures may be incomplete or out of date for X")), "{note}");
    computer.clock.sleep_through(Duration::from_secs(660));
    let state = collect(program);
    assert_eq!((&state["posts"], notes(&state)), (&json!(2), vec![]));
    assert_eq!(missing(&insights()), None);
}

/// Lets time pass in steps of the collector's debounce until it has collected since `after`.
fn collected_in_background(computer: &Computer, after: &Value) -> Value {
    until("the collector has run", LONG, || {
        let state = ask(&computer.program, "get_collection", json!({}))[0].take();
        if state["is_running"] == false && state["collected_at"] == after["collected_at"] {
            computer.clock.sleep_through(Duration::from_secs(10));
        }
        (state["is_running"] == false && state["collected_at"] != after["collected_at"]).then_some(state)
    })
}

fn minutes_to_next(state: &Value) -> i64 {
    let [from, to] =
        ["collected_at", "next_at"].map(|name| state[name].as_str().unwrap().parse::<Timestamp>().unwrap());
    (to.as_second() - from.as_second() + 30) / 60
}

#[test]
fn collection_starts_by_itself_and_catches_up_after_a_restart() {
    let (computer, x) = (Computer::new(), X::start());
    post_elsewhere(&x, "Last month", 24 * 40, 1);
    post_elsewhere(&x, "Ten days ago", 24 * 10, 4);
    let account = connect(&computer.program, &x);
    let state = collected_in_background(&computer, &Value::Null);
    assert_eq!((&state["posts"], minutes_to_next(&state)), (&json!(1), 23 * 60), "{state}");

    let (post, remote) = publish(&computer.program, &account, "Fresh from the oven.");
    let id = remote["id"].as_str().unwrap();
    measure(&x, id, 1, 0);
    computer.clock.sleep_through(HOUR / 4);
    let state = collected_in_background(&computer, &state);
    assert_eq!((counts(&history(&computer.program, &post))[0], minutes_to_next(&state)), (Some(1), 60), "{state}");

    measure(&x, id, 8, 0);
    let reads = timeline_reads(&x);
    let computer = computer.restart(|clock, _| clock.sleep_through(HOUR * 50));
    let state = collected_in_background(&computer, &state);
    assert_eq!((timeline_reads(&x), minutes_to_next(&state)), (reads + 1, 6 * 60), "one reading, not fifty");
    let read = history(&computer.program, &post);
    let likes: Vec<&Value> = read["curve"].as_array().unwrap().iter().map(|point| &point["figures"]["likes"]).collect();
    assert_eq!(likes, [&json!(1), &json!(8)]);
    let activity = ask(&computer.program, "get_insights", json!({}))["totals"]["activity"].take();
    assert_eq!(activity, json!({ "views": 200, "engagements": 11 }), "the older post gained nothing");
}
