//! Never twice, and never silently not: servers that ignore keys, equal posts, posts deleted by their owner, and late posts.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::people::unique;
use testkit::{BlueskyPerson, Fault, HandClock, Mastodon, Proxy, until};

use crate::ada::{self, LONG};
use crate::servers_or_skip;

/// Ada's laptop, with a clock that the test can move and a proxy in front of her Mastodon server.
pub struct Scene {
    pub laptop: Inside,
    pub ground: Ground,
    pub clock: Arc<HandClock>,
    pub proxy: Proxy,
    pub words: String,
    _folder: tempfile::TempDir,
}

pub fn answer(status: u16, body: &Value) -> Fault {
    Fault::Instead { status, kind: "application/json", body: body.to_string() }
}

impl Scene {
    pub fn new(mastodon: &Mastodon) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let (ground, clock) = (Ground::default(), Arc::new(HandClock::real()));
        let proxy = mastodon.behind_a_proxy();
        let laptop = Inside::start(folder.path(), &ground, &clock).unwrap();
        ada::set_up(&laptop, &proxy.url());
        let words = format!("Rye {} {} is back", std::process::id(), unique());
        Self { laptop, ground, clock, proxy, words, _folder: folder }
    }

    pub fn connect_mastodon(&self) -> String {
        ada::connect_in_browser(&self.laptop, ada::mastodon_request(&self.proxy.url(), None), "ada", "").unwrap()
    }

    /// The server says that it is GoToSocial.
    pub fn connect_gotosocial(&self) -> String {
        let source = "https://codeberg.org/superseriousbusiness/gotosocial";
        let instance = answer(200, &json!({ "version": "0.20.0+git-57cb4fe", "source_url": source }));
        self.proxy.fault(instance, u32::MAX, |asked| asked.line.starts_with("GET /api/v2/instance"));
        self.connect_mastodon()
    }

    pub fn send(&self, content: &Value, accounts: &[&str]) -> String {
        let post = ada::write(&self.laptop, content, accounts);
        ada::schedule(&self.laptop, &post, 0).unwrap();
        post
    }

    pub fn job(&self, post: &str) -> Value {
        ada::jobs(&self.laptop, post).pop().unwrap()
    }

    /// The next status meets this fault.
    fn lose(&self, fault: Fault) {
        self.proxy.fault(fault, 1, |asked| asked.line == "POST /api/v1/statuses");
    }

    fn sent(&self) -> usize {
        self.proxy.asked(|asked| asked.line == "POST /api/v1/statuses").len()
    }

    /// Moves the clock from one look-up to the next until the delivery comes to rest.
    fn until_settled(&self, post: &str) -> Value {
        let mut asked = json!(0);
        until("the delivery comes to rest", LONG, || {
            let job = self.job(post);
            if job["state"] == "reconciling" && job["lookups"] != asked {
                asked = job["lookups"].clone();
                self.clock.sleep_through(Duration::from_secs(120));
                // any change wakes the publisher
                self.laptop.call("set_publishing", json!({ "paused": false })).unwrap();
            }
            ["unsure", "published", "refused"].iter().any(|state| job["state"] == *state).then_some(job)
        })
    }
}

#[test]
fn a_server_that_ignores_keys_and_hides_the_post_gets_it_once() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    let account = scene.connect_gotosocial();
    scene.lose(Fault::AnswerLost);
    let ignored = Fault::Altered { from: "idempotency-key", to: "x-ignored-field" };
    scene.proxy.fault(ignored, u32::MAX, |asked| asked.line == "POST /api/v1/statuses");
    scene.proxy.fault(answer(200, &json!([])), u32::MAX, |asked| asked.line.contains("/statuses?"));
    let post = scene.send(&ada::content(&[&scene.words]), &[&account]);
    assert_eq!(scene.until_settled(&post)["state"], "unsure");
    assert_eq!((scene.sent(), mastodon.statuses_with(&scene.words).len()), (1, 1));
    scene.ground.desktop.titles_with("Did this post go out?");
    scene.laptop.end();
}

