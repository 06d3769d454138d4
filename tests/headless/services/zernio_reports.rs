//! What Zernio reports around and after a post's time: late deletions, ended logins, long retries and corrections.

use domain::job::plus;
use domain::network::Network;
use serde_json::{Value, json};
use testkit::services::PostState;
use testkit::{Fault, scripted, until};

use super::Fixture;
use super::zernio::{connected, hand_over, requests};
use crate::ada::{self, LONG};

/// Lets time pass in steps until the delivery gets there.
fn after_a_while(f: &Fixture, post: &str, step_s: u64, reached: impl Fn(&Value) -> bool) -> Value {
    until("the delivery gets there", LONG, || {
        f.pass(step_s);
        Some(ada::jobs(&f.app, post).remove(0)).filter(&reached)
    })
}

/// Moves both clocks to `left_s` before the time of the post that was handed over.
fn approach(f: &Fixture, left_s: i64) {
    f.server.state().posts[0].due_at = plus(scripted::now(), left_s);
    f.pass((1_800 - left_s).unsigned_abs());
}

#[test]
fn a_deletion_that_is_confirmed_just_before_the_posts_time_counts() {
    for is_answer_lost in [false, true] {
        let (f, account) = connected(Network::LinkedIn);
        let post = hand_over(&f, &account, &ada::content(&["Tasting at five"]));
        approach(&f, 100);
        f.server.proxy.fault(Fault::AnswerLost, u32::from(is_answer_lost), |asked| asked.line.starts_with("DELETE"));
        f.ask("unschedule_post", json!({ "post": post }));
        f.ask("sync_remote_schedule", json!({}));
        let job = ada::jobs(&f.app, &post).remove(0);
        assert!(job["remote_copy"].is_null() && job["state"] == "cancelled", "{job}");
        assert!(f.server.posts().is_empty());
    }
}

#[test]
fn a_post_that_is_held_for_an_ended_login_is_taken_back_before_reconnecting_publishes_it() {
    let (f, account) = connected(Network::LinkedIn);
    let post = hand_over(&f, &account, &ada::content(&["Today only"]));
    f.server.state().disabled.push(Network::LinkedIn);
    approach(&f, -60);
    f.ask("sync_remote_schedule", json!({}));
    let job = f.ends(&post, "refused");
    assert!(job["reason"]["detail"].as_str().unwrap().contains("Reconnect the account"), "{job}");

    f.server.state().disabled.clear();
    assert!(f.server.posts().is_empty());
    f.ask("decide_job", json!({ "job": job["id"], "decision": { "decision": "publish_now" } }));
    f.ends(&post, "published");
    assert_eq!(f.server.posts().len(), 1);
}

#[test]
#[ignore = "full suite"]
fn a_post_that_zernio_is_still_publishing_is_waited_for_up_to_nine_hours() {
    for ends_well in [true, false] {
        let (f, account) = connected(Network::LinkedIn);
        f.server.state().is_stalled = true;
        let post = f.send(&account, &ada::content(&["Rye"]));
        f.ends(&post, "reconciling");
        f.server.state().posts[0].state = PostState::Sending;
        // more than the twelve look-ups that a network without an answer gets
        for _ in 0..14 {
            let waiting = f.ends(&post, "reconciling");
            f.pass(901);
            f.job_when(&post, |job| job["not_before"] != waiting["not_before"]);
        }
        f.ends(&post, "reconciling");
        if ends_well {
            f.server.state().posts[0].state = PostState::Published;
        }
        let job = after_a_while(&f, &post, 600, |job| job["state"] != "reconciling");
        assert_eq!(job["state"], if ends_well { "published" } else { "unsure" });
        assert_eq!(requests(&f, "POST", "/posts"), 1);
    }
}

#[test]
fn a_link_that_comes_late_is_added() {
    let (f, account) = connected(Network::LinkedIn);
    f.server.state().zernio.lacks_links = true;
    let post = f.send(&account, &ada::content(&["Rye"]));
    assert_eq!(f.ends(&post, "published")["parts"][0]["remote"]["url"], "");
    f.server.state().zernio.lacks_links = false;
    let job = after_a_while(&f, &post, 600, |job| job["parts"][0]["remote"]["url"] != "");
    assert_eq!(job["state"], "published");
    assert!(job["parts"][0]["remote"]["url"].as_str().unwrap().starts_with("https://linkedin.example/"));
}

#[test]
fn a_published_post_that_never_appeared_is_reported_and_can_be_published_again() {
    for (keeps_link, state) in [(true, "unsure"), (false, "refused")] {
        let (f, account) = connected(Network::Facebook);
        let post = hand_over(&f, &account, &ada::content(&["Rye"]));
        approach(&f, -60);
        f.ask("sync_remote_schedule", json!({}));
        f.ends(&post, "published");
        f.server.state().zernio.failed_after_publishing = keeps_link;
        f.server.state().posts[0].state = PostState::Failed;
        let job = after_a_while(&f, &post, 600, |job| job["state"] != "published");
        assert!(job["state"] == state && job.to_string().contains("The network refused the post"), "{job}");
        assert_eq!(requests(&f, "POST", "/posts"), 1);

        f.ask("decide_job", json!({ "job": job["id"], "decision": { "decision": "publish_now" } }));
        f.ends(&post, "published");
        assert_eq!(requests(&f, "POST", "/posts"), 2);
    }
}
