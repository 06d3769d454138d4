//! Likes, blocks and hidden replies are records: `app.bsky.feed.like`, `app.bsky.graph.block` and `app.bsky.feed.threadgate`.

use domain::text::tid::tid;
use egress::Request;
use jiff::Timestamp;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use super::record::COLLECTION;
use super::stored::Stored;
use super::threadgate::GATE;
use super::{Bluesky, xrpc};
use crate::error::{CallError, Detail};
use crate::inbox::{Action, Target, not_offered};
use crate::reader::{self, Fields as _};

const PUT: &str = "com.atproto.repo.putRecord";

/// Derived from the subject, so a repeat writes the same record and an undo finds it. As a time, it is in the past.
fn record_key(subject: &str) -> String {
    let [a, b, c, d, e, f, g, ..]: [u8; 32] = Sha256::digest(subject).into();
    tid(u64::from_be_bytes([0, 4, a, b, c, d, e, f]), g.into())
}

impl Bluesky {
    pub(super) async fn moderate(
        &self,
        stored: &Stored,
        target: &Target,
        action: Action,
        on: bool,
        now: Timestamp,
    ) -> Result<(), CallError> {
        let (collection, id, subject) = match action {
            Action::Block => ("app.bsky.graph.block", &target.author_id, json!(target.author_id)),
            Action::Like | Action::Hide if target.is_direct() => return Err(not_offered()),
            Action::Like => ("app.bsky.feed.like", &target.id, json!({ "uri": target.id, "cid": target.cid })),
            Action::Hide => return self.hide(stored, target, on, now).await,
        };
        let (repo, rkey) = (&stored.did, record_key(id));
        if !on {
            let body = json!({ "repo": repo, "collection": collection, "rkey": rkey });
            return self.write(stored, "com.atproto.repo.deleteRecord", &body, now).await;
        }
        let record = json!({ "$type": collection, "subject": subject, "createdAt": format!("{now:.3}") });
        self.write(stored, PUT, &json!({ "repo": repo, "collection": collection, "rkey": rkey, "record": record }), now)
            .await
    }

    /// The same record says who may reply, which must stay as it is.
    async fn hide(&self, stored: &Stored, target: &Target, on: bool, now: Timestamp) -> Result<(), CallError> {
        let root = target.root.as_ref().map_or("", |root| root.id.as_str());
        let Some(rkey) = root.strip_prefix(&format!("at://{}/{COLLECTION}/", stored.did)) else {
            let detail = Detail::new("Only the author of a thread can hide its replies.", &[]);
            return Err(CallError::Refused { status: 400, detail });
        };
        let query = [("repo", stored.did.as_str()), ("collection", GATE), ("rkey", rkey)];
        let url = xrpc::method(&stored.pds, "com.atproto.repo.getRecord", &query)?;
        let response = self.egress.send(Request::get(&url)).await?;
        let old = reader::json(&response)?;
        if old.text("/error") != Some("RecordNotFound") {
            xrpc::judge(&response, now, stored).call()?;
        }
        let others = old.list("/value/hiddenReplies").iter().filter_map(Value::as_str).filter(|uri| *uri != target.id);
        let hidden: Vec<&str> = others.chain(on.then_some(target.id.as_str())).collect();
        let new = json!({ "$type": GATE, "post": root, "createdAt": format!("{now:.3}") });
        let mut record = old.get("value").unwrap_or(&new).as_object().cloned().unwrap_or_default();
        record.insert("hiddenReplies".to_owned(), json!(hidden));
        let swap = old.text("/cid");
        let body =
            json!({ "repo": stored.did, "collection": GATE, "rkey": rkey, "record": record, "swapRecord": swap });
        self.write(stored, PUT, &body, now).await
    }

    async fn write(&self, stored: &Stored, nsid: &str, body: &Value, now: Timestamp) -> Result<(), CallError> {
        let url = xrpc::method(&stored.pds, nsid, &[])?;
        let response = self.send_as(stored, ("POST", &url), Request::post(&url).json(body), now).await?;
        xrpc::judge_optional(&response, now, stored).call()?;
        // a captive portal answers 200 too, but not with JSON
        if response.body.is_empty() { Ok(()) } else { reader::json(&response).map(drop) }
    }
}
