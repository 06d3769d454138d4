//! Buffer's free plan refuses a whole post that has a first comment.

use domain::job::Job;
use domain::network::Network;
use domain::post::Post;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::until;

use super::Fixture;
use crate::ada::{self, LONG};

fn commented(text: &str) -> Value {
    let mut content = ada::content(&[text]);
    content["first_comment"] = json!("Order by Friday");
    content
}

fn free_plan() -> Fixture {
    let f = Fixture::new(Service::Buffer);
    f.server.state().is_free_plan = true;
    f
}

/// For each warning, whether it tells of a refusal.
fn warnings(f: &Fixture, post: &str) -> Vec<bool> {
    let warnings = f.ask("check_first_comment", json!({ "post": post }));
    warnings.as_array().unwrap().iter().map(|warning| warning["was_refused"] == true).collect()
}

#[test]
fn a_refused_comment_can_be_left_out_and_is_remembered_until_one_goes_out() {
    let f = free_plan();
    let [linkedin, x] = [Network::LinkedIn, Network::X].map(|network| f.connect(network));
    assert!(warnings(&f, &ada::write(&f.app, &ada::content(&["Plain"]), &[&linkedin])).is_empty());
    let [post, next] = ["Rye", "Spelt"].map(|text| ada::write(&f.app, &commented(text), &[&linkedin, &x]));
    assert_eq!(warnings(&f, &next), [false]);

    let stored = || serde_json::from_value::<Post>(f.ask("get_post", json!({ "post": post }))["post"].take()).unwrap();
    f.ask("publish_now", json!({ "post": post, "read": stored().version }));
    let refused = until("both deliveries end", LONG, || {
        let jobs: Vec<Job> = serde_json::from_value(ada::jobs(&f.app, &post).into()).unwrap();
        jobs.iter().all(|job| job.finished_at.is_some()).then_some(jobs)?.into_iter().find(Job::is_refused_for_comment)
    });
    assert_eq!(warnings(&f, &next), [true]);

    let mut edited = stored();
    edited.draft.remove_comment_for(refused.account);
    f.ask("edit_draft", json!({ "post": post, "read": edited.version, "draft": edited.draft }));
    f.ask("decide_job", json!({ "job": refused.id, "decision": { "decision": "publish_now" } }));
    ada::until_status(&f.app, &post, "published");
    let sent: Value = f.server.posts().iter().map(|post| json!([post.channel, post.later_parts.len()])).collect();
    assert_eq!(sent, json!([["x", 1], ["linkedin", 0]]));
    assert_eq!(warnings(&f, &next), [true]);

    f.server.state().is_free_plan = false;
    f.ends(&f.send(&linkedin, &commented("Wheat")), "published");
    assert!(warnings(&f, &next).is_empty());
}

#[test]
fn handing_a_post_over_shows_the_plan_before_the_post_is_due() {
    let f = free_plan();
    let account = f.connect(Network::LinkedIn);
    let post = f.schedule(&account, &ada::content(&["Rye", "A second part is a comment too"]));
    f.ask("set_remote_scheduling", json!({ "account": account, "enabled": true }));
    f.ask("sync_remote_schedule", json!({}));
    f.job_when(&post, |job| !job["remote_note"].is_null());
    assert_eq!(warnings(&f, &post), [true]);
}
