//! The same load on express-pouchdb, with a database for each organisation.

use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};
use testkit::process::Process;
use testkit::until;

use crate::client::{DRAFT, new_id};
use crate::connection::Connection;
use crate::measure::{event_latency, percentile, row, throughput, timed};
use crate::{GOAL, PAGE, PATIENCE, PULLS, Rows, SHORT_PAUSE, load_name};

fn push(connection: &mut Connection, database: &str, posts: usize) {
    let docs: Vec<_> = (0..posts).map(|_| format!(r#"{{"_id":"{}","draft":{}}}"#, new_id(), *DRAFT)).collect();
    let reply =
        connection.call(&format!("POST /{database}/_bulk_docs"), &format!(r#"{{"docs":[{}]}}"#, docs.join(",")));
    assert_eq!(reply.matches(r#""ok":true"#).count(), posts, "{reply}");
}

/// Returns the rate of the [`GOAL`].
pub fn measure(rows: Rows) -> Option<f64> {
    let installed = std::env::var_os("SENDOFF_COUNTERPARTS").map(PathBuf::from);
    let Some(installed) = installed.filter(|folder| folder.join("pouchdb").is_dir()) else {
        println!("\nexpress-pouchdb: not measured; `cargo xtask bench --server` installs it");
        return None;
    };
    let folder = tempfile::tempdir().unwrap();
    let mut node = Command::new(installed.join("bin/node"));
    node.arg(installed.join("pouchdb/start.mjs")).arg(folder.path()).current_dir(folder.path());
    let server = Process::start(node);
    let port: u16 = until("express-pouchdb starts", PATIENCE, || {
        server.said().lines().find_map(|line| line.strip_prefix("READY ")?.parse().ok())
    });
    let connect = || Connection::open(port, None);
    let create = || {
        let name = format!("db-{}", new_id());
        connect().call(&format!("PUT /{name}"), "");
        name
    };

    println!("\nexpress-pouchdb, which has no authentication, rules, encryption or fdatasync");
    row("idle memory", &format!("{:.1} MB", server.memory_kb() as f64 / 1024.0), "", "");
    let mut goal = None;
    for &load in rows.loads() {
        let (organisations, clients) = load;
        let databases: Vec<_> = (0..organisations).map(|_| create()).collect();
        for &posts in rows.posts_per_push() {
            let clients = databases.iter().cycle().take(clients).map(|database| (connect(), database)).collect();
            let (requests, note) = throughput(clients, |(connection, database): &mut (Connection, &String)| {
                push(connection, database, posts)
            });
            row(&load_name(load, posts), &format!("{:.0}/s", requests * posts as f64), "", &note);
            goal = goal.or(((load, posts) == GOAL).then_some(requests));
        }
    }
    if rows == Rows::Goals {
        return goal;
    }

    let (database, mut stream, mut client) = (create(), connect(), connect());
    // its response begins with the first heartbeat
    stream.begin(&format!("GET /{database}/_changes?feed=continuous&heartbeat=1000"), "");
    event_latency("push to another client's event stream", "", SHORT_PAUSE, stream, "seq", || {
        push(&mut client, &database, 1)
    });

    let (database, mut since) = (create(), json!(0));
    let round = |_| {
        push(&mut client, &database, PAGE);
        let mut page = String::new();
        let time =
            timed(|| page = client.call(&format!("GET /{database}/_changes?include_docs=true&since={since}"), ""));
        let mut page: Value = serde_json::from_str(&page).unwrap();
        assert_eq!(page["results"].as_array().unwrap().len(), PAGE);
        since = page["last_seq"].take();
        time
    };
    let median = percentile(&mut (0..PULLS).map(round).collect::<Vec<_>>(), 50);
    row(&format!("pulling {PAGE} new rows out of {}", PULLS * PAGE), &format!("{median:.1} ms"), "", "");
    goal
}