#[test]
#[ignore = "full suite"]
fn an_equal_post_of_another_delivery_is_not_taken_for_the_lost_one() {
    for (gotosocial, state, count) in [(true, "unsure", 1), (false, "published", 2)] {
        let Some(mastodon) = ada::own_mastodon() else { return };
        let scene = Scene::new(&mastodon);
        let account = if gotosocial { scene.connect_gotosocial() } else { scene.connect_mastodon() };
        let first = scene.send(&ada::content(&[&scene.words]), &[&account]);
        ada::until_status(&scene.laptop, &first, "published");
        scene.lose(Fault::NeverArrives);
        let second = scene.send(&ada::content(&[&scene.words]), &[&account]);
        let job = scene.until_settled(&second);
        assert_eq!(job["state"], state, "{job}");
        assert_ne!(job["parts"][0]["remote"], scene.job(&first)["parts"][0]["remote"]);
        assert_eq!(mastodon.statuses_with(&scene.words).len(), count);
        scene.laptop.end();
    }
}

#[test]
fn a_post_that_its_owner_deleted_on_bluesky_while_the_answer_was_missing_stays_deleted() {
    let (pds, mastodon) = servers_or_skip!();
    let (scene, ada) = (Scene::new(mastodon), BlueskyPerson::new(pds, "ada"));
    let account = ada::connect_bluesky(&scene.laptop, &ada);
    let words = scene.words.clone();
    let lost = pds.proxy.fault(Fault::AnswerLost, 1, move |asked| asked.text.contains(&words));
    // the server cannot be asked until the owner has deleted the post
    let deleted = Arc::new(std::sync::atomic::AtomicBool::new(false));
    let (did, gone) = (ada.did.rsplit(':').next().unwrap().to_owned(), Arc::clone(&deleted));
    pds.proxy.fault(Fault::NeverArrives, u32::MAX, move |asked| {
        asked.line.contains("getRecord") && asked.line.contains(&did) && !gone.load(std::sync::atomic::Ordering::SeqCst)
    });
    let post = scene.send(&ada::content(&[&scene.words]), &[&account]);
    until("the answer is lost", LONG, || (lost.count() == 1).then_some(()));
    let uri = ada.posts_with(&scene.words)[0]["uri"].as_str().unwrap().to_owned();
    let record = json!({ "repo": ada.did, "collection": "app.bsky.feed.post", "rkey": uri.rsplit('/').next() });
    ada.does("com.atproto.repo.deleteRecord", &record);
    deleted.store(true, std::sync::atomic::Ordering::SeqCst);
    ada::until_status(&scene.laptop, &post, "unsure");
    assert_eq!(ada.posts().len(), 0);
    scene.laptop.end();
}

#[test]
fn late_posts_say_that_they_wait_and_can_be_sent_now() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    let account = scene.connect_mastodon();
    for number in 0..3 {
        let post = ada::write(&scene.laptop, &ada::content(&[&format!("{} {number}", scene.words)]), &[&account]);
        ada::schedule(&scene.laptop, &post, 600 + number).unwrap();
    }
    let late = || scene.laptop.call("get_today", json!({})).unwrap()["late"].as_array().unwrap().clone();
    assert_eq!(late().len(), 0);
    scene.clock.sleep_through(Duration::from_secs(700));
    scene.ground.desktop.titles_with("Posts are running late");
    let waiting = late();
    assert_eq!((waiting.len(), mastodon.statuses_with(&scene.words).len()), (2, 1));
    for one in &waiting {
        assert!(one["sentence"].as_str().unwrap().contains("is late"), "{one}");
        let now = json!({ "job": one["job"]["id"], "decision": { "decision": "publish_now" } });
        scene.laptop.call("decide_job", now).unwrap();
        ada::until_status(&scene.laptop, one["line"]["post"].as_str().unwrap(), "published");
    }
    assert_eq!((late().len(), mastodon.statuses_with(&scene.words).len()), (0, 3));
    scene.laptop.end();
}

