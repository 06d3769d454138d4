//! What an older program left behind.

use std::convert::Infallible;

use domain::hash::ContentHash;
use domain::id::{JobId, PostId};
use domain::job::Job;
use domain::{Key, Record, Step};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use store::{Commit, LogEntry, Store};

/// What stands in the profile since an older program wrote it, by whose zone data the clocks were an hour ahead.
///
/// # Panics
/// The profile is open, or one of these is not planned.
pub fn an_older_program_wrote(folder: &std::path::Path, posts: &[&str], now: Timestamp) {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    runtime.block_on(async {
        let store = Store::open(folder, now).await.unwrap();
        for post in posts {
            let id: PostId = post.parse().unwrap();
            let Some(Record::Post(mut post)) = store.record(Key::Post(id)).await.unwrap() else { panic!("no {post}") };
            let (account, schedule) = (post.deliveries[0], post.schedule.as_mut().unwrap());
            schedule.at = schedule.at.checked_sub(SignedDuration::from_hours(1)).unwrap();
            let (at, hash) = (schedule.at, ContentHash::of(&post.draft, schedule.at).unwrap());
            post.sign_off.as_mut().unwrap().hash = hash;
            let job = store.record(Key::Job(JobId::of(id, account))).await.unwrap();
            let Some(Record::Job(job)) = job else { panic!("no delivery") };
            let job = Job { due_at: at, hash, ..job };
            let log = LogEntry {
                actor: post.author,
                at: now,
                name: "older".to_owned(),
                data: json!({}),
                inverse: None,
                undoes: None,
            };
            let writes = vec![Record::Post(post), Record::Job(job)];
            let commit = Commit { writes, log, job_log: Vec::new(), coalesce: false, pending: None };
            store.mutate(|_| Step::<Result<_, Infallible>>::Done(Ok(commit.clone()))).await.unwrap().unwrap();
        }
        store.close().await;
    });
}

/// Plans a post for each text at nine in Casablanca, years ahead, and ends the window; then [`an_older_program_wrote`] them.
///
/// # Panics
/// The program refuses.
#[cfg(unix)]
pub fn planned_by_old_zone_data(window: crate::window::Window, profile: &std::path::Path, texts: &[&str]) {
    let x = json!({ "network": "x", "handle": "@bakery", "url": "", "premium": false, "account": null });
    let targets = json!([{ "account": window.call("add_by_hand", &x)["account"], "variant": null }]);
    let plan = |text: &&str| {
        let base = json!({ "parts": [{ "text": text, "images": [] }], "content_warning": "", "visibility": "public" });
        let draft = json!({ "title": "", "persona": null, "base": base, "targets": targets });
        let post = window.call("create_post", &json!({ "draft": draft }))["post"].take();
        let when = json!({ "local": "2041-01-07T09:00:00", "zone": "Africa/Casablanca" });
        window.call("schedule_post", &json!({ "post": post, "read": 1, "when": when }));
        post
    };
    let posts: Vec<_> = texts.iter().map(plan).collect();
    let now = window.call("get_program", &json!({}))["now"].as_str().unwrap().parse().unwrap();
    window.kill();
    an_older_program_wrote(profile, &posts.iter().filter_map(|post| post.as_str()).collect::<Vec<_>>(), now);
}
