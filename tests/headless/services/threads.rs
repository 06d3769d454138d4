//! Threads and first comments, which a service takes in one request.

use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::Fault;
use testkit::services::{PostState, ServicePost, ServiceServer};

use super::Fixture;
use crate::ada;
use crate::teams::{Laptop, joins};

fn thread() -> Value {
    let mut content = ada::content(&["Rye is back", "So is spelt"]);
    content["first_comment"] = json!("Order by Friday");
    content
}

fn texts(post: &ServicePost) -> Vec<&str> {
    std::iter::once(&post.text).chain(post.later_parts.iter().map(|part| &part.text)).map(String::as_str).collect()
}

#[track_caller]
fn assert_sent_once(server: &ServiceServer) {
    let posts = server.posts();
    assert_eq!(posts.iter().map(texts).collect::<Vec<_>>(), [["Rye is back", "So is spelt", "Order by Friday"]]);
}

fn decide(f: &Fixture, job: &Value, decision: &Value) {
    f.ask("decide_job", json!({ "job": job["id"], "decision": decision }));
}

#[test]
fn threads_and_first_comments_go_out_with_their_files() {
    for service in Service::ALL {
        let f = Fixture::new(service);
        f.server.state().channels = service.networks().collect();
        f.ask("save_bucket", f.server.bucket());
        let image = f.image();
        for network in [Network::X, Network::Threads, Network::LinkedIn, Network::Instagram, Network::Facebook] {
            let mut content = thread();
            content["parts"][0]["images"] = json!([image]);
            content["parts"][1]["images"] = json!([image, image]);
            let mut expected = vec![("So is spelt", 2), ("Order by Friday", 0)];
            if !network.has_threads() {
                content["parts"].as_array_mut().unwrap().pop();
                expected.remove(0);
            }
            f.ends(&f.send(&f.connect(network), &content), "published");
            let post = f.server.posts().pop().unwrap();
            let later: Vec<_> = post.later_parts.iter().map(|part| (part.text.as_str(), part.files.len())).collect();
            assert_eq!((post.text.as_str(), post.files.len(), later), ("Rye is back", 1, expected));
            assert!(post.later_parts.iter().all(|part| !part.files.contains(&post.files[0])), "{post:?}");
        }
        assert_eq!(f.server.posts().len(), 5);
        // Prism takes long to start
        if service == Service::Buffer || suite::is_full() {
            assert_eq!(f.server.objections().unwrap_or_default(), [""; 0]);
        }
    }
}

#[test]
fn a_thread_goes_out_once_although_the_answer_is_lost() {
    for service in Service::ALL {
        let f = Fixture::new(service);
        let lost = f.server.proxy.fault(Fault::AnswerLost, 1, |asked| asked.text.contains("spelt"));
        f.ends(&f.send(&f.connect(Network::X), &thread()), "published");
        assert_eq!(lost.count(), 1);
        assert_sent_once(&f.server);
    }
}

#[test]
fn marking_a_thread_as_posted_settles_all_of_it() {
    let f = Fixture::new(Service::Buffer);
    f.server.state().later_parts = Some(PostState::Failed);
    let post = f.send(&f.connect(Network::X), &thread());
    f.job_when(&post, |job| job["state"] == "reconciling" || job["state"] == "unsure");
    f.pass(180);
    let job = f.ends(&post, "unsure");
    assert!(job["cannot_confirm"].as_str().unwrap().contains("part of it may be live"), "{job}");
    decide(&f, &job, &json!({ "decision": "it_is_there", "url": "" }));
    f.ends(&post, "published");
    assert_sent_once(&f.server);
}

