//! Other users like, repost and answer a post on a real PDS.

use jiff::SignedDuration;
use serde_json::{Value, json};
use testkit::app_view::RealNetwork;
use testkit::servers::exceptions;
use testkit::{BlueskyPerson, scripted, until};

use super::{Computer, ask, collect, counts, history, notes, publish, texts};
use crate::ada::{self, LONG};
use crate::servers_or_skip;

fn people(pds: &str) -> [BlueskyPerson; 3] {
    ["ada", "ben", "cleo"].map(|name| BlueskyPerson::at(pds, name))
}

fn deletes(person: &BlueskyPerson, uri: &Value) {
    let mut path = uri.as_str().unwrap().rsplit('/');
    let body = json!({ "repo": person.did, "rkey": path.next(), "collection": path.next() });
    person.does("com.atproto.repo.deleteRecord", &body);
}

fn counts_are_exact(pds: &str, plc: &str, [author, ben, cleo]: &[BlueskyPerson; 3]) {
    let computer = Computer::new();
    let program = &computer.program;
    let mut settings = ask(program, "get_program", json!({}))["settings"].take();
    settings["private_servers"] = json!([exceptions(pds), exceptions(plc)].concat());
    (settings["plc_directory"], settings["bluesky_server"]) = (json!(plc), json!(pds));
    ask(program, "change_settings", json!({ "settings": settings }));
    for (days, text) in [(100, "Too old"), (3, "Made elsewhere")] {
        let at = scripted::now() - SignedDuration::from_hours(24 * days);
        author.creates("app.bsky.feed.post", json!({ "text": text, "createdAt": format!("{at:.3}") }));
    }
    let account = ada::connect_bluesky(program, author);
    let (post, remote) = publish(program, &account, "Rye is back.");

    let subject = json!({ "uri": remote["id"], "cid": remote["cid"] });
    let [like, _] = [ben, cleo].map(|person| person.creates("app.bsky.feed.like", json!({ "subject": subject })));
    cleo.creates("app.bsky.feed.repost", json!({ "subject": subject }));
    ben.creates(
        "app.bsky.feed.post",
        json!({ "text": "<b>At last</b> 🍞", "reply": { "root": subject, "parent": subject } }),
    );
    ben.creates("app.bsky.graph.follow", json!({ "subject": author.did }));
    // a real AppView indexes in the background
    let collected = |what: &str, is_there: &dyn Fn(&Value) -> bool| {
        until(what, LONG, || Some(collect(program)).filter(|collection| is_there(collection)))
    };
    let insights = || ask(program, "get_insights", json!({ "days": 365 }));
    let state = collected("all is counted", &|_: &Value| {
        counts(&history(program, &post)) == [Some(2), Some(1), Some(1)] && insights()["totals"]["followers"] == 1
    });
    assert_eq!(notes(&state), [""; 0], "{state}");
    let read = history(program, &post);
    assert_eq!(texts(&read["replies"]), ["<b>At last</b> 🍞"]);
    assert!(
        read["replies"][0]["url"].as_str().unwrap().starts_with(&format!("https://bsky.app/profile/{}/post/", ben.did))
    );
    let all = insights();
    assert_eq!(texts(&all["posts"]), ["Rye is back.", "Made elsewhere"]);
    assert_eq!((&all["posts"][0]["post"], &all["posts"][1]["post"]), (&json!(post), &Value::Null));
    let summary = &all["totals"]["summary"];
    assert_eq!(summary["engagements"], 4);
    assert!(summary["figures"]["views"].is_null() && summary["rate_by_views"].is_null(), "{summary}");

    deletes(ben, &like["uri"]);
    collected("a like is taken back", &|_: &Value| counts(&history(program, &post))[0] == Some(1));
    deletes(author, &remote["id"]);
    collected("the deletion is noted", &|state: &Value| notes(state) == ["posts_deleted"]);
    let kept = history(program, &post);
    assert!(kept["result"]["deleted_at"].is_string());
    assert_eq!(counts(&kept), [Some(1), Some(1), Some(1)]);
}

#[test]
#[ignore = "full suite"]
fn counts_are_exact_with_answers_that_follow_the_lexicons() {
    let (pds, _) = servers_or_skip!();
    let people = people(&pds.url);
    pds.app_view.indexes(&people.each_ref());
    counts_are_exact(&pds.url, &pds.plc, &people);
    assert!(pds.app_view.assert_valid_answers() >= 7);
}

#[test]
#[ignore = "full suite"]
fn counts_are_exact_with_the_real_app_view() {
    let Some(network) = RealNetwork::start() else { return };
    counts_are_exact(&network.pds, &network.plc, &people(&network.pds));
}
