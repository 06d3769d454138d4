//! What a network does not tell is not guessed at: a person is asked, and nothing goes out twice.

use std::time::Duration;

use engine::ports::Clock;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use testkit::inside::Inside;
use testkit::people::unique;
use testkit::{Fault, Mastodon, Proxy, until};

use crate::ada::{self, LONG};
use crate::computer::Computer;
use crate::servers_or_skip;

/// Ada's laptop with her Mastodon account behind a proxy, inside the test so that its clock can be set.
struct Scene {
    laptop: Computer,
    proxy: Proxy,
    account: String,
    words: String,
}

impl Scene {
    fn new(mastodon: &Mastodon) -> Self {
        let proxy = mastodon.behind_a_proxy();
        let laptop = Computer::new();
        ada::set_up(&laptop, &proxy.url());
        let request = ada::mastodon_request(&proxy.url(), None);
        let account = ada::connect_in_browser(&laptop, request, "ada", "").unwrap();
        let words = format!("Unsure {} {}", std::process::id(), unique());
        Self { laptop, proxy, account, words }
    }

    fn write(&self) -> String {
        ada::write(&self.laptop, &ada::content(&[&self.words]), &[&self.account])
    }

    fn job(&self, post: &str) -> Value {
        ada::jobs(&self.laptop, post).pop().unwrap()
    }

    /// The send with our words is lost, and nobody can be asked for it until the proxy heals.
    fn lose(&self, fault: Fault) {
        let words = self.words.clone();
        self.proxy.fault(fault, 1, move |asked| asked.line.starts_with("POST") && asked.text.contains(&words));
        let down = Fault::Instead { status: 503, kind: "text/html", body: "<h1>We are down</h1>".to_owned() };
        self.proxy.fault(down, u32::MAX, |asked| asked.line.starts_with("GET"));
    }

    /// The day goes on until the delivery comes to rest.
    fn until_unsure(&self, post: &str) {
        until("the delivery is unsure", LONG, || {
            self.laptop.clock.sleep_through(Duration::from_secs(60));
            let state = self.job(post)["state"].clone();
            assert_ne!(state, "published");
            (state == "unsure").then_some(())
        });
    }
}

#[test]
#[ignore = "full suite"]
fn after_its_hour_mastodons_key_protects_no_more_and_ada_is_asked() {
    let Some(mastodon) = ada::own_mastodon() else { return };
    let scene = Scene::new(&mastodon);
    scene.lose(Fault::NeverArrives);
    let post = scene.write();
    ada::schedule(&scene.laptop, &post, 2).unwrap();
    until("the network was asked once", LONG, || (scene.job(&post)["lookups"] == 1).then_some(()));
    scene.laptop.clock.sleep_through(Duration::from_secs(2 * 3600));
    scene.proxy.heal();
    scene.until_unsure(&post);
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 0, "it is not sent again by itself");
    scene.laptop.ground.desktop.titles_with("Did this post go out?");
    let today = scene.laptop.call("get_today", json!({})).unwrap();
    let sentence = today["trouble"][0]["sentence"].as_str().unwrap().to_owned();
    assert!(sentence.contains("could post it twice"), "{sentence}");

    // Ada looks at her profile, sees nothing, and decides
    let decision = json!({ "job": scene.job(&post)["id"], "decision": { "decision": "publish_now" } });
    scene.laptop.call("decide_job", decision).unwrap();
    ada::until_status(&scene.laptop, &post, "published");
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 1);
    scene.laptop.end();
}

#[test]
fn a_repeat_that_waited_until_the_key_was_forgotten_is_not_sent() {
    let Some(mastodon) = ada::own_mastodon() else { return };
    let scene = Scene::new(&mastodon);
    scene.lose(Fault::NeverArrives);
    let post = scene.write();
    ada::schedule(&scene.laptop, &post, 2).unwrap();
    until("the network was asked once", LONG, || (scene.job(&post)["lookups"] == 1).then_some(()));
    // Ada pauses before the network can be asked again; it shows nothing, and the repeat would be safe now
    scene.laptop.call("set_publishing", json!({ "paused": true })).unwrap();
    scene.proxy.heal();
    until("it may be repeated", LONG, || {
        let job = scene.job(&post);
        // only up to the next question: on a busy machine the answer may take longer than the hour of the key
        if let Some(at) = job["not_before"].as_str().and_then(|at| at.parse::<Timestamp>().ok())
            && let Ok(left) = Duration::try_from(at.duration_since(scene.laptop.clock.now()))
        {
            scene.laptop.clock.sleep_through(left);
        }
        assert_ne!(job["state"], "unsure", "{job}");
        (job["state"] == "prepared").then_some(())
    });
    scene.laptop.clock.sleep_through(Duration::from_secs(2 * 3600));
    scene.laptop.call("set_publishing", json!({ "paused": false })).unwrap();
    scene.until_unsure(&post);
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 0);
    scene.laptop.end();
}

