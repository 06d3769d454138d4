//! The same posts from the same callers to express-pouchdb, with a database for each organisation. It has the easier task: it asks
//! nobody who they are, checks no rule, and answers before anything has reached the disk.

use std::path::PathBuf;
use std::process::Stdio;
use std::time::Instant;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::Command;

use crate::crowd::{Pushes, draft, fresh, quantile};
use crate::{Burst, CALLERS, ORGANISATIONS, TIME, WRITERS, burst, live, memory, rate, tell};

#[derive(Clone)]
struct Database {
    http: reqwest::Client,
    place: String,
}

impl Database {
    async fn new(http: &reqwest::Client, origin: &str) -> Self {
        let place = format!("{origin}/of-{}", fresh());
        http.put(&place).send().await.unwrap().error_for_status().unwrap();
        Self { http: http.clone(), place }
    }

    fn changes(&self, query: &str) -> reqwest::RequestBuilder {
        self.http.get(format!("{}/_changes?{query}", self.place))
    }

    /// Milliseconds of a pull of 250 new rows, in the median, while it grows from none to 5,000.
    async fn pulls(mut self) -> f64 {
        let (mut since, mut waits) = (json!(0), Vec::new());
        for _ in 0..20 {
            assert!(self.push(250).await);
            let asked = Instant::now();
            let answer = self.changes(&format!("include_docs=true&since={since}")).send().await.unwrap();
            let mut page: Value = answer.json().await.unwrap();
            waits.push(asked.elapsed());
            assert_eq!(page["results"].as_array().unwrap().len(), 250);
            since = page["last_seq"].take();
        }
        quantile(&mut waits, 0.5)
    }
}

impl Pushes for Database {
    async fn push(&mut self, posts: usize) -> bool {
        let docs: Vec<Value> = (0..posts).map(|_| json!({ "_id": fresh(), "draft": draft() })).collect();
        let asked = self.http.post(format!("{}/_bulk_docs", self.place)).json(&json!({ "docs": docs }));
        let verdicts: Vec<Value> = asked.send().await.unwrap().json().await.unwrap();
        verdicts.iter().filter(|verdict| verdict["ok"] == true).count() == posts
    }
}

pub async fn measures() {
    let Some(installed) = std::env::var_os("SENDOFF_COUNTERPARTS").map(PathBuf::from) else {
        return println!("express-pouchdb is installed by `cargo xtask bench --server`: nothing measured with it");
    };
    let folder = tempfile::tempdir().unwrap();
    let mut node = Command::new(installed.join("bin/node"));
    node.arg(installed.join("pouchdb/start.mjs")).arg(folder.path()).current_dir(folder.path());
    let mut server = node.stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap();
    let said = BufReader::new(server.stdout.as_mut().unwrap()).lines().next_line().await.unwrap().expect("it starts");
    let origin = format!("http://127.0.0.1:{}", said.strip_prefix("READY ").unwrap());
    let http = reqwest::Client::builder().pool_max_idle_per_host(WRITERS * ORGANISATIONS).build().unwrap();

    println!("\nexpress-pouchdb: without sign-in, rules or fdatasync");
    if cfg!(target_os = "linux") {
        tell("the program, idle", format!("{:.1} MB", memory::resident(server.id().unwrap())), "", "");
    }
    let mut databases = Vec::new();
    for (count, callers) in [(1, CALLERS), (ORGANISATIONS, WRITERS * ORGANISATIONS)] {
        while databases.len() < count {
            databases.push(Database::new(&http, &origin).await);
        }
        for posts in [1, 16] {
            let Burst { each, waits, .. } =
                burst(databases.iter().cycle().take(callers).cloned().collect(), posts, TIME).await;
            let what = format!("organisations: {count}, {callers} callers, {posts} in a push");
            tell(&what, rate(each), "", &waits);
        }
    }
    let quiet = Database::new(&http, &origin).await;
    // its answer begins with the first heartbeat
    let (p50, p99) = live(quiet.clone(), quiet.changes("feed=continuous&heartbeat=1000"), "seq").await;
    tell(
        "from the start of a push to the word on another stream",
        format!("p99 {p99:.1} ms"),
        "",
        &format!("p50 {p50:.1} ms"),
    );
    let pull = Database::new(&http, &origin).await.pulls().await;
    tell("a pull of 250 new rows of 5000", format!("{pull:.1} ms"), "", "");
}
