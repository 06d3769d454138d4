//! A benchmark: 1,000 posts are due at once on 20 accounts. Its targets are for an optimised `sendoff`.
//!
//! `cargo xtask test -p testkit --test headless --installed FOLDER thousand -- --ignored --nocapture`

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use testkit::http::{self, client};
use testkit::inside::{Ground, Inside};
use testkit::scripted::now;
use testkit::{BlueskyPerson, Device, HandClock, PASSWORD, Pds, until};

use crate::ada::{self, LONG};
use crate::servers_or_skip;

const ACCOUNTS: usize = 20;
const POSTS: usize = 50;

/// Seconds from `start` until the last post with these words reached the server.
fn arrived(pds: &Pds, words: &str, start: Timestamp) -> f64 {
    let asked = until("all posts arrive", 2 * LONG, || {
        // rarely, so that looking doesn't take time from what is measured
        std::thread::sleep(Duration::from_secs(2));
        let asked = pds.proxy.asked(|asked| asked.line.contains("putRecord") && asked.text.contains(words));
        (asked.len() >= ACCOUNTS * POSTS).then_some(asked)
    });
    let bodies: BTreeSet<_> = asked.iter().map(|asked| asked.text.split_once("\r\n\r\n").unwrap().1).collect();
    assert_eq!(bodies.len(), ACCOUNTS * POSTS, "each post was sent");
    Timestamp::try_from(asked.iter().map(|asked| asked.at).max().unwrap()).unwrap().duration_since(start).as_secs_f64()
}

/// One request at a time for each account, as Sendoff does it, and nothing else.
fn bare_client(pds: &Pds, people: &[BlueskyPerson], words: &str) -> f64 {
    let call = |method: &str| client().post(format!("{}/xrpc/com.atproto.{method}", pds.url));
    let session = |person: &BlueskyPerson| {
        http::json(call("server.createSession").json(&json!({ "identifier": person.handle, "password": PASSWORD })))
    };
    let sessions: Vec<_> = people.iter().map(session).collect();
    let start = now();
    std::thread::scope(|scope| {
        for session in &sessions {
            scope.spawn(move || {
                for number in 0..POSTS {
                    let record = json!({ "$type": "app.bsky.feed.post", "text": format!("{words} {number}"), "createdAt": now().to_string() });
                    let key = domain::text::tid(now().as_microsecond().unsigned_abs(), 0);
                    let body = json!({ "repo": session["did"], "collection": "app.bsky.feed.post", "rkey": key, "record": record });
                    http::json(call("repo.putRecord").bearer_auth(session["accessJwt"].as_str().unwrap()).json(&body));
                }
            });
        }
    });
    arrived(pds, words, start)
}

#[test]
#[ignore = "a benchmark"]
fn a_thousand_posts_that_are_due_at_once() {
    let (pds, mastodon) = servers_or_skip!();
    let mut device = Device::new();
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    let people: Vec<_> = (0..ACCOUNTS).map(|_| BlueskyPerson::new(pds, "ada")).collect();
    let laptop = Inside::start(device.folder(), &Ground::default(), &Arc::new(HandClock::real())).unwrap();
    ada::set_up(&laptop, &mastodon.url);
    for person in &people {
        ada::connect_bluesky(&laptop, person);
    }
    let before = bare_client(pds, &people, "Bare before");

    let due = now().checked_add(SignedDuration::from_secs(60)).unwrap().round(jiff::Unit::Second).unwrap();
    let rows = (0..POSTS).flat_map(|number| people.iter().map(move |person| (number, &person.handle)));
    let rows: Vec<_> = rows
        .map(|(number, handle)| format!("Thousand {number},{},{handle}", due.strftime("%Y-%m-%d %H:%M:%S")))
        .collect();
    let columns = json!({ "text": 0, "date": 1, "accounts": 2 });
    let imported = laptop
        .call("import_posts", json!({ "table": rows.join("\n"), "columns": columns, "accounts": [], "zone": "UTC" }));
    assert_eq!(imported.unwrap()["posts"], ACCOUNTS * POSTS);
    laptop.end();
    let serving = device.serve();
    let sendoff = arrived(pds, "Thousand", due);
    let memory = serving.peak_memory_kb() / 1_000;
    drop(serving);

    let after = bare_client(pds, &people, "Bare after");
    let ratio = sendoff / f64::midpoint(before, after);
    println!(
        "Sendoff {sendoff:.1} s, a bare client {before:.1} s before and {after:.1} s after: {ratio:.2} times (target 1.3)"
    );
    println!("peak memory {memory} MB (target 100)");
    assert!(ratio <= 1.3 && memory <= 100, "a target is missed");
}