#[test]
fn a_server_that_stays_down_after_it_committed_makes_ada_look_herself() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    scene.lose(Fault::AnswerLost);
    let post = scene.write();
    ada::schedule(&scene.laptop, &post, 2).unwrap();
    // time must not pass faster before the post was sent, or it is missed instead
    until("the network was asked", LONG, || (scene.job(&post)["lookups"].as_u64() > Some(0)).then_some(()));
    scene.until_unsure(&post);
    let found = mastodon.statuses_with(&scene.words);
    assert_eq!(found.len(), 1);
    scene.proxy.heal();
    let there = json!({ "decision": "it_is_there", "url": found[0]["url"] });
    scene.laptop.call("decide_job", json!({ "job": scene.job(&post)["id"], "decision": there })).unwrap();
    ada::until_status(&scene.laptop, &post, "published");
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 1);
    scene.laptop.end();
}

#[test]
#[ignore = "full suite"]
fn a_clock_set_back_pauses_publishing_until_ada_has_looked() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    let post = scene.write();
    ada::schedule(&scene.laptop, &post, 3600).unwrap();
    scene.laptop.clock.set_by(SignedDuration::from_hours(-3));
    let publishing = || scene.laptop.call("get_program", json!({})).unwrap()["publishing"].clone();
    until("the jump is noticed", LONG, || (publishing()["state"] == "clock_jumped").then_some(()));
    assert_eq!(scene.laptop.ground.desktop.titles_with("Publishing is paused").len(), 1);
    assert_eq!(scene.job(&post)["state"], "scheduled");

    // Ada resumes, and once more after the time service corrected the clock; the post goes out at its time
    scene.laptop.call("set_publishing", json!({ "paused": false })).unwrap();
    assert_eq!(publishing()["state"], "running");
    scene.laptop.clock.set_by(SignedDuration::from_hours(3));
    until("the correction is noticed", LONG, || (publishing()["state"] == "clock_jumped").then_some(()));
    scene.laptop.call("set_publishing", json!({ "paused": false })).unwrap();
    assert_eq!(publishing()["state"], "running");
    scene.laptop.clock.sleep_through(Duration::from_secs(3580));
    ada::until_status(&scene.laptop, &post, "published");
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 1);
    scene.laptop.end();
}

#[test]
fn a_laptop_that_slept_too_long_has_missed_the_post_and_says_so() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    let post = scene.write();
    ada::schedule(&scene.laptop, &post, 600).unwrap();
    scene.laptop.clock.sleep_through(Duration::from_secs(8 * 3600));
    ada::until_status(&scene.laptop, &post, "missed");
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 0);
    assert_eq!(scene.laptop.ground.desktop.titles_with("A post was not sent").len(), 1);
    let decision = json!({ "job": scene.job(&post)["id"], "decision": { "decision": "publish_now" } });
    scene.laptop.call("decide_job", decision).unwrap();
    ada::until_status(&scene.laptop, &post, "published");
    assert_eq!(mastodon.statuses_with(&scene.words).len(), 1);
    scene.laptop.end();
}

#[test]
fn a_clock_that_is_wrong_from_the_start_sends_nothing_until_ada_has_looked() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    let post = scene.write();
    ada::schedule(&scene.laptop, &post, 120).unwrap();
    let Scene { laptop: Computer { app, ground, clock, folder }, proxy, words, .. } = scene;
    app.end();
    clock.sleep_through(Duration::from_secs(125));
    proxy.fault(Fault::Dated("Sun, 22 Nov 2020 13:00:00 GMT"), u32::MAX, |asked| asked.line.starts_with("HEAD"));

    let laptop = Inside::start(folder.path(), &ground, &clock).unwrap();
    laptop.call("unlock_vault", json!({ "passphrase": ada::PASSPHRASE })).unwrap();
    let told = || ground.desktop.bodies().iter().any(|body| body.contains("may be off by"));
    until("Ada is told", LONG, || told().then_some(()));
    assert_eq!(laptop.call("get_program", json!({})).unwrap()["publishing"]["state"], "clock_jumped");
    assert_eq!(ada::jobs(&laptop, &post)[0]["state"], "scheduled");
    laptop.call("set_publishing", json!({ "paused": false })).unwrap();
    ada::until_status(&laptop, &post, "published");
    assert_eq!(mastodon.statuses_with(&words).len(), 1);
    laptop.end();
}
