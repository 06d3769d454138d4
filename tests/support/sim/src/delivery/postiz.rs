//! Postiz's public API over a [`Site`] (docs.postiz.com/public-api). It has one channel, on X.

use serde_json::{Value, json};

use super::site::{Content, Entry, Origin, SHOP, Site, list, text};
use super::time::{parse, timestamp};
use super::traffic::Request;

pub const ORIGIN: &str = "https://postiz.example";
pub const CHANNEL: &str = "channel";

fn error(status: u16, message: &str) -> (u16, Value) {
    (status, json!({ "statusCode": status, "message": message }))
}

pub fn link(status: usize) -> String {
    format!("https://x.com/{SHOP}/status/{status}")
}

fn show(entry: &Entry) -> Value {
    json!({
        "id": entry.id.to_string(),
        "content": entry.parts[0].text,
        "publishDate": timestamp(entry.due),
        "releaseURL": entry.published_as.map(link),
        "state": if entry.published_as.is_some() { "PUBLISHED" } else { "QUEUE" },
        "intervalInDays": null,
        "integration": { "id": CHANNEL },
    })
}

impl Site {
    pub fn answer_as_postiz(&mut self, request: &Request, origin: Origin) -> (u16, Value) {
        let path: Vec<&str> = request.path.trim_start_matches("/api/public/v1").split('/').skip(1).collect();
        match (request.method.as_str(), path.as_slice()) {
            ("GET", ["integrations"]) => {
                (200, json!([{ "id": CHANNEL, "name": SHOP, "profile": SHOP, "identifier": "x", "disabled": false }]))
            }
            ("POST", ["upload"]) => (201, json!({ "id": self.upload(), "path": format!("{ORIGIN}/loaf.png") })),
            ("POST", ["posts"]) => {
                let body = request.json();
                let part = |one: &Value| Content {
                    files: list(&one["image"]).iter().map(|file| file["id"].clone()).collect(),
                    ..Content::public(text(&one["content"]))
                };
                let parts: Vec<Content> = list(&body["posts"][0]["value"]).iter().map(part).collect();
                // it rounds "now" down to the minute
                let minute = origin.arrived_at - timestamp(origin.arrived_at).as_millisecond() % 60_000;
                let due = if body["type"] == "now" { Some(minute) } else { parse(text(&body["date"])) };
                let Some(due) = due.filter(|_| !parts.is_empty()) else { return error(400, "Invalid post") };
                (201, json!([{ "postId": self.enqueue(parts, due, origin).id.to_string(), "integration": CHANNEL }]))
            }
            ("GET", ["posts"]) => {
                let [Some(start), Some(end)] = ["startDate", "endDate"].map(|name| request.query(name).and_then(parse))
                else {
                    return error(400, "Invalid date");
                };
                let listed =
                    self.entries.iter().filter(|entry| !entry.is_deleted && (start..=end).contains(&entry.due));
                (200, json!({ "posts": listed.map(show).collect::<Value>() }))
            }
            // this also removes a published post from Postiz, but not from the network
            ("DELETE", ["posts", id]) => {
                match self.entries.iter_mut().find(|entry| !entry.is_deleted && id.parse() == Ok(entry.id)) {
                    Some(entry) => {
                        entry.is_deleted = true;
                        (200, json!({ "error": true }))
                    }
                    None => error(500, "Internal server error"),
                }
            }
            _ => error(404, "Not found"),
        }
    }
}
