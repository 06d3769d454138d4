//! How fast the server is, beside what the machine can do at best in the same run: `cargo xtask bench --server`. With words, only those
//! parts: `memory`, `sqlite`, `postgres`, `pouchdb`; and of a database only `rates` or `growth`, if one of them is named.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    missing_debug_implementations
)]

#[path = "../../../../server/examples/load/crowd.rs"]
mod crowd;
mod desk;
mod limits;
mod memory;
mod pouchdb;

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use futures::StreamExt as _;
use http::Method;
use serde_json::{Value, json};

use crowd::{Desk, Pushes, Serving, organisation, quantile};
use testkit::postgres::{Cluster, Syncs};

/// Those who push at the same time, each with one connection.
const CALLERS: usize = 256;
const ORGANISATIONS: usize = 100;
/// Callers of each of them.
const WRITERS: usize = 4;
/// Time of one figure.
const TIME: Duration = Duration::from_secs(5);
/// Rows of an organisation when a pull of the newest is timed.
const SIZES: [usize; 4] = [1_000, 10_000, OF_A_DESK, 1_000_000];
/// At this size a desk joins.
const OF_A_DESK: usize = 100_000;

/// A figure beside what is wanted of it.
fn tell(what: &str, figure: String, wanted: &str, beside: &str) {
    println!("{what:<58} {figure:>16}   {wanted:<22} {beside}");
}

fn rate(each: f64) -> String {
    format!("{each:.0}/s")
}

struct Burst<D> {
    mutations: usize,
    /// Mutations a second.
    each: f64,
    /// How long a push took, in words.
    waits: String,
    desks: Vec<D>,
}

/// Has these desks push as fast as they are answered, each with so many in a push.
async fn burst<D: Pushes>(desks: Vec<D>, posts: usize, time: Duration) -> Burst<D> {
    let (begun, end) = (Instant::now(), Instant::now() + time);
    let one = |mut desk: D| async move {
        let mut waits = Vec::new();
        while Instant::now() < end {
            let asked = Instant::now();
            assert!(desk.push(posts).await, "a push was refused");
            waits.push(asked.elapsed());
        }
        (waits, desk)
    };
    let tasks: Vec<_> = desks.into_iter().map(|desk| tokio::spawn(one(desk))).collect();
    let (waits, desks): (Vec<_>, Vec<_>) = futures::future::try_join_all(tasks).await.unwrap().into_iter().unzip();
    let mut waits = waits.concat();
    let mutations = waits.len() * posts;
    let each = mutations as f64 / begun.elapsed().as_secs_f64();
    let waits = format!("p50 {:.0} ms, p99 {:.0} ms", quantile(&mut waits, 0.5), quantile(&mut waits, 0.99));
    Burst { mutations, each, waits, desks }
}

/// How many of one organisation were written at once, in words. Not of longer pushes: they are told only of the last batch that took
/// something of them.
fn in_a_batch(mutations: usize, posts: usize, desks: &[Desk]) -> String {
    let batches: BTreeSet<_> =
        desks.iter().flat_map(|desk| desk.commits.iter().map(|head| (&desk.place, head))).collect();
    if posts == 1 { format!(" ({:.1} in a batch)", mutations as f64 / batches.len() as f64) } else { String::new() }
}

