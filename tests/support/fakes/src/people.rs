//! People with accounts at the real servers, and what they read there with other clients.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use reqwest::RequestBuilder;
use reqwest::multipart::{Form, Part};
use serde_json::{Value, json};

use crate::http::{bytes, client, json as answer};
use crate::servers::{Mastodon, Pds};

pub const PASSWORD: &str = "hunter2hunter2";

/// A number that no other test of this run has.
pub fn unique() -> u64 {
    static NEXT: AtomicU64 = AtomicU64::new(1);
    NEXT.fetch_add(1, Ordering::Relaxed)
}

/// Somebody with a new account on a PDS.
#[derive(Debug, Clone)]
pub struct BlueskyPerson {
    pub handle: String,
    pub did: String,
    pub pds: String,
}

impl BlueskyPerson {
    /// Writes a record of this type with another client, and returns its `uri` and `cid`.
    ///
    /// # Panics
    /// The server refuses.
    pub fn creates(&self, collection: &str, mut record: Value) -> Value {
        record["$type"] = json!(collection);
        if record.get("createdAt").is_none() {
            record["createdAt"] = json!(format!("{:.3}", crate::scripted::now()));
        }
        let body = json!({ "repo": self.did, "collection": collection, "record": record });
        let url = format!("{}/xrpc/com.atproto.repo.createRecord", self.pds);
        let made = answer(client().post(url).bearer_auth(self.session()).json(&body));
        json!({ "uri": made["uri"], "cid": made["cid"] })
    }

    /// # Panics
    /// The server makes no account.
    pub fn new(pds: &Pds, name: &str) -> Self {
        Self::at(&pds.url, name)
    }

    /// As [`BlueskyPerson::new`], on the PDS at this URL.
    ///
    /// # Panics
    /// The server refuses.
    pub fn at(pds: &str, name: &str) -> Self {
        // the PDS allows 18 characters before the dot: 7 for the name, 4 for the counter, and 6 for the largest process id
        assert!(name.len() <= 7, "the name {name} is too long for a handle");
        let handle = format!("{name}{}-{:x}.test", unique(), std::process::id());
        let body = json!({ "handle": handle, "email": format!("{handle}@x.example"), "password": PASSWORD });
        let url = format!("{pds}/xrpc/com.atproto.server.createAccount");
        let account = answer(client().post(url).json(&body));
        Self { handle, did: account["did"].as_str().expect("a DID").to_owned(), pds: pds.to_owned() }
    }

    /// An app password, made with the account's own password as the app does.
    ///
    /// # Panics
    /// The server makes none.
    pub fn app_password(&self, name: &str) -> String {
        self.create_password(&json!({ "name": name }))
    }

    /// An app password that allows direct messages.
    pub fn chat_password(&self) -> String {
        self.create_password(&json!({ "name": "chat", "privileged": true }))
    }

    /// Posts `@handle text`, and returns its `uri` and `cid`.
    pub fn mentions(&self, other: &Self, text: &str) -> Value {
        let feature = json!({ "$type": "app.bsky.richtext.facet#mention", "did": other.did });
        let facet = json!({ "index": { "byteStart": 0, "byteEnd": other.handle.len() + 1 }, "features": [feature] });
        self.creates("app.bsky.feed.post", json!({ "text": format!("@{} {text}", other.handle), "facets": [facet] }))
    }

    fn create_password(&self, body: &Value) -> String {
        let session = self.session();
        let url = format!("{}/xrpc/com.atproto.server.createAppPassword", self.pds);
        let made = answer(client().post(url).bearer_auth(session).json(body));
        made["password"].as_str().expect("a password").to_owned()
    }

    /// Takes an app password back: what was signed in with it is signed out.
    ///
    /// # Panics
    /// The server does not.
    pub fn revoke_app_password(&self, name: &str) {
        let session = self.session();
        let url = format!("{}/xrpc/com.atproto.server.revokeAppPassword", self.pds);
        let (status, text) =
            crate::http::answer(client().post(url).bearer_auth(session).json(&json!({ "name": name })));
        assert_eq!(status, 200, "{text}");
    }

    /// Every post of the repository, oldest first: `{uri, cid, value}` each.
    ///
    /// # Panics
    /// The server does not tell.
    pub fn posts(&self) -> Vec<Value> {
        self.records("app.bsky.feed.post")
    }

    /// As [`Self::posts`], of any collection.
    ///
    /// # Panics
    /// The server doesn't list them.
    pub fn records(&self, collection: &str) -> Vec<Value> {
        let query = [("repo", self.did.as_str()), ("collection", collection), ("limit", "100")];
        let url = format!("{}/xrpc/com.atproto.repo.listRecords?reverse=true", self.pds);
        let listed = answer(client().get(url).query(&query));
        listed["records"].as_array().expect("records").clone()
    }

    /// The posts whose text contains `words`.
    pub fn posts_with(&self, words: &str) -> Vec<Value> {
        let has = |post: &Value| post["value"]["text"].as_str().is_some_and(|text| text.contains(words));
        self.posts().into_iter().filter(has).collect()
    }

    /// Gives the account a display name, with another client.
    ///
    /// # Panics
    /// The server does not take it.
    pub fn is_called(&self, name: &str) {
        let record = json!({ "$type": "app.bsky.actor.profile", "displayName": name });
        let body = json!({
            "repo": self.did, "collection": "app.bsky.actor.profile", "rkey": "self", "record": record,
        });
        let url = format!("{}/xrpc/com.atproto.repo.putRecord", self.pds);
        answer(client().post(url).bearer_auth(self.session()).json(&body));
    }

