//! `cargo xtask bench --server`: the `sendoff-server` that `SENDOFF_TEST_SERVER` names, with encryption and its default rate limits.
//!
//! Arguments choose among `memory`, `sqlite`, `postgres`, `replicas` and `pouchdb`. `--quick` skips the large organisations.
//! `--goals` measures only what the goals at the end compare.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    missing_debug_implementations
)]

mod client;
mod connection;
mod deployment;
mod measure;
mod pouchdb;

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use ledger::Hub;
use testkit::postgres::{Cluster, Syncs};

use client::Client;
use connection::Connection;
use deployment::Deployment;
use measure::{disk_syncs, event_latency, percentile, row, throughput, timed};

const PARTS: [&str; 5] = ["memory", "sqlite", "postgres", "replicas", "pouchdb"];
const FLAGS: [&str; 2] = ["--quick", "--goals"];
const PATIENCE: Duration = Duration::from_secs(60);
/// Numbers of organisations, and of the clients that they have in all.
const LOADS: [(usize, usize); 2] = [(1, 256), (100, 400)];
const POSTS_PER_PUSH: [usize; 2] = [1, 16];
/// The new rows in a timed pull.
const PAGE: usize = 250;
const PULLS: usize = 20;
const SHORT_PAUSE: Duration = Duration::from_millis(20);
const OTHER_REPLICA: &str = "push to an event stream of the other replica";
/// The load and the posts per push that the goals compare.
const GOAL: ((usize, usize), usize) = (LOADS[1], 1);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Rows {
    All,
    Goals,
}

impl Rows {
    fn loads(self) -> &'static [(usize, usize)] {
        if self == Self::All { &LOADS } else { &[GOAL.0] }
    }

    fn posts_per_push(self) -> &'static [usize] {
        if self == Self::All { &POSTS_PER_PUSH } else { &[GOAL.1] }
    }
}

/// What the goals need of a deployment.
#[derive(Clone, Copy, Default)]
struct Figures {
    rate: Option<f64>,
    latency_ms: Option<f64>,
    /// Of one push: in the replicas, and in PostgreSQL.
    cpu_ms: Option<[f64; 2]>,
}

fn main() {
    let (flags, chosen): (Vec<_>, Vec<_>) = std::env::args().skip(1).partition(|argument| argument.starts_with("--"));
    assert!(chosen.iter().all(|part| PARTS.contains(&part.as_str())), "choose among {PARTS:?}");
    assert!(flags.iter().all(|flag| FLAGS.contains(&flag.as_str())), "the options are {FLAGS:?}");
    let [quick, only_goals] = FLAGS.map(|name| flags.iter().any(|flag| flag == name));
    let sizes: &[usize] = if quick { &[1_000] } else { &[1_000, 100_000] };
    let rows = if only_goals { Rows::Goals } else { Rows::All };
    let (mut one, mut two, mut baseline) = (Figures::default(), Figures::default(), None);
    row("", "result", "target", "");
    for part in PARTS.into_iter().filter(|part| chosen.is_empty() || chosen.iter().any(|one| one == part)) {
        match part {
            "memory" | "sqlite" if only_goals => {}
            "memory" => memory(),
            "pouchdb" => baseline = pouchdb::measure(rows),
            "sqlite" => {
                println!("\nSQLite");
                pushes(None, 1, rows);
                pulls(None, sizes);
            }
            _ => match Cluster::start(Syncs::Always) {
                None => println!("\n{part}: not measured, because PostgreSQL isn't installed"),
                Some(cluster) if part == "replicas" => {
                    println!("\nTwo replicas on PostgreSQL, with each organisation's clients on both");
                    two = pushes(Some(&cluster), 2, rows);
                }
                Some(cluster) => {
                    println!("\nPostgreSQL");
                    one = pushes(Some(&cluster), 1, rows);
                    if !only_goals {
                        pulls(Some(&cluster), sizes);
                    }
                }
            },
        }
    }
    goals(one, two, baseline);
}

/// Prints those whose parts were measured.
fn goals(one: Figures, two: Figures, baseline: Option<f64>) {
    let verdict = |met: bool| if met { "met" } else { "MISSED" };
    println!("\nGoals; {}", load_name(GOAL.0, GOAL.1));
    if let Some((rate, against)) = one.rate.zip(baseline) {
        let note = format!("{}: {rate:.0}/s against {against:.0}/s", verdict(rate / against >= 3.0));
        row("PostgreSQL, against express-pouchdb", &format!("{:.2} x", rate / against), ">= 3 x", &note);
    }
    // replicas that share their cores can't be faster than one, so their cost is compared
    for (what, figures) in [("CPU time of a push, one replica", one), ("CPU time of a push, two replicas", two)] {
        if let Some([server, database]) = figures.cpu_ms {
            let note = format!("the server {server:.2} ms, PostgreSQL {database:.2} ms");
            row(what, &format!("{:.2} ms", server + database), "", &note);
        }
    }
    if let Some(p99) = two.latency_ms {
        row(OTHER_REPLICA, &format!("p99 {p99:.1} ms"), "<= 50 ms", verdict(p99 <= 50.0));
    }
}

