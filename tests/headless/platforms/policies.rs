//! LinkedIn's retired versions and its callback, Reddit's closing API, and reposts from several X accounts.

use std::io::{Read as _, Write as _};
use std::time::Duration;

use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::platforms::{self, Platform};
use testkit::services::ServiceServer;
use testkit::{Fault, until};

use super::Studio;
use crate::ada::{self, LONG};

fn set_versions(linkedin: &Platform, day: &str, active: &[&'static str]) {
    let mut state = linkedin.state();
    state.versions = Some((format!("{day}T12:00:00Z").parse().unwrap(), active.to_vec()));
    state.requests.clear();
}

#[test]
#[ignore = "full suite"]
fn a_post_goes_out_once_after_linkedin_retires_its_version() {
    let (studio, linkedin) = (Studio::new(), Platform::start(Network::LinkedIn));
    // a profile, because nothing but its posts uses the versioned API
    let account = studio.sign_in(&linkedin, "member").1["account"].as_str().unwrap().to_owned();
    for (day, active, text, attempts) in [
        ("2040-08-31", &["204006", "204007"][..], "Last month's", 2),
        ("2040-09-01", &["204007", "204008"], "Remembered", 1),
        ("2044-01-02", &["204311"], "A skipped month", 3),
    ] {
        set_versions(&linkedin, day, active);
        studio.publish(&account, text, &[], json!({}), "");
        let sent = linkedin.state().requests.iter().filter(|request| request.path() == "/rest/posts").count();
        assert_eq!((linkedin.posts_with(text).len(), sent), (1, attempts), "{text}");
    }
    set_versions(&linkedin, "2046-03-31", &["204602"]);
    studio.publish(&account, "With a photo", &[studio.image(1)], json!({}), "");

    set_versions(&linkedin, "2048-03-01", &[]);
    let post = studio.write(&account, "No version", &[], json!({}), "");
    studio.send(&post);
    assert!(studio.settled(&post)["reason"].to_string().contains("Update Sendoff"));
}

#[test]
fn a_lost_answer_under_the_new_version_is_not_sent_again() {
    let (studio, linkedin) = (Studio::new(), Platform::start(Network::LinkedIn));
    let account = studio.sign_in(&linkedin, "member").1["account"].as_str().unwrap().to_owned();
    set_versions(&linkedin, "2040-08-31", &["204006", "204007"]);
    let seen = std::sync::atomic::AtomicBool::new(false);
    let lost = linkedin.proxy.fault(Fault::AnswerLost, 1, move |asked| {
        asked.line.contains("POST /rest/posts") && seen.swap(true, std::sync::atomic::Ordering::Relaxed)
    });
    let post = studio.write(&account, "Rye", &[], json!({}), "");
    studio.send(&post);
    until("the answer is lost", LONG, || (ada::jobs(&studio.app, &post)[0]["state"] == "reconciling").then_some(()));
    until("the user is asked", LONG, || {
        studio.clock.sleep_through(Duration::from_secs(30));
        (ada::jobs(&studio.app, &post)[0]["state"] == "unsure").then_some(())
    });
    assert_eq!((lost.count(), linkedin.posts_with("Rye").len()), (1, 1));
}

#[test]
fn linkedin_calls_back_to_localhost_and_older_keys_keep_their_url() {
    let (studio, linkedin) = (Studio::new(), Platform::start(Network::LinkedIn));
    super::set_up(&studio.app, &linkedin);
    let start = || {
        let flow = studio.ask("start_connect", json!({ "network": "linkedin" }));
        let url = flow["url"].as_str().unwrap();
        (platforms::approve(url), domain::network::app::expects_paste(Network::LinkedIn, url), flow["flow"].clone())
    };
    let (back, is_pasted, _) = start();
    assert!(is_pasted && back.starts_with("https://localhost/callback?"), "{back}");

    let (mut keys, port) = (linkedin.keys(), testkit::servers::free_port());
    for url in ["http://localhost:80/callback", "http://localhost:4000/other", "http://bakery.example:4000/callback"] {
        keys["callback_url"] = json!(url);
        assert_eq!(studio.app.call("save_app_keys", keys.clone()).unwrap_err().code, "bad_request", "{url}");
    }
    keys["callback_url"] = json!(format!("http://localhost:{port}/callback"));
    studio.ask("save_app_keys", keys);
    let (back, is_pasted, flow) = start();
    assert!(!is_pasted);
    let path = back.strip_prefix(&format!("http://localhost:{port}")).unwrap();
    let mut browser = std::net::TcpStream::connect(("127.0.0.1", port)).unwrap();
    browser.write_all(format!("GET {path} HTTP/1.1\r\nhost: localhost:{port}\r\n\r\n").as_bytes()).unwrap();
    browser.read_exact(&mut [0; 12]).unwrap();
    until("it is connected", LONG, || {
        (studio.ask("connect_progress", json!({ "flow": flow }))["state"] == "done").then_some(())
    });
}

#[test]
fn reddits_posts_become_manual_after_its_access_has_ended() {
    let (studio, reddit, postiz) =
        (Studio::new(), Platform::start(Network::Reddit), ServiceServer::start(Service::Postiz));
    crate::services::allow(&studio.app, &postiz);
    postiz.state().channels = vec![Network::Reddit];
    let through = studio.ask("connect_service", postiz.connection(&[Network::Reddit]))[0]["account"].take();
    let accounts = [studio.connect(&reddit), through.as_str().unwrap().to_owned()];
    let write = |account: &String| {
        studio.write(account, "Rye\nFresh today", &[], json!({ "reddit": { "subreddit": "Breadit" } }), "")
    };
    let warnings = |post: &str| studio.ask("check_policies", json!({ "post": post }));
    let posts = accounts.each_ref().map(write);
    for post in &posts {
        assert!(warnings(post)[0]["message"].as_str().unwrap().contains("12 January 2027"));
        ada::schedule(&studio.app, post, 1_800).unwrap();
    }
    studio.ask("set_remote_scheduling", json!({ "account": through, "enabled": true }));
    studio.ask("sync_remote_schedule", json!({}));
    assert_eq!(postiz.posts().len(), 1);

    reddit.state().is_revoked = true;
    let stuck = write(&accounts[0]);
    studio.send(&stuck);
    until("the post waits for a login", LONG, || {
        let is_signed_out = studio.ask("list_accounts", json!({})).to_string().contains("reconnect_needed");
        (is_signed_out && ada::jobs(&studio.app, &stuck)[0]["state"] == "scheduled").then_some(())
    });
    assert!(studio.ask("check_connection", json!({ "account": accounts[0] })).to_string().contains("12 January 2027"));
    for account in &accounts {
        studio.ask("switch_to_manual", json!({ "account": account }));
    }
    studio.clock.sleep_through(Duration::from_secs(1_801));
    for post in posts.iter().chain([&stuck]) {
        ada::until_status(&studio.app, post, "your_turn");
        assert_eq!(warnings(post), json!([]));
    }
    assert_eq!((postiz.posts().len(), reddit.posts_with("Rye").len()), (0, 0));
}

#[test]
fn a_second_x_account_is_warned_before_it_reposts() {
    let (studio, x) = (Studio::new(), testkit::x::X::start());
    ada::change_settings(&studio.app, |settings| x.point_at(settings));
    studio.ask("save_app_keys", x.keys());
    let shop = ada::connect_in_browser(&studio.app, json!({ "network": "x" }), testkit::x::USERNAME, "").unwrap();
    let cafe = ada::add_manual(&studio.app, "x", "cafe");
    let policy = |request: Value| studio.ask("check_policies", request)[0]["policy"].clone();
    let plan = |by: Value| json!({ "x": { "repost_by": by, "repost_minutes": 120 } });
    let both = studio.write(&shop, "Spelt", &[], plan(json!([shop, cafe])), "");
    assert_eq!(policy(json!({ "post": both })), "same_repost");

    let post = studio.publish(&shop, "Rye", &[], plan(json!([shop])), "");
    let link = format!("https://twitter.com/any/status/{}?s=20", x.posts_with("Rye")[0].id);
    let other = "https://x.com/mill/status/5";
    for (repost, is_warned) in [
        (json!({ "post": post, "accounts": [cafe] }), true),
        (json!({ "link": link, "accounts": [cafe] }), true),
        (json!({ "link": other, "accounts": [shop, cafe] }), true),
        (json!({ "link": other, "accounts": [cafe] }), false),
        (json!({ "post": post, "accounts": [shop] }), false),
    ] {
        assert_eq!(policy(json!({ "repost": repost })) == "same_repost", is_warned, "{repost}");
    }
}
