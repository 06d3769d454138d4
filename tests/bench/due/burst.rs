//! Many posts that are due in the same second, against a bare client that sends as many to the same server.

use serde_json::json;
use testkit::http::{self, client};
use testkit::scripted::now;
use testkit::{BlueskyPerson, PASSWORD, Pds};

use crate::workspace::{Workspace, arrivals, in_seconds};
use crate::{percentile, row};

const ACCOUNTS: usize = 20;

pub fn measure(pds: &Pds, posts_each: usize) {
    let (workspace, posts) = (Workspace::new(pds, ACCOUNTS), ACCOUNTS * posts_each);
    let people = workspace.people.clone();
    // a cold server would slow the baseline down
    bare_client(pds, &people, "Warm-up", posts_each / 5);
    let before = bare_client(pds, &people, "Before", posts_each);

    // the publisher begins to prepare 40 seconds ahead
    let due = vec![in_seconds(55); posts];
    let serving = workspace.serve("Burst", &due);
    std::thread::sleep(due[0].duration_since(now()).try_into().unwrap_or_default());
    let (peak_before, used_before) = (serving.process.peak_memory_kb(), serving.process.processor_time());
    serving.process.reset_peak_memory();
    serving.wait_until_published(posts);
    let (peak, used) = (serving.process.peak_memory_kb(), serving.process.processor_time() - used_before);
    drop(serving);
    let sendoff = percentile(&mut arrivals(pds, "Burst", &due), 100);
    let after = bare_client(pds, &people, "After", posts_each);

    row(&format!("{posts} posts due at once on {ACCOUNTS} accounts, until the last, s"), sendoff, "");
    row("  baseline: a bare client, before", before, "");
    row("  baseline: a bare client, after", after, "");
    row("  ratio to their mean", sendoff / f64::midpoint(before, after), "<= 1.15");
    row("  CPU time before they are due, s", used_before.as_secs_f64(), "");
    row("  CPU time while sending, s", used.as_secs_f64(), "");
    row("  peak memory, including unlocking the vault, MB", peak.max(peak_before) as f64 / 1e3, "<= 100");
    row("  peak memory while sending, MB", peak as f64 / 1e3, "");
}

/// Sends one request at a time for each account, as Sendoff does. Returns the seconds until the last one reached the server.
fn bare_client(pds: &Pds, people: &[BlueskyPerson], word: &str, posts_each: usize) -> f64 {
    let call = |method: &str| client().post(format!("{}/xrpc/com.atproto.{method}", pds.url));
    let session = |person: &BlueskyPerson| {
        http::json(call("server.createSession").json(&json!({ "identifier": person.handle, "password": PASSWORD })))
    };
    let sessions: Vec<_> = people.iter().map(session).collect();
    let due = vec![now(); people.len() * posts_each];
    std::thread::scope(|scope| {
        for (account, session) in sessions.iter().enumerate() {
            scope.spawn(move || {
                for number in (account * posts_each..).take(posts_each) {
                    let record = json!({ "$type": "app.bsky.feed.post", "text": format!("{word} {number}"), "createdAt": now().to_string() });
                    let key = domain::text::tid(now().as_microsecond().unsigned_abs(), 0);
                    let body = json!({ "repo": session["did"], "collection": "app.bsky.feed.post", "rkey": key, "record": record });
                    http::json(call("repo.putRecord").bearer_auth(session["accessJwt"].as_str().unwrap()).json(&body));
                }
            });
        }
    });
    percentile(&mut arrivals(pds, word, &due), 100)
}