    /// Sets the account's profile picture to a PNG, with another client.
    ///
    /// # Panics
    /// The server does not take it.
    pub fn sets_avatar(&self, png: Vec<u8>) {
        let upload = client().post(format!("{}/xrpc/com.atproto.repo.uploadBlob", self.pds));
        let uploaded = answer(upload.bearer_auth(self.session()).header("content-type", "image/png").body(png));
        let record = json!({ "$type": "app.bsky.actor.profile", "avatar": uploaded["blob"] });
        let body =
            json!({ "repo": self.did, "collection": "app.bsky.actor.profile", "rkey": "self", "record": record });
        self.does("com.atproto.repo.putRecord", &body);
    }

    /// Calls a procedure of the server as this person, with another client.
    ///
    /// # Panics
    /// The server refuses.
    pub fn does(&self, procedure: &str, body: &Value) {
        let request = client().post(format!("{}/xrpc/{procedure}", self.pds)).bearer_auth(self.session());
        bytes(if body.is_null() { request } else { request.json(body) });
    }

    /// The test server's administrator takes the account down.
    pub fn is_suspended(&self) {
        let subject = json!({ "$type": "com.atproto.admin.defs#repoRef", "did": self.did });
        let request = client().post(format!("{}/xrpc/com.atproto.admin.updateSubjectStatus", self.pds));
        bytes(
            request
                .basic_auth("admin", Some("admin-pass"))
                .json(&json!({ "subject": subject, "takedown": { "applied": true } })),
        );
    }

    /// The bytes of an image as it lies in the repository.
    pub fn blob(&self, cid: &str) -> Vec<u8> {
        let url = format!("{}/xrpc/com.atproto.sync.getBlob", self.pds);
        bytes(client().get(url).query(&[("did", self.did.as_str()), ("cid", cid)]))
    }

    fn session(&self) -> String {
        let body = json!({ "identifier": self.handle, "password": PASSWORD });
        let session = answer(client().post(format!("{}/xrpc/com.atproto.server.createSession", self.pds)).json(&body));
        session["accessJwt"].as_str().expect("a session").to_owned()
    }
}

/// What `ada` of the Mastodon-compatible server reads with another client.
impl Mastodon {
    /// Returns the status.
    pub fn ben_posts(&self, status: &Value) -> Value {
        answer(client().post(format!("{}/api/v1/statuses", self.url)).bearer_auth("ben_token").json(status))
    }

    /// A status as she sees it.
    pub fn status(&self, id: &Value) -> Value {
        let url = format!("{}/api/v1/statuses/{}", self.url, id.as_str().unwrap_or_default());
        answer(client().get(url).bearer_auth("ada_token"))
    }

    /// Her statuses whose source text contains `words`, oldest first.
    ///
    /// # Panics
    /// The server does not tell.
    pub fn statuses_with(&self, words: &str) -> Vec<Value> {
        let me =
            answer(client().get(format!("{}/api/v1/accounts/verify_credentials", self.url)).bearer_auth("ada_token"));
        let id = me["id"].as_str().expect("an id");
        let url = format!("{}/api/v1/accounts/{id}/statuses?limit=40", self.url);
        let listed = answer(client().get(url).bearer_auth("ada_token"));
        let mut found: Vec<Value> = listed.as_array().expect("statuses").clone();
        found.retain(|status| self.source_text(status).is_some_and(|text| text.contains(words)));
        found.reverse();
        found
    }

    /// `None` if another test has deleted the status meanwhile. Tests poll for forty statuses at a time, so each is asked for once.
    fn source_text(&self, status: &Value) -> Option<String> {
        static KNOWN: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());
        let known = || KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
        let version = format!("{} {} {} {}", self.url, status["id"], status["edited_at"], status["content"]);
        if let Some(text) = known().get(&version) {
            return Some(text.clone());
        }
        let (code, source) = crate::http::answer(self.source_request(status));
        if code == 404 {
            return None;
        }
        assert_eq!(code, 200, "{source}");
        let text = serde_json::from_str::<Value>(&source).expect("JSON")["text"].as_str()?.to_owned();
        known().insert(version, text.clone());
        Some(text)
    }

    /// Uploads a PNG, and returns the path at which the server serves it.
    ///
    /// # Panics
    /// The server does not take it.
    pub fn uploads(&self, png: Vec<u8>) -> String {
        let file = Part::bytes(png).file_name("ada.png").mime_str("image/png").expect("a media type");
        let upload = client().post(format!("{}/api/v2/media", self.url)).bearer_auth("ada_token");
        let media = answer(upload.multipart(Form::new().part("file", file)));
        media["url"].as_str().and_then(|url| url.strip_prefix(&self.url)).expect("its own URL").to_owned()
    }

    /// The file of a status's first attachment.
    ///
    /// # Panics
    /// The server does not have it.
    pub fn attachment(&self, status: &Value) -> Vec<u8> {
        let url = status.pointer("/media_attachments/0/url").and_then(Value::as_str).expect("an attachment");
        bytes(client().get(url))
    }

    /// `{text, spoiler_text}` as they were sent.
    ///
    /// # Panics
    /// The server does not tell.
    pub fn source(&self, status: &Value) -> Value {
        answer(self.source_request(status))
    }

    fn source_request(&self, status: &Value) -> RequestBuilder {
        let id = status["id"].as_str().expect("an id");
        client().get(format!("{}/api/v1/statuses/{id}/source", self.url)).bearer_auth("ada_token")
    }
}
