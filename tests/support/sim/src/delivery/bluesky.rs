//! A Bluesky PDS over a [`Site`] (atproto.com/specs/repository). A record's key is taken only while the record exists.

use domain::text::tid::tid;
use serde_json::{Value, json};

use super::site::{Content, Kind, Origin, SHOP, Site, Status, list, text};
use super::time::{NEVER, timestamp};
use super::traffic::Request;

pub const ORIGIN: &str = "https://pds.example";
pub const HANDLE: &str = "shop.pds.example";
const DID: &str = "did:web:pds.example";
pub const REPOST: &str = "app.bsky.feed.repost";

fn error(code: &str) -> (u16, Value) {
    (400, json!({ "error": code, "message": code }))
}

fn uri(key: &str) -> String {
    if key.starts_with(REPOST) { format!("at://{DID}/{key}") } else { format!("at://{DID}/app.bsky.feed.post/{key}") }
}

impl Site {
    pub fn answer_as_bluesky(&mut self, request: &Request, origin: Origin) -> (u16, Value) {
        let body = request.json();
        let key = request.query("rkey").unwrap_or(text(&body["rkey"]));
        // each collection has keys of its own
        let is_repost = request.query("collection").unwrap_or(text(&body["collection"])) == REPOST;
        let key = &if is_repost { format!("{REPOST}/{key}") } else { key.to_owned() };
        let answer = match request.path.trim_start_matches("/xrpc/com.atproto.") {
            "/.well-known/did.json" => {
                let pds =
                    json!({ "id": "#atproto_pds", "type": "AtprotoPersonalDataServer", "serviceEndpoint": ORIGIN });
                json!({ "id": DID, "alsoKnownAs": [format!("at://{HANDLE}")], "service": [pds] })
            }
            "server.createSession" | "server.refreshSession" | "server.getSession" => {
                json!({ "did": DID, "handle": HANDLE, "accessJwt": "sim-access", "refreshJwt": "sim-refresh",
                    "active": !self.refuses_account, "status": self.refuses_account.then_some("deactivated") })
            }
            "repo.putRecord" | "repo.deleteRecord" if self.refuses_account => {
                return (401, json!({ "error": "AccountDeactivated", "message": "Account is deactivated" }));
            }
            "sync.getLatestCommit" if self.refuses_account => return error("RepoDeactivated"),
            "repo.getRecord" | "repo.listRecords" if self.refuses_account => return error("InvalidRequest"),
            "server.describeServer" | "server.deleteSession" => json!({}),
            "sync.getLatestCommit" => {
                let changes = self.statuses.iter().flat_map(|status| [status.first().at, status.deleted_at]);
                let latest = timestamp(changes.filter(|at| *at != NEVER).max().unwrap_or(0));
                json!({ "rev": tid(latest.as_microsecond().unsigned_abs(), 0) })
            }
            "repo.uploadBlob" => json!({ "blob": { "$type": "blob", "ref": { "$link": self.upload() } } }),
            "repo.putRecord" if is_repost => return self.put_repost(key, &body["record"], origin),
            "repo.listRecords" if is_repost => {
                let shared = self.statuses.iter().filter(|one| one.is_live()).filter_map(|one| one.content.repost_of);
                let record = |id| json!({ "value": { "subject": { "uri": uri(self.key_of(id)) } } });
                json!({ "records": shared.map(record).collect::<Value>() })
            }
            "repo.putRecord" => return self.put_record(key, &body["record"], origin),
            "repo.getRecord" => return self.show_record(key),
            "repo.deleteRecord" => {
                if let Some(status) = self.record(key).map(|status| status.id).and_then(|id| self.status_mut(id)) {
                    (status.deleted_at, status.deleted_by_sendoff) = (origin.arrived_at, true);
                }
                json!({})
            }
            _ => return error("MethodNotImplemented"),
        };
        (200, answer)
    }

    pub fn bluesky_link(&self, status: usize) -> String {
        format!("https://bsky.app/profile/{DID}/post/{}", self.key_of(status))
    }

    /// A known limit: a request that is still on its way when its twin's post is deleted finds the key free again.
    pub fn has_revived(&self, late: &Status, deleted: &Status) -> bool {
        // a boost has no key, and the same limit
        (self.kind == Kind::Bluesky || late.content.repost_of.is_some())
            && self.key_of(late.id) == self.key_of(deleted.id)
            && late
                .first()
                .origin
                .is_some_and(|origin| (origin.sent_at..origin.arrived_at).contains(&deleted.deleted_at))
    }

    fn key_of(&self, status: usize) -> &str {
        self.keys.iter().find(|(_, id)| *id == status).map_or("", |(key, _)| key)
    }

    fn record(&self, key: &str) -> Option<&Status> {
        self.statuses.iter().find(|status| status.is_live() && self.key_of(status.id) == key)
    }

    fn show_record(&self, key: &str) -> (u16, Value) {
        let Some(status) = self.record(key) else { return error("RecordNotFound") };
        let reply = status.content.parent.map(|id| json!({ "parent": { "uri": uri(self.key_of(id)) } }));
        let value = json!({ "text": status.content.text, "createdAt": timestamp(status.first().at), "reply": reply });
        (200, json!({ "uri": uri(key), "cid": format!("cid{key}"), "value": value }))
    }

    /// A PDS stores a second repost of the same post under another key.
    fn put_repost(&mut self, key: &str, record: &Value, origin: Origin) -> (u16, Value) {
        let original = self.keys.iter().rfind(|(key, _)| record["subject"]["uri"] == uri(key)).map(|(_, id)| *id);
        let Some(original) = original else { return error("InvalidRequest") };
        if self.record(key).is_none() {
            let id = self.add_repost(original, origin);
            self.keys.push((key.to_owned(), id));
        }
        self.show_record(key)
    }

    /// The same record again changes nothing. A PDS doesn't check that a reply's parent still exists.
    fn put_record(&mut self, key: &str, record: &Value, origin: Origin) -> (u16, Value) {
        match self.record(key) {
            Some(status) if record["text"] != status.content.text => return error("InvalidSwap"),
            Some(_) => {}
            None => {
                let parent = self.keys.iter().rfind(|(key, _)| record["reply"]["parent"]["uri"] == uri(key));
                let files = list(&record["embed"]["images"]).iter().map(|one| one["image"]["ref"]["$link"].clone());
                let content = Content {
                    parent: parent.map(|(_, id)| *id),
                    files: files.collect(),
                    ..Content::public(text(&record["text"]))
                };
                let id = self.post(SHOP, content, origin.arrived_at, Some(origin));
                self.keys.push((key.to_owned(), id));
            }
        }
        self.show_record(key)
    }
}
