//! Many posts that are due in the same second, against a bare client that sends as many to the same server.

use serde_json::json;
use testkit::http::{self, client};
use testkit::scripted::now;
use testkit::{BlueskyPerson, PASSWORD, Pds};

use crate::workspace::{Workspace, arrivals, in_seconds};
use crate::{percentile, row};

const ACCOUNTS: usize = 20;
const RUNS: usize = 3;

/// In seconds and megabytes.
struct Run {
    sendoff: f64,
    /// The mean of one run before Sendoff's and one after it.
    bare: f64,
    cpu_before: f64,
    cpu_sending: f64,
    peak_before: f64,
    peak_sending: f64,
    anonymous: f64,
}

pub fn measure(pds: &Pds, posts_each: usize) {
    let runs: Vec<Run> = (0..RUNS).map(|number| run(pds, number, posts_each)).collect();
    let median = |what: &str, figure: fn(&Run) -> f64, target: &str| {
        row(what, percentile(&mut runs.iter().map(figure).collect::<Vec<_>>(), 50), target);
    };
    println!("{} posts due at once on {ACCOUNTS} accounts, median of {RUNS} runs", ACCOUNTS * posts_each);
    median("  until the last arrives, s", |run| run.sendoff, "");
    median("  baseline: a bare client, s", |run| run.bare, "");
    median("  ratio", |run| run.sendoff / run.bare, "<= 1.1");
    for (number, run) in (1..).zip(&runs) {
        row(&format!("    run {number}"), run.sendoff / run.bare, "");
    }
    median("  CPU time before they are due, s", |run| run.cpu_before, "");
    median("  CPU time while sending, s", |run| run.cpu_sending, "");
    median("  peak memory while sending, MB", |run| run.peak_sending, "<= 65");
    median("  anonymous memory at the end, MB", |run| run.anonymous, "");
    median("  peak memory before, with unlocking the vault, MB", |run| run.peak_before, "");
}

fn run(pds: &Pds, number: usize, posts_each: usize) -> Run {
    // the proxy remembers the posts of earlier runs
    let word = |word: &str| format!("{word}{number}");
    let (workspace, posts) = (Workspace::new(pds, ACCOUNTS), ACCOUNTS * posts_each);
    let people = workspace.people.clone();
    // a cold server would slow the baseline down
    bare_client(pds, &people, &word("Warm-up"), posts_each / 5);
    let before = bare_client(pds, &people, &word("Before"), posts_each);

    // the publisher begins to prepare 40 seconds ahead
    let due = vec![in_seconds(55); posts];
    let serving = workspace.serve(&word("Burst"), &due);
    std::thread::sleep(due[0].duration_since(now()).try_into().unwrap_or_default());
    let (peak_before, used_before) = (serving.process.peak_memory_kb(), serving.process.processor_time());
    serving.process.reset_peak_memory();
    serving.wait_until_published(posts);
    let (peak, used) = (serving.process.peak_memory_kb(), serving.process.processor_time() - used_before);
    let anonymous = serving.process.anonymous_memory_kb();
    drop(serving);
    let sendoff = percentile(&mut arrivals(pds, &word("Burst"), &due), 100);
    let after = bare_client(pds, &people, &word("After"), posts_each);

    Run {
        sendoff,
        bare: f64::midpoint(before, after),
        cpu_before: used_before.as_secs_f64(),
        cpu_sending: used.as_secs_f64(),
        peak_before: peak_before as f64 / 1e3,
        peak_sending: peak as f64 / 1e3,
        anonymous: anonymous as f64 / 1e3,
    }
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
