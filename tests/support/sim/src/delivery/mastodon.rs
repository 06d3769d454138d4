//! The Mastodon API over a [`Site`] (docs.joinmastodon.org/methods), with the habits of GoToSocial 0.20 where that is the kind.

use serde_json::{Value, json};

use super::site::{Content, Entry, Kind, Origin, SHOP, Site, Status, list, text};
use super::time::{MINUTE, parse, timestamp};
use super::traffic::Request;

pub const ORIGIN: &str = "https://social.example";
const KEY_KEPT: i64 = 60 * MINUTE;
const SCHEDULE_LEAD: i64 = 5 * MINUTE;

fn error(status: u16, message: &str) -> (u16, Value) {
    (status, json!({ "error": message }))
}

fn not_found() -> (u16, Value) {
    error(404, "Record not found")
}

fn account(name: &str) -> Value {
    json!({ "id": name, "username": name, "acct": name, "display_name": name, "url": format!("{ORIGIN}/@{name}") })
}

pub fn link(status: &Status) -> String {
    format!("{ORIGIN}/@{}/{}", status.author, status.id)
}

fn attachments(content: &Content) -> Value {
    content.files.iter().map(|id| json!({ "id": id, "type": "image" })).collect()
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

fn html(text: &str) -> String {
    format!("<p>{}</p>", escape(text).replace('\'', "&#39;").replace("\n\n", "</p><p>").replace('\n', "<br />"))
}

/// Newest first. `all` is oldest first.
fn page(mut all: Vec<Value>, request: &Request) -> (u16, Value) {
    let (after, before) = (request.query("min_id").or(request.query("since_id")), request.query("max_id"));
    all.retain(|one| after.is_none_or(|id| id < text(&one["id"])) && before.is_none_or(|id| text(&one["id"]) < id));
    (200, all.into_iter().rev().collect())
}

impl Site {
    pub fn answer_as_mastodon(&mut self, request: &Request, origin: Origin) -> (u16, Value) {
        let path: Vec<&str> = request.path.trim_start_matches("/api/v1").split('/').skip(1).collect();
        let body = match (request.method.as_str(), path.as_slice()) {
            ("POST", ["apps"]) => json!({ "client_id": "sim-client", "client_secret": "sim-secret" }),
            ("POST", ["oauth", "token"]) => {
                json!({ "access_token": "sim-token", "token_type": "Bearer", "scope": "read write" })
            }
            ("POST", ["oauth", "revoke"]) => json!({}),
            ("GET", [.., "instance"]) if self.kind == Kind::Mastodon => {
                json!({ "version": "4.4.0", "source_url": "https://code.example/mastodon" })
            }
            ("GET", [.., "instance"]) => {
                json!({ "version": "0.20.0", "source_url": "https://code.example/gotosocial" })
            }
            _ if self.refuses_account => return error(403, "Your login is currently disabled"),
            ("GET", ["accounts", "verify_credentials"]) => account(SHOP),
            ("GET", ["accounts", "relationships"]) => {
                let one = |(_, id): &(String, String)| json!({ "id": id, "blocking": self.blocked.contains(id), "blocked_by": false });
                request.parameters.iter().map(one).collect()
            }
            ("GET", ["accounts", name, "statuses"]) => {
                let own = self.visible().filter(|status| status.author == *name);
                return page(own.map(|status| self.show(status)).collect(), request);
            }
            ("POST", ["accounts", name, action @ ("block" | "unblock")]) => {
                self.blocked.retain(|blocked| blocked != name);
                self.blocked.extend((*action == "block").then(|| (*name).to_owned()));
                json!({ "id": name, "blocking": *action == "block" })
            }
            ("GET", ["notifications"]) => {
                let is_mention =
                    |one: &&Status| one.author != SHOP && self.mentioned(&one.content.text).contains(&SHOP);
                let notification = |one: &Status| {
                    json!({ "id": one.id.to_string(), "type": "mention", "created_at": timestamp(one.first().at),
                        "account": account(one.author), "status": self.show(one) })
                };
                return page(self.visible().filter(is_mention).map(notification).collect(), request);
            }
            ("GET", ["scheduled_statuses"]) => {
                return page(self.entries.iter().filter(|one| one.is_waiting()).map(show_entry).collect(), request);
            }
            (method, ["scheduled_statuses", id]) => return self.scheduled(method, id, origin.arrived_at),
            ("POST", [.., "media"]) => json!({ "id": self.upload() }),
            ("POST", ["statuses"]) => return self.create(request, origin),
            (_, ["statuses", id, rest @ ..]) => return self.one_status(request, id, rest, origin),
            _ => return not_found(),
        };
        (200, body)
    }

    /// A blocked person's posts answer 404.
    fn visible(&self) -> impl Iterator<Item = &Status> {
        let posts = self.statuses.iter().filter(|status| status.content.repost_of.is_none());
        posts.filter(|status| status.is_live() && !self.blocked.iter().any(|name| name == status.author))
    }

    fn show(&self, status: &Status) -> Value {
        let (content, created) = (&status.content, status.first());
        let options: Vec<Value> =
            content.choices.iter().map(|title| json!({ "title": title, "votes_count": 0 })).collect();
        let poll =
            json!({ "multiple": false, "expires_at": timestamp(created.at + 1_440 * MINUTE), "options": options });
        json!({
            "id": status.id.to_string(),
            "url": link(status),
            "created_at": timestamp(created.at),
            "edited_at": status.versions.iter().skip(1).next_back().map(|version| timestamp(version.at)),
            "account": account(status.author),
            "content": html(&content.text),
            "spoiler_text": content.warning,
            "sensitive": !content.warning.is_empty(),
            "visibility": content.visibility,
            "reblogged": self.repost_of(status.id).is_some(),
            "in_reply_to_id": content.parent.map(|id| id.to_string()),
            "in_reply_to_account_id": content.parent.and_then(|id| self.status(id)).map(|parent| parent.author),
            "mentions": self.mentioned(&content.text).into_iter().map(account).collect::<Value>(),
            "poll": (!content.choices.is_empty()).then_some(poll),
            "media_attachments": attachments(content),
            "application": { "name": if created.origin.is_some() { "Sendoff" } else { "Phone" } },
        })
    }

    fn create(&mut self, request: &Request, origin: Origin) -> (u16, Value) {
        let (body, now) = (request.json(), origin.arrived_at);
        let key = request.idempotency_key.as_ref().filter(|_| self.kind == Kind::Mastodon);
        let known = self.keys.iter().rfind(|(known, _)| Some(known) == key).and_then(|(_, id)| self.status(*id));
        if let Some(known) = known.filter(|status| now <= status.first().at + KEY_KEPT) {
            return if known.is_live() { (200, self.show(known)) } else { not_found() };
        }
        let parent = text(&body["in_reply_to_id"]).parse().ok();
        if parent.is_some_and(|id| self.visible().all(|status| status.id != id)) {
            return error(404, "The post you are trying to reply to does not appear to exist.");
        }
        // GoToSocial escapes once, which the adapter undoes. The second escape of `&` is left for the comparison.
        let choice = |one| match self.kind {
            Kind::GoToSocial => escape(&text(one).replace('&', "&amp;")),
            _ => text(one).to_owned(),
        };
        let files = list(&body["media_ids"]).to_vec();
        if self.statuses.iter().flat_map(|status| &status.content.files).any(|file| files.contains(file)) {
            return error(422, "The file is attached to another post");
        }
        let mut content = Content {
            files,
            text: text(&body["status"]).trim().to_owned(),
            visibility: body["visibility"].as_str().unwrap_or("public").to_owned(),
            warning: text(&body["spoiler_text"]).to_owned(),
            parent,
            choices: list(&body["poll"]["options"]).iter().map(choice).collect(),
            repost_of: None,
        };
        match parse(text(&body["scheduled_at"])) {
            Some(due) if due < now + SCHEDULE_LEAD => error(422, "The scheduled date must be in the future"),
            Some(due) => (200, show_entry(self.enqueue(vec![content], due, origin))),
            None => {
                if self.adds_footer {
                    content.text.push_str(" #bakery");
                }
                let id = self.post(SHOP, content, now, Some(origin));
                self.keys.extend(key.map(|key| (key.clone(), id)));
                self.status(id).map_or_else(not_found, |status| (200, self.show(status)))
            }
        }
    }

    fn scheduled(&mut self, method: &str, id: &str, now: i64) -> (u16, Value) {
        let entry = self.entries.iter_mut().find(|entry| entry.is_waiting() && id.parse() == Ok(entry.id));
        let Some(entry) = entry else { return not_found() };
        if method != "DELETE" {
            return (200, show_entry(entry));
        }
        entry.is_deleted = true;
        entry.goes_out_anyway = self.kind == Kind::GoToSocial && entry.due <= now;
        (200, json!({}))
    }

    fn one_status(&mut self, request: &Request, id: &str, rest: &[&str], origin: Origin) -> (u16, Value) {
        let Some(mut status) = self.visible().find(|status| id.parse() == Ok(status.id)).cloned() else {
            return not_found();
        };
        let body = match (request.method.as_str(), rest) {
            ("GET", []) | ("POST", ["favourite" | "unfavourite"]) => self.show(&status),
            ("POST", [action @ ("reblog" | "unreblog")]) => {
                self.boost(status.id, *action == "reblog", origin);
                self.show(&status)
            }
            ("GET", ["source"]) => {
                json!({ "id": id, "text": status.content.text, "spoiler_text": status.content.warning })
            }
            ("GET", ["history"]) => {
                let mut all = Vec::new();
                for version in &status.versions {
                    let mut shown = self.show(&status);
                    (shown["content"], shown["created_at"]) =
                        (json!(html(&version.text)), json!(timestamp(version.at)));
                    all.push(shown);
                }
                all.into()
            }
            ("GET", ["context"]) => {
                let related = |is: &dyn Fn(&Status) -> bool| -> Value {
                    self.visible().filter(|other| is(other)).map(|other| self.show(other)).collect()
                };
                json!({ "ancestors": related(&|other| self.is_below(&status, other.id)),
                    "descendants": related(&|other| self.is_below(other, status.id)) })
            }
            ("PUT", []) if status.author == SHOP => {
                status.content.files = list(&request.json()["media_ids"]).to_vec();
                status.edit(text(&request.json()["status"]).to_owned(), origin.arrived_at, Some(origin));
                self.show(&status)
            }
            ("DELETE", []) if status.author == SHOP => {
                (status.deleted_at, status.deleted_by_sendoff) = (origin.arrived_at, true);
                self.show(&status)
            }
            _ => return not_found(),
        };
        if let Some(stored) = self.status_mut(status.id) {
            *stored = status;
        }
        (200, body)
    }

    fn is_below(&self, status: &Status, id: usize) -> bool {
        let parent = status.content.parent.and_then(|parent| self.status(parent));
        parent.is_some_and(|parent| parent.id == id || self.is_below(parent, id))
    }
}

fn show_entry(entry: &Entry) -> Value {
    let content = &entry.parts[0];
    let poll = (!content.choices.is_empty()).then(|| json!({ "options": content.choices, "multiple": false }));
    let params = json!({ "text": content.text, "spoiler_text": content.warning, "visibility": content.visibility, "poll": poll });
    json!({ "id": entry.id.to_string(), "scheduled_at": timestamp(entry.due), "params": params, "media_attachments": attachments(content) })
}
