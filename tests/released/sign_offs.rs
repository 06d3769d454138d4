//! Posts that were signed off with 0.2.0 keep their hashes, and go out without a new sign-off or approval.

use std::sync::Arc;

use domain::account::SignIn;
use domain::id::JobId;
use domain::{Context, Key, Mutation, Record, Reject, Step, WorkingSet};
use engine::ports::Clock as _;
use jiff::Timestamp;
use serde_json::json;
use store::Store;
use testkit::inside::{Ground, Inside};
use testkit::{HandClock, until_is};

use crate::release::{self, PATIENCE, Release};

fn version_0_2() -> Release {
    Release::copy(release::VERSION_0_2)
}

#[test]
fn a_personal_post_with_a_poll_is_handed_over_at_its_time() {
    let (release, clock) = (version_0_2(), Arc::new(HandClock::real()));
    let due: Timestamp = "2036-05-12T06:30:00Z".parse().unwrap();
    clock.sleep_through(due.duration_since(clock.now()).unsigned_abs());
    let laptop = Inside::start(&release.path(""), &Ground::default(), &clock).unwrap();
    let post =
        || laptop.call("get_post", json!({ "post": "01a2b91f-116c-7367-99ed-e2e427f017ec" })).unwrap()["post"].take();
    until_is("its status", &json!("your_turn"), PATIENCE, || post()["status"].take());
    assert_eq!(post()["sign_off"]["hash"], "87a4e7b9d93772a7dc1091e333fcfe5046973e0b31743431e68c008653d31779");
    laptop.end();
}

/// Asks for the post's ticket at its time. The fixture's accounts are manual, so they are read as connected ones.
async fn ticket(release: &Release, store: &Store, post: &str) -> Result<(), Reject> {
    let Some(Record::Post(post)) = store.record(Key::Post(post.parse().unwrap())).await.unwrap() else { panic!() };
    let (sign_off, job) = (post.sign_off.clone().unwrap(), JobId::of(post.id, post.deliveries[0]));
    assert_eq!(post.current_hash(), Some(sign_off.hash));
    let context = Context::team(release.fact("/organisation").parse().unwrap(), sign_off.by, post.schedule.unwrap().at);
    let (mut set, mut fence) = (WorkingSet::default(), 0);
    let steps: [fn(JobId, u32) -> Mutation; 3] = [
        |job, _| Mutation::Claim { job },
        |job, fence| Mutation::Prepare { job, fence, request: "{}".to_owned() },
        |job, fence| Mutation::BeginSend { job, fence },
    ];
    for step in steps {
        let writes = loop {
            let keys = match domain::apply(&context, &set, &step(job, fence)) {
                Step::Done(decided) => break decided?,
                Step::Need(keys) => keys,
            };
            for key in keys {
                let mut record = store.record(key).await.unwrap();
                if let Some(Record::Account(account)) = &mut record {
                    account.sign_in = SignIn::OAuth;
                }
                set.load(key, record);
            }
        };
        set.overlay(&writes);
        if let Some(Some(Record::Job(job))) = set.get(Key::Job(job)) {
            fence = job.fence;
        }
    }
    Ok(())
}

#[tokio::test]
async fn an_approved_post_gets_its_ticket_and_one_that_was_sent_back_gets_none() {
    let release = version_0_2();
    let folder = release.path(&format!("member/teams/{}", release.fact("/organisation")));
    let store = Store::open(&folder, HandClock::real().now()).await.unwrap();
    assert_eq!(ticket(&release, &store, "01a2b921-469a-75f9-a3e5-15d619fd77f1").await, Ok(()));
    let sent_back = ticket(&release, &store, "01a2b921-4765-7948-aae2-435c4b7bd6f4").await;
    assert!(matches!(sent_back, Err(Reject::NotApproved)), "{sent_back:?}");
}
