//! A desktop and its server that are one version apart, in both directions.
//!
//! Both are today's programs. A proxy changes the version that one computer names.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::{Fault, Proxy, TeamServer, until};

use crate::ada::{self, Program as _};
use crate::on_both;
use crate::teams::{Laptop, PATIENCE, bakery, passes};

/// Stands in everything that Ben writes here, so that his words are told from Ada's.
const BY_BEN: &str = "by Ben";

/// The laptop's program is one version behind from its first request that contains `from`.
fn falls_behind(proxy: &Proxy, laptop: &Laptop, from: &'static str) {
    ada::write(laptop, &ada::content(&["Which computer is this?"]), &[]);
    laptop.settles();
    let push = proxy.asked(|asked| asked.text.contains("Which computer is this?")).pop().unwrap();
    let client: String = push.text.split(r#""client":""#).nth(1).unwrap().chars().take(36).collect();
    let header = |version: u16| -> &'static str { format!("{}: {version}", wire::pull::VERSION_HEADER).leak() };
    let older = Fault::Altered { from: header(wire::MUTATION_VERSION), to: header(wire::MUTATION_VERSION - 1) };
    let is_behind = AtomicBool::new(false);
    proxy.fault(older, u32::MAX, move |asked| {
        let begins = asked.text.contains(from);
        asked.text.contains(&client) && (is_behind.fetch_or(begins, Ordering::SeqCst) || begins)
    });
}

fn until_state(laptop: &Laptop, state: &str, waiting: u64) {
    until(&format!("it says {state} with {waiting} waiting"), PATIENCE, || {
        laptop.ask("sync_now", json!({}));
        let team = laptop.team();
        (team["sync"]["state"] == state && team["waiting_count"] == waiting).then_some(())
    });
}

fn until_delivery(laptop: &Laptop, post: &str, state: &str) {
    until(&format!("the delivery is {state}"), ada::LONG, || {
        laptop.ask("sync_now", json!({}));
        let view = laptop.call("get_post", json!({ "post": post })).ok()?;
        (view["jobs"][0]["state"] == state).then_some(())
    });
}

/// Each outdated computer's owner, and the titles that it holds at a scheduler and as their publisher.
fn outdated(laptop: &Laptop) -> Value {
    let titles = |lines: &Value| Value::from_iter(lines.as_array().unwrap().iter().map(|line| line["title"].clone()));
    let row = |one: &Value| json!([one["person_name"], titles(&one["at_scheduler"]), titles(&one["waiting"])]);
    laptop.ask("list_outdated_computers", json!({})).as_array().unwrap().iter().map(row).collect()
}

/// What waits on one desktop has come to nobody else.
fn has_nothing_of(laptop: &Laptop, post: &str) {
    laptop.settles();
    assert_eq!(laptop.call("get_post", json!({ "post": post })).unwrap_err().code, "not_found");
}

/// Everything is there on both, once, and nobody has to look at anything.
fn all_went_through(ada: &Laptop, ben: &Laptop, posts: &[(String, String)]) {
    for laptop in [ada, ben] {
        for (post, words) in posts {
            laptop.reads(post, words);
        }
    }
    for laptop in [ben, ada] {
        laptop.settles();
        assert_eq!(laptop.team()["attention"], json!([]));
        let filter = json!({ "text": BY_BEN, "statuses": [], "personas": [], "accounts": [] });
        let found = laptop.ask("list_posts", json!({ "filter": filter, "after": null, "limit": 100 }));
        let count = posts.iter().filter(|(_, words)| words.contains(BY_BEN)).count();
        assert_eq!(found["lines"].as_array().unwrap().len(), count);
    }
}

on_both!(a_desktop_that_its_server_no_longer_understands_works_on_until_it_is_updated, |mut server| {
    let proxy = server.moves_behind();
    let (ada, mut ben) = bakery(&server);
    let shared = ada::write(&ada, &ada::content(&["Bread at eight."]), &[]);
    ben.reads(&shared, "Bread at eight.");

    falls_behind(&proxy, &ben, "");
    until_state(&ben, "too_old", 0);
    let own = ada::write(&ben, &ada::content(&["Cake at nine, by Ben"]), &[]);
    until_state(&ben, "too_old", 1);
    // work goes on, on both sides, and over a restart
    ben.writes(&shared, "Bread at eight.", "Bread at eight, by Ben.");
    ada.writes(&shared, "Bread at eight.", "Rye bread at eight.");
    ben.closes();
    ben.opens();
    let more = ada::write(&ben, &ada::content(&["Rolls at ten, by Ben"]), &[]);
    until_state(&ben, "too_old", 3);
    assert_eq!(ben.team()["attention"], json!([]));
    has_nothing_of(&ada, &own);
    assert_eq!(outdated(&ada), json!([["Ben", [], []]]));

    proxy.heal();
    let expected = [
        (own, "Cake at nine, by Ben".to_owned()),
        (shared, "Rye bread at eight, by Ben.".to_owned()),
        (more, "Rolls at ten, by Ben".to_owned()),
    ];
    all_went_through(&ada, &ben, &expected);
});

on_both!(a_newer_desktop_waits_for_its_server, |mut server| {
    let proxy = server.moves_behind();
    let (ada, mut ben) = bakery(&server);
    let stamp = |version: u16| -> &'static str { format!(r#""v":{version},"#).leak() };
    let newer = Fault::Altered { from: stamp(wire::MUTATION_VERSION), to: stamp(wire::MUTATION_VERSION + 1) };
    proxy.fault(newer, u32::MAX, |asked| asked.line.contains("/push") && asked.text.contains(BY_BEN));
    let own = ada::write(&ben, &ada::content(&["Cake at nine, by Ben"]), &[]);
    until_state(&ben, "server_too_old", 1);
    let body = json!({ "code": "not_found", "title": "Not found." }).to_string();
    let unknown = Fault::Instead { status: 404, kind: "application/json", body };
    proxy.fault(unknown, 1, |asked| asked.line.contains("/privacy"));
    assert_eq!(ben.call("get_privacy", json!({})).unwrap_err().code, "server_too_old");
    // what others do still comes, and what waits survives a restart
    let theirs = ada::write(&ada, &ada::content(&["Bread at eight."]), &[]);
    ben.reads(&theirs, "Bread at eight.");
    ben.closes();
    ben.opens();
    let more = ada::write(&ben, &ada::content(&["Rolls at ten, by Ben"]), &[]);
    until_state(&ben, "server_too_old", 2);
    assert_eq!(ben.team()["attention"], json!([]));
    has_nothing_of(&ada, &own);

    proxy.heal();
    let expected = [
        (own, "Cake at nine, by Ben".to_owned()),
        (theirs, "Bread at eight.".to_owned()),
        (more, "Rolls at ten, by Ben".to_owned()),
    ];
    all_went_through(&ada, &ben, &expected);
});

#[test]
fn colleagues_see_which_posts_an_outdated_computer_holds() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let (ada, mut ben) = bakery(&team);
    let network = GoToSocial::start();
    let account = network.connect(|command, body| ada.ask(command, body));
    ada.ask("set_remote_scheduling", json!({ "account": account, "enabled": true }));
    // a scheduler takes no thread
    for texts in [&["Rye"][..], &["Spelt", "and oats"]] {
        ada::schedule(&ada, &ada::write(&ada, &ada::content(texts), &[&account]), 1_800).unwrap();
    }
    until("the post is handed over", PATIENCE, || {
        ada.ask("sync_remote_schedule", json!({}));
        (network.scheduled().len() == 1).then_some(())
    });
    falls_behind(&proxy, &ada, "");
    until_state(&ada, "too_old", 0);
    ben.settles();
    let expected = json!([["Ada", ["Rye"], ["Spelt"]]]);
    assert_eq!(outdated(&ben), expected);

    ben.closes();
    let offline = proxy.unplug();
    ben.opens();
    assert_eq!(outdated(&ben), expected);
    drop(offline);

    proxy.heal();
    ada.settles();
    ben.settles();
    assert_eq!(outdated(&ben), json!([]));
}