#[test]
fn a_suspended_account_needs_attention_and_the_servers_reason_is_shown() {
    let (_, mastodon) = servers_or_skip!();
    let scene = Scene::new(mastodon);
    let account = scene.connect_mastodon();
    let reason = "Your login is currently disabled";
    scene.proxy.fault(answer(403, &json!({ "error": reason })), u32::MAX, |asked| asked.line.contains("/api/v1/"));
    let post = scene.send(&ada::content(&[&scene.words]), &[&account]);
    ada::until_status(&scene.laptop, &post, "failed");
    scene.ground.desktop.titles_with("Mastodon refused your account");
    let today = scene.laptop.call("get_today", json!({})).unwrap();
    assert!(today["trouble"][0]["sentence"].as_str().unwrap().contains(reason), "{today}");
    assert_eq!(today["accounts"][0]["id"], account);
    assert_eq!(scene.laptop.call("list_accounts", json!({})).unwrap()[0]["refusal"], reason);

    scene.proxy.heal();
    let view = scene.laptop.call("check_account", json!({ "account": account })).unwrap();
    assert_eq!((&view["account"]["health"]["state"], &view["refusal"]), (&json!("healthy"), &Value::Null));
    scene.laptop.end();
}

#[test]
fn a_deactivated_bluesky_account_needs_attention_and_its_post_waits_until_it_is_back() {
    let (pds, mastodon) = servers_or_skip!();
    let (scene, ada) = (Scene::new(mastodon), BlueskyPerson::new(pds, "ada"));
    let account = ada::connect_bluesky(&scene.laptop, &ada);
    ada.does("com.atproto.server.deactivateAccount", &json!({}));
    let post = scene.send(&ada::content(&[&scene.words]), &[&account]);
    scene.ground.desktop.titles_with("Bluesky refused your account");
    for _ in 0..3 {
        scene.laptop.wait_for_publisher();
        let job = scene.job(&post);
        assert_eq!(job["reason"]["detail"], "the network refuses this account (deactivated)");
        assert_eq!(job["attempt"], 1);
        scene.clock.sleep_through(Duration::from_secs(30));
    }
    let view = &scene.laptop.call("list_accounts", json!({})).unwrap()[0];
    assert_eq!(view["account"]["health"]["state"], "reconnect_needed");
    assert_eq!(view["refusal"], "deactivated");
    assert_eq!(scene.laptop.call("list_overdue", json!({})).unwrap()["deliveries"][0]["cause"], "account_refused");

    scene.laptop.wait_for_publisher();
    ada.does("com.atproto.server.activateAccount", &Value::Null);
    scene.clock.sleep_through(Duration::from_secs(30));
    ada::until_status(&scene.laptop, &post, "published");
    assert_eq!(ada.posts_with(&scene.words).len(), 1);
    assert_eq!(scene.laptop.call("list_accounts", json!({})).unwrap()[0]["account"]["health"]["state"], "healthy");

    ada.is_suspended();
    scene.send(&ada::content(&["Spelt"]), &[&account]);
    let refusal = || scene.laptop.call("list_accounts", json!({})).unwrap()[0]["refusal"].as_str().map(str::to_owned);
    assert_eq!(until("the account is marked", LONG, refusal), "suspended or deleted");
    scene.laptop.end();
}

#[test]
fn a_failed_handle_look_up_is_tried_again_and_one_that_never_works_is_in_the_log() {
    let (pds, mastodon) = servers_or_skip!();
    let (scene, ada) = (Scene::new(mastodon), BlueskyPerson::new(pds, "ada"));
    let (ben, cem) = (BlueskyPerson::new(pds, "ben"), BlueskyPerson::new(pds, "cem"));
    let account = ada::connect_bluesky(&scene.laptop, &ada);
    for (person, times) in [(&ben, 1), (&cem, u32::MAX)] {
        let failed = answer(400, &json!({ "error": "InvalidRequest", "message": "Unable to resolve handle" }));
        let line = format!("resolveHandle?handle={}", person.handle);
        pds.proxy.fault(failed, times, move |asked| asked.line.contains(&line));
    }
    let post = scene.send(&ada::content(&[&format!("Thanks @{} and @{}", ben.handle, cem.handle)]), &[&account]);
    ada::until_status(&scene.laptop, &post, "published");
    let facets = ada.posts()[0]["value"]["facets"].clone();
    assert_eq!((facets.as_array().unwrap().len(), &facets[0]["features"][0]["did"]), (1, &json!(ben.did)));
    let log =
        scene.laptop.call("get_job_log", json!({ "job": scene.job(&post)["id"] })).unwrap()["entries"].to_string();
    assert!(log.contains(&format!("@{} couldn't be looked up", cem.handle)) && !log.contains(&ben.handle), "{log}");
    scene.laptop.end();
}
