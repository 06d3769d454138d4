//! Saved searches and competitors.

use serde_json::{Value, json};
use testkit::app_view::RealNetwork;
use testkit::http::{client, json as answer};
use testkit::people::unique;
use testkit::servers::exceptions;
use testkit::{BlueskyPerson, Fault, Mastodon, Pds, Proxy, TeamServer, until, until_is};

use super::{Computer, ask, collect, texts};
use crate::ada::{self, LONG, Program};
use crate::servers_or_skip;
use crate::teams::{PATIENCE, bakery};

/// Null while there is no saved search.
fn search(program: &impl Program) -> Value {
    ask(program, "run_searches", json!({}))[0].clone()
}

fn competitors(program: &impl Program) -> Value {
    ask(program, "collect_competitors", json!({}))["competitors"].take()
}

fn assert_says(sentence: &Value, words: &str) {
    assert!(sentence.as_str().is_some_and(|sentence| sentence.contains(words)), "{sentence}");
}

fn on_bluesky(pds: &str, plc: &str, [own, rival]: &[BlueskyPerson; 2]) {
    let computer = Computer::new();
    let (program, servers) = (&computer.program, [exceptions(pds), exceptions(plc)].concat());
    let settings = json!({ "private_servers": servers, "plc_directory": plc, "bluesky_server": pds });
    ask(program, "change_settings", json!({ "settings": settings }));
    ada::connect_bluesky(program, own);
    let brand = format!("Ryeworks{}", unique());
    let post = |person: &BlueskyPerson, text: &str| person.creates("app.bsky.feed.post", json!({ "text": text }));
    post(own, &format!("We are {brand}"));
    let mention = format!("<b>Better</b> than {brand}");
    let liked = post(rival, &mention);
    post(rival, "Closed today");
    own.creates("app.bsky.feed.like", json!({ "subject": { "uri": liked["uri"], "cid": liked["cid"] } }));
    own.creates("app.bsky.graph.follow", json!({ "subject": rival.did }));

    for handle in [format!("https://bsky.app/profile/{}", rival.handle), format!("@{}", rival.handle)] {
        ask(program, "add_competitor", json!({ "handle": handle }));
    }
    let figures = json!({
        "followers": 1, "follower_change": null, "posts": 2, "engagements": 1,
        "engagements_per_post": 0.5, "per_thousand_followers": 500.0,
    });
    // a real AppView indexes in the background
    until_is("the rival's figures", &figures, LONG, || competitors(program)[0]["figures"].take());
    ask(program, "save_search", json!({ "query": brand }));
    let found = search(program);
    assert_eq!((texts(&found["results"]), &found["problems"]), (vec![mention.as_str()], &json!([])));
    collect(program);

    let computer = computer.restart(|_, _| {});
    assert_eq!(ask(&computer.program, "list_searches", json!({})), json!([found]));
    let compared = ask(&computer.program, "compare_competitors", json!({ "days": 365 }));
    assert_eq!((&compared["accounts"][0]["figures"]["posts"], &compared["competitors"][1]), (&json!(1), &Value::Null));
    assert_eq!(texts(&compared["competitors"][0]["top_posts"]), [&mention, "Closed today"]);
    assert!(compared["competitors"][0]["posts_since"].is_string());
}

#[test]
fn bluesky_is_searched_and_compared() {
    let (pds, _) = servers_or_skip!();
    let people = ["ada", "mill"].map(|name| BlueskyPerson::new(pds, name));
    pds.app_view.indexes(&people.each_ref());
    on_bluesky(&pds.url, &pds.plc, &people);
}

#[test]
#[ignore = "full suite"]
fn the_real_app_view_is_searched_and_compared() {
    let Some(network) = RealNetwork::start() else { return };
    on_bluesky(&network.pds, &network.plc, &["ada", "mill"].map(|name| BlueskyPerson::at(&network.pds, name)));
}