/// Ada's laptop sends Ben's post, and is refused when it reports that.
fn refused_after_its_ticket(team: &TeamServer, proxy: &Proxy, network: &GoToSocial) -> (Laptop, Laptop, String) {
    let (ada, ben) = bakery(team);
    ada.ask("change_member", json!({ "person": ben.team()["me"], "role": "administrator", "personas": "all" }));
    let account = network.connect(|command, body| ada.ask(command, body));
    falls_behind(proxy, &ada, r#""mutation":"report""#);
    ben.settles();
    let post = ada::write(&ben, &ada::content(&["Rye is back."]), &[&account]);
    ada::schedule(&ben, &post, 3).unwrap();
    until_delivery(&ada, &post, "published");
    until_state(&ada, "too_old", 1);
    until_delivery(&ben, &post, "sending");
    (ada, ben, post)
}

fn is_published_once_after_the_update(proxy: &Proxy, laptops: [&Laptop; 2], network: &GoToSocial, post: &str) {
    proxy.heal();
    for laptop in laptops {
        laptop.settles();
        until_delivery(laptop, post, "published");
        assert_eq!(laptop.team()["attention"], json!([]));
    }
    assert_eq!(network.thread("Rye"), ["Rye is back."]);
}

#[test]
#[ignore = "full suite"]
fn a_post_whose_sender_is_refused_after_its_ticket_ends_unconfirmed() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let network = GoToSocial::start();
    let (ada, ben, post) = refused_after_its_ticket(&team, &proxy, &network);
    passes(Duration::from_secs(40 * 60), &team, &[&ada, &ben]);
    until_delivery(&ben, &post, "unsure");
    is_published_once_after_the_update(&proxy, [&ada, &ben], &network, &post);
}

#[test]
#[ignore = "full suite"]
fn a_colleague_with_the_login_looks_up_the_post_of_a_refused_sender() {
    let Some((team, proxy)) = TeamServer::start_behind_a_proxy() else { return };
    let network = GoToSocial::start();
    let (ada, ben, post) = refused_after_its_ticket(&team, &proxy, &network);
    network.connect(|command, body| ben.ask(command, body));
    passes(Duration::from_secs(5 * 60), &team, &[&ada, &ben]);
    until_delivery(&ben, &post, "published");
    is_published_once_after_the_update(&proxy, [&ada, &ben], &network, &post);
}