/// Milliseconds from the start of a push to this `word` on another live stream: the middle and the 99th of a hundred.
async fn live(mut writer: impl Pushes, listen: reqwest::RequestBuilder, word: &'static str) -> (f64, f64) {
    let answer = listen.send().await.unwrap();
    assert_eq!(answer.status().as_u16(), 200);
    let mut events = answer.bytes_stream();
    let (told, mut heard) = tokio::sync::mpsc::unbounded_channel();
    let listening = tokio::spawn(async move {
        while let Some(Ok(bytes)) = events.next().await {
            if String::from_utf8_lossy(&bytes).contains(word) && told.send(Instant::now()).is_err() {
                return;
            }
        }
    });
    let mut waits = Vec::new();
    for round in 0..400 {
        while heard.try_recv().is_ok() {}
        let asked = Instant::now();
        assert!(writer.push(1).await);
        let at = heard.recv().await.expect("the stream lives");
        if round >= 20 {
            waits.push(at.saturating_duration_since(asked));
        }
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    listening.abort();
    (quantile(&mut waits, 0.5), quantile(&mut waits, 0.99))
}

/// Milliseconds of a pull of the newest 500 rows, and of one that brings nothing.
async fn pulls(desk: &mut Desk) -> (f64, f64) {
    let mut cursor = None::<String>;
    loop {
        let page = pull(desk, cursor.as_deref(), 2_000).await;
        cursor = page["cursor"].as_str().map(str::to_owned);
        if page["complete"] == true {
            break;
        }
    }
    let (mut new, mut nothing) = (Vec::new(), Vec::new());
    for _ in 0..20 {
        assert!(desk.push(250).await);
        let asked = Instant::now();
        let page = pull(desk, cursor.as_deref(), 500).await;
        new.push(asked.elapsed());
        cursor = page["cursor"].as_str().map(str::to_owned);
        let asked = Instant::now();
        pull(desk, cursor.as_deref(), 500).await;
        nothing.push(asked.elapsed());
    }
    (quantile(&mut new, 0.5), quantile(&mut nothing, 0.5))
}

async fn pull(desk: &Desk, cursor: Option<&str>, limit: usize) -> Value {
    let asked = json!({ "client": desk.client, "cursor": cursor, "seen_n": 0, "limit": limit });
    desk.asks(Method::POST, "pull").json(&asked).send().await.unwrap().json().await.unwrap()
}

async fn measures(name: &str, serving: Serving, only: &[String]) {
    let named = |part: &str| only.iter().any(|one| one == part);
    let http = reqwest::Client::builder().pool_max_idle_per_host(CALLERS).build().unwrap();
    println!("\n{name}");
    if named("rates") || !named("growth") {
        rates(&serving, &http).await;
    }
    if named("growth") || !named("rates") {
        growth(&serving, &http).await;
    }
    serving.end().await;
}

/// How many changes get through, and how soon others hear of one.
async fn rates(serving: &Serving, http: &reqwest::Client) {
    let app = serving.app.clone();
    let disk = limits::disk(serving.folder.path(), TIME / 2);
    let inserts = limits::inserts(&app, CALLERS, TIME).await;
    let hello = limits::hello(&serving.origin, CALLERS, TIME).await;
    println!(
        "{} fdatasync of the disk of temporary files, {} bare inserts, {} empty requests",
        rate(disk),
        rate(inserts),
        rate(hello)
    );

    let (org, members) = organisation(&app, 8).await;
    let desks = |origin: &str| {
        (0..CALLERS).map(|n| Desk::new(http, origin, org, &members[n % members.len()])).collect::<Vec<_>>()
    };
    for posts in [1, 16] {
        let Burst { mutations, each, waits, desks } = burst(desks(&serving.origin), posts, TIME).await;
        let beside = format!(
            "{:.1} x fdatasync{}, {:.1} x bare inserts, {:.2} x empty requests; {waits}",
            each / disk,
            in_a_batch(mutations, posts, &desks),
            each / inserts,
            each / hello
        );
        tell(
            &format!("one organisation, {CALLERS} callers, {posts} in a push"),
            rate(each),
            ">= 8000/s (SQLite 5000)",
            &beside,
        );
    }
    let mut many = Vec::new();
    for _ in 0..ORGANISATIONS {
        let (org, mut members) = organisation(&app, 1).await;
        many.push((org, members.remove(0)));
    }
    for posts in [1, 16] {
        let desks = many.iter().cycle().take(WRITERS * ORGANISATIONS);
        let desks = desks.map(|(org, who)| Desk::new(http, &serving.origin, *org, who)).collect();
        let Burst { mutations, each, waits, desks } = burst(desks, posts, TIME).await;
        let batch = in_a_batch(mutations, posts, &desks);
        tell(
            &format!("{ORGANISATIONS} organisations, {WRITERS} callers each, {posts} in a push"),
            rate(each),
            ">= 5000/s",
            &format!("{:.1} x fdatasync{batch}, {:.2} x empty requests; {waits}", each / disk, each / hello),
        );
    }
    let (quiet, people) = organisation(&app, 2).await;
    let of = |nth: usize| Desk::new(http, &serving.origin, quiet, &people[nth]);
    let (p50, p99) = live(of(0), of(1).asks(Method::GET, "live"), "poke").await;
    tell(
        "from the start of a push to the word on another stream",
        format!("p99 {p99:.1} ms"),
        "<= 50 ms",
        &format!("p50 {p50:.1} ms"),
    );
}

/// What pulls and a desk take while an organisation grows.
async fn growth(serving: &Serving, http: &reqwest::Client) {
    let (growing, people) = organisation(&serving.app, 2).await;
    let mut writer = Desk::new(http, &serving.origin, growing, &people[0]);
    let mut rows = 0;
    for size in SIZES {
        while rows < size {
            assert!(writer.push(250).await);
            rows += 250;
        }
        let mut reader = Desk::new(http, &serving.origin, growing, &people[1]);
        let (new, nothing) = pulls(&mut reader).await;
        rows += 20 * 250;
        tell(
            &format!("a pull of 250 new rows of {rows}"),
            format!("{new:.1} ms"),
            "does not grow",
            &format!("of nothing {nothing:.1} ms"),
        );
        if size == OF_A_DESK {
            desk::measures(serving, growing, &people[1], &mut writer, rows).await;
            rows += desk::PENDING + desk::CAME;
        }
    }
}

#[tokio::main]
async fn main() {
    let _ = rustls::crypto::ring::default_provider().install_default();
    let connections = 8 * CALLERS;
    let only: Vec<String> = std::env::args().skip(1).collect();
    let wanted = |part: &str| only.is_empty() || only.iter().any(|one| one == part);
    if wanted("memory") {
        memory::measures().await;
    }
    if wanted("sqlite") {
        measures("SQLite", Serving::start(None, connections).await, &only).await;
    }
    if wanted("pouchdb") {
        pouchdb::measures().await;
    }
    if !wanted("postgres") {
        return;
    }
    match Cluster::start(Syncs::Always) {
        Some(cluster) => {
            let addresses = cluster.database();
            let database = (addresses.serving, Some(addresses.owner));
            measures("PostgreSQL", Serving::start(Some(database), connections).await, &only).await;
        }
        None => println!("PostgreSQL is not installed: nothing measured with it"),
    }
}