fn on_mastodon(pds: &Pds, mastodon: &Mastodon) -> (Computer, Proxy) {
    let (computer, proxy) = (Computer::new(), mastodon.behind_a_proxy());
    ada::allow(&computer.program, pds, &proxy.url());
    ada::connect_in_browser(&computer.program, ada::mastodon_request(&proxy.url(), None), "ada", "").unwrap();
    (computer, proxy)
}

fn toot(mastodon: &Mastodon, name: &str, text: &str, visibility: &str) {
    let request = client().post(format!("{}/api/v1/statuses", mastodon.url)).bearer_auth(format!("{name}_token"));
    answer(request.json(&json!({ "status": text, "visibility": visibility })));
}

fn fail_once(proxy: &Proxy, path: &'static str, status: u16, error: &str) {
    let fault = Fault::Instead { status, kind: "application/json", body: json!({ "error": error }).to_string() };
    proxy.fault(fault, 1, move |asked| asked.line.contains(path));
}

#[test]
fn a_mastodon_search_finds_public_text_and_hashtags_and_outlasts_failures() {
    let (pds, mastodon) = servers_or_skip!();
    let ((computer, proxy), number) = (on_mastodon(pds, mastodon), unique());
    let (program, brand, tag) = (&computer.program, format!("Rye {number}"), format!("#rye{number}"));
    toot(mastodon, "ben", &brand, "public");
    toot(mastodon, "ben", &format!("@ada between us: {brand}"), "direct");
    toot(mastodon, "ada", &format!("We are {brand}"), "public");
    ask(program, "save_search", json!({ "query": brand }));
    assert_eq!(texts(&search(program)["results"]), [&brand]);
    toot(mastodon, "ben", &tag, "public");
    let results = search(program)["results"].take();
    assert_eq!(texts(&results), [&tag, &brand]);
    assert_eq!([&results[0]["new"], &results[1]["new"]], [true, false]);

    fail_once(&proxy, "/v2/search", 200, "not a result");
    let failed = search(program);
    assert_says(&failed["problems"][0], "couldn’t be read");
    assert_eq!(failed["results"], results);
    fail_once(&proxy, "/v2/search", 403, "This action is outside the authorized scopes");
    let partial = search(program);
    assert_says(&partial["problems"][0], "Only the hashtag");
    assert_eq!(texts(&partial["results"]), [&tag]);
    fail_once(&proxy, "/timelines/tag", 429, "Too many requests");
    for _ in 0..2 {
        assert_says(&search(program)["problems"][0], "rate limit");
    }
}

#[test]
fn a_mastodon_competitor_that_fails_keeps_its_figures_and_stops_no_other() {
    let (pds, mastodon) = servers_or_skip!();
    let (computer, proxy) = on_mastodon(pds, mastodon);
    let program = &computer.program;
    toot(mastodon, "ben", "Our mill is open", "public");
    let [_, ben] = ["nobody", "ben"]
        .map(|name| ask(program, "add_competitor", json!({ "handle": format!("{}/@{name}", proxy.url()) })));
    let read = competitors(program);
    assert_says(&read[0]["problem"], "wasn’t found");
    assert!(read[0]["figures"]["posts"].is_null() && read[1]["figures"]["posts"].as_u64() > Some(0), "{read}");

    let removed = ask(program, "delete_competitor", json!({ "competitor": ben["competitor"] }));
    ask(program, "undo", json!({ "undo": removed["undo"] }));
    fail_once(&proxy, "acct=ben", 502, "Bad gateway");
    let failed = competitors(program);
    assert_says(&failed[1]["problem"], "couldn’t be read");
    assert_eq!(failed[1]["figures"], read[1]["figures"]);
}

#[test]
#[ignore = "full suite"]
fn a_team_shares_its_searches_and_a_member_without_a_login_is_told() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    ada.ask("save_search", json!({ "query": "rye" }));
    ada.settles();
    let shared = until("Ben has the search", PATIENCE, || {
        ben.ask("sync_now", json!({}));
        Some(search(&ben)).filter(Value::is_object)
    });
    assert_says(&shared["problems"][0], "on this computer");
    assert_eq!(ben.call("delete_search", json!({ "search": shared["id"] })).unwrap_err().code, "rejected");
}
