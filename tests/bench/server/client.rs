//! A sync client. It fills in templates, because serialising in a development build would cost more than the server's work.

use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};

use domain::post::{Content, Draft};
use serde_json::json;
use testkit::scripted::now;

use crate::connection::Connection;
use crate::deployment::Organisation;

/// Every post's draft, as JSON.
pub static DRAFT: LazyLock<String> = LazyLock::new(|| {
    json!(Draft { base: Content::text("A loaf of rye, baked at four. Come early."), ..Draft::default() }).to_string()
});

/// A new UUID. They ascend, as real clients' do.
pub fn new_id() -> String {
    static NEXT: AtomicU64 = AtomicU64::new(1);
    format!("01a00000-0000-7000-8000-{:012x}", NEXT.fetch_add(1, Ordering::Relaxed))
}

pub struct Client {
    connection: Connection,
    id: String,
    path: String,
    started_at: String,
    pushed: u64,
}

impl Client {
    /// Successive numbers take turns among the members.
    pub fn new(port: u16, organisation: &Organisation, number: usize) -> Self {
        Self {
            connection: Connection::open(port, Some(&organisation.tokens[number % organisation.tokens.len()])),
            id: new_id(),
            path: format!("/v1/orgs/{}", organisation.id),
            started_at: now().to_string(),
            pushed: 0,
        }
    }

    /// Creates posts, and panics unless the server applies all of them.
    pub fn push(&mut self, posts: usize) {
        let mutation = |_| {
            self.pushed += 1;
            let (n, id, at, draft) = (self.pushed, new_id(), &self.started_at, &*DRAFT);
            format!(
                r#"{{"n":{n},"mid":"{id}","v":1,"at":"{at}","body":{{"mutation":"create_post","post":"{id}","draft":{draft}}}}}"#
            )
        };
        let mutations = (0..posts).map(mutation).collect::<Vec<_>>().join(",");
        let push = format!(r#"{{"client":"{}","epoch":null,"base":null,"mutations":[{mutations}]}}"#, self.id);
        let reply = self.connection.call(&format!("POST {}/push", self.path), &push);
        assert_eq!(reply.matches(r#""applied""#).count(), posts, "{reply}");
    }

    /// Pulls one page and advances the cursor. Returns whether it was the last.
    pub fn pull(&mut self, cursor: &mut Option<String>) -> bool {
        let pull = json!({ "client": self.id, "cursor": cursor, "seen_n": self.pushed, "limit": 2_000 });
        let page = self.connection.call(&format!("POST {}/pull", self.path), &pull.to_string());
        // both fields come before the rows
        let field = |start: &str| page.split_once(start).expect(start).1;
        *cursor = field(r#""cursor":""#).split('"').next().map(str::to_owned);
        field(r#""complete":"#).starts_with("true")
    }

    /// Opens the event stream.
    pub fn listen(mut self) -> Connection {
        self.connection.begin(&format!("GET {}/live", self.path), "");
        self.connection
    }
}