fn memory() {
    // the server allows 1,024 connections, and 16 streams for each user
    const LISTENERS: usize = 900;
    let server = Deployment::start(None, 1, &[LISTENERS / 15]);
    let settled_kb = || {
        std::thread::sleep(Duration::from_secs(2));
        server.replicas[0].process.memory_kb() as f64
    };
    let idle = settled_kb();
    let listen = |number| Client::new(server.port(0), &server.organisations[0], number).listen();
    let _streams: Vec<_> = (0..LISTENERS).map(listen).collect();
    let each = (settled_kb() - idle) / LISTENERS as f64;
    row("idle memory", &format!("{:.1} MB", idle / 1024.0), "<= 60 MB", "");
    row(&format!("memory for each of {LISTENERS} event streams"), &format!("{each:.1} kB"), "<= 25 kB", "");
}

fn load_name((organisations, clients): (usize, usize), posts: usize) -> String {
    format!("organisations: {organisations}, clients: {clients}, posts per push: {posts}")
}

fn pushes(cluster: Option<&Cluster>, replicas: usize, rows: Rows) -> Figures {
    let server = Deployment::start(cluster, replicas, &[2]);
    let syncs = disk_syncs(server.folder.path());
    row("baseline: fdatasync", &format!("{syncs:.0}/s"), "", "");
    let connections = (0..64).map(|number| Connection::open(server.port(number), None)).collect();
    let (empty, note) = throughput(connections, |connection| drop(connection.call("GET /healthz", "")));
    row("baseline: empty requests", &format!("{empty:.0}/s"), "", &note);

    let [mut writer, reader] = [0, 1].map(|number| Client::new(server.port(number), &server.organisations[0], number));
    let (what, period) = match replicas {
        1 => ("push to another client's event stream", SHORT_PAUSE),
        _ => (OTHER_REPLICA, Hub::POLL),
    };
    let latency_ms = event_latency(what, "<= 50 ms", period, reader.listen(), "poke", || writer.push(1));
    let mut figures = Figures { latency_ms: Some(latency_ms), ..Figures::default() };
    drop(server);

    for &load in rows.loads() {
        let (organisations, clients) = load;
        let members = if organisations == 1 { 8 } else { 1 };
        let server = Deployment::start(cluster, replicas, &vec![members; organisations]);
        let client = |number: usize| {
            Client::new(server.port(number), &server.organisations[number * organisations / clients], number)
        };
        let target = match (replicas, organisations, cluster) {
            (2.., ..) => "",
            (_, 1, Some(_)) => ">= 8000/s",
            _ => ">= 5000/s",
        };
        for &posts in rows.posts_per_push() {
            let connected: Vec<Client> = (0..clients).map(client).collect();
            let (before, pushed) = (server.processor_times(), AtomicU32::new(0));
            let (requests, note) = throughput(connected, |client| {
                client.push(posts);
                pushed.fetch_add(1, Ordering::Relaxed);
            });
            let (after, pushed) = (server.processor_times(), f64::from(pushed.into_inner()));
            let rate = requests * posts as f64;
            let note = format!("{:.1} x fdatasync, {:.2} x empty requests; {note}", rate / syncs, rate / empty);
            row(&load_name(load, posts), &format!("{rate:.0}/s"), target, &note);
            if (load, posts) == GOAL {
                figures.rate = Some(rate);
                figures.cpu_ms =
                    Some([0, 1].map(|part| after[part].saturating_sub(before[part]).as_secs_f64() * 1e3 / pushed));
            }
        }
    }
    figures
}

fn pulls(cluster: Option<&Cluster>, sizes: &[usize]) {
    let server = Deployment::start(cluster, 1, &[1]);
    let mut client = Client::new(server.port(0), &server.organisations[0], 0);
    let (mut rows, mut cursor) = (0, None);
    for size in sizes {
        while rows < *size {
            client.push(PAGE);
            rows += PAGE;
        }
        while !client.pull(&mut cursor) {}
        let round = |_| {
            client.push(PAGE);
            let mut pull = || timed(|| assert!(client.pull(&mut cursor)));
            (pull(), pull())
        };
        let (mut new, mut empty): (Vec<_>, Vec<_>) = (0..PULLS).map(round).unzip();
        rows += PULLS * PAGE;
        let [new, empty] = [&mut new, &mut empty].map(|times| format!("{:.1} ms", percentile(times, 50)));
        row(&format!("pulling {PAGE} new rows out of {rows}"), &new, "no growth", &format!("an empty pull: {empty}"));
    }
}