#[test]
fn a_thread_that_fails_halfway_is_reported_and_never_sent_again() {
    for is_handed_over in [false, true] {
        let f = Fixture::new(Service::Postiz);
        let account = f.connect(Network::X);
        f.server.state().later_parts = Some(PostState::Queued);
        let post = if is_handed_over {
            let post = hand_over(&f, &account);
            give_up(&f);
            f.pass(2_000);
            post
        } else {
            // Postiz lists it as published already
            let post = f.send(&account, &thread());
            f.job_when(&post, |job| job["state"] == "reconciling" && job["lookups"] != 0);
            give_up(&f);
            f.pass(180);
            post
        };
        let job = f.ends(&post, "refused");
        assert!(job["reason"]["detail"].as_str().unwrap().contains("the rest may be missing"), "{job}");
        assert!(job["parts"][0]["remote"]["url"].as_str().unwrap().starts_with("https://x.example/"), "{job}");
        decide(&f, &job, &json!({ "decision": "publish_now" }));
        f.ends(&post, "refused");
        assert_sent_once(&f.server);
    }
}

/// The later parts have failed, and Postiz's retries are over.
fn give_up(f: &Fixture) {
    let mut state = f.server.state();
    state.later_parts = Some(PostState::Failed);
    state.posts[0].due_at = domain::job::plus(testkit::scripted::now(), -22 * 60);
}

#[test]
fn a_thread_is_not_reported_as_broken_while_postiz_retries_it() {
    let f = Fixture::new(Service::Postiz);
    f.server.state().later_parts = Some(PostState::Failed);
    f.server.state().was_retried = true;
    let post = f.send(&f.connect(Network::X), &thread());
    f.job_when(&post, |job| job["state"] == "reconciling" && job["lookups"] != 0);
    f.server.state().later_parts = None;
    f.pass(16 * 60);
    f.ends(&post, "published");
    assert_sent_once(&f.server);
}

/// Returns the post once the service has published its first part.
fn hand_over(f: &Fixture, account: &str) -> String {
    let post = f.schedule(account, &thread());
    f.ask("set_remote_scheduling", json!({ "account": account, "enabled": true }));
    for _ in 0..2 {
        f.ask("sync_remote_schedule", json!({}));
    }
    f.job_when(&post, |job| job["remote_copy"]["id"].is_string());
    f.server.state().posts[0].state = PostState::Published;
    post
}

#[test]
fn a_thread_is_handed_over_once_although_the_answer_is_lost() {
    for service in Service::ALL {
        let f = Fixture::new(service);
        let lost = f.server.proxy.fault(Fault::AnswerLost, 1, |asked| asked.text.contains("spelt"));
        let post = hand_over(&f, &f.connect(Network::X));
        f.pass(2_000);
        f.ends(&post, "published");
        assert_eq!(lost.count(), 1);
        assert_sent_once(&f.server);
    }
}

#[test]
fn a_thread_goes_out_once_when_two_members_have_the_key() {
    let Some(team) = testkit::TeamServer::start() else { return };
    let [owner, colleague] = ["Ada", "Ben"].map(|name| Laptop::new(name, &team));
    owner.registers(&team);
    owner.ask("found_team", json!({ "server": team.origin, "name": "Bakery" }));
    colleague.registers(&team);
    joins(&owner, &colleague, &team, "administrator");
    let postiz = ServiceServer::start(Service::Postiz);
    let [account, same] = [&owner, &colleague].map(|laptop| {
        super::allow(laptop, &postiz);
        laptop.settles();
        let account = laptop.ask("connect_service", postiz.connection(&[Network::X]))[0]["account"].take();
        laptop.settles();
        account
    });
    assert_eq!(account, same);
    let lost = postiz.proxy.fault(Fault::AnswerLost, 1, |asked| asked.text.contains("spelt"));
    let post = ada::write(&colleague, &thread(), &[account.as_str().unwrap()]);
    let read = colleague.ask("get_post", json!({ "post": post }))["post"]["version"].take();
    colleague.ask("publish_now", json!({ "post": post, "read": read }));
    for laptop in [&colleague, &owner] {
        laptop.settles();
        ada::until_status(laptop, &post, "published");
    }
    assert_eq!(lost.count(), 1);
    assert_sent_once(&postiz);
}
