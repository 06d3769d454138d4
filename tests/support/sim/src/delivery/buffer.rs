//! Buffer's GraphQL API over a [`Site`] (developers.buffer.com). It has one channel, on X.

use serde_json::{Value, json};

use super::postiz::{CHANNEL, link};
use super::site::{Content, Entry, Origin, SHOP, Site, list, text};
use super::time::{parse, timestamp};
use super::traffic::Request;

pub const ORIGIN: &str = "https://buffer.example";

fn show(entry: &Entry) -> Value {
    json!({
        "id": entry.id.to_string(),
        "text": entry.parts[0].text,
        "status": if entry.published_as.is_some() { "sent" } else { "scheduled" },
        "dueAt": timestamp(entry.due),
        "externalLink": entry.published_as.map(link),
    })
}

impl Site {
    /// Errors come with status 200 too.
    pub fn answer_as_buffer(&mut self, request: &Request, origin: Origin) -> (u16, Value) {
        let body = request.json();
        let field =
            text(&body["query"]).split('{').nth(1).and_then(|rest| rest.split('(').next()).unwrap_or_default().trim();
        match self.resolve(field, &body["variables"]["input"], origin) {
            Some(data) => (200, json!({ "data": { field: data } })),
            None => (200, json!({ "errors": [{ "message": "Not found", "extensions": { "code": "NOT_FOUND" } }] })),
        }
    }

    fn resolve(&mut self, field: &str, input: &Value, origin: Origin) -> Option<Value> {
        let is_named = |entry: &Entry| !entry.is_deleted && text(&input["id"]).parse() == Ok(entry.id);
        Some(match field {
            "account" => json!({ "organizations": [{ "id": "bakery" }] }),
            "channels" => json!([{ "id": CHANNEL, "name": SHOP, "service": "twitter", "type": "profile" }]),
            "createPost" => {
                let parts = match list(&input["metadata"]["twitter"]["thread"]) {
                    [] => std::slice::from_ref(input),
                    thread => thread,
                };
                let parts = parts.iter().map(|part| Content::public(text(&part["text"]))).collect();
                let due = if input["mode"] == "shareNow" { origin.arrived_at } else { parse(text(&input["dueAt"]))? };
                let id = self.enqueue(parts, due, origin).id.to_string();
                json!({ "__typename": "PostActionSuccess", "post": { "id": id } })
            }
            "post" => show(self.entries.iter().find(|entry| is_named(entry))?),
            "posts" => {
                let since = parse(text(&input["filter"]["createdAt"]["start"])).unwrap_or(0);
                let listed = self.entries.iter().rev().filter(|one| !one.is_deleted && one.origin.arrived_at >= since);
                let edges: Value = listed.map(|entry| json!({ "node": show(entry) })).collect();
                json!({ "edges": edges, "pageInfo": { "hasNextPage": false } })
            }
            "deletePost" => {
                self.entries.iter_mut().find(|entry| is_named(entry))?.is_deleted = true;
                json!({ "__typename": "DeletePostSuccess", "id": input["id"] })
            }
            _ => return None,
        })
    }
}
