//! Who may reply: a second record with the post's key. Both are written in one commit, so a post that is found after a lost
//! response has its restriction too.

use domain::network::Network;
use egress::Request;
use serde_json::{Value, json};

use super::record::COLLECTION;
use super::stored::Stored;
use super::{Bluesky, xrpc};
use crate::adapter::PrepareInput;
use crate::error::CallError;

pub(super) const GATE: &str = "app.bsky.feed.threadgate";
pub(super) const APPLY_WRITES: &str = "com.atproto.repo.applyWrites";
/// Holds the gate's write in a frozen request, which otherwise has the form of any other post's.
pub(super) const FIELD: &str = "threadgate";
const RULES: [(&str, &str); 3] =
    [("mentioned", "mentionRule"), ("following", "followingRule"), ("followers", "followerRule")];

impl Bluesky {
    /// `None` if everybody may reply.
    pub(super) async fn gate_write(
        &self,
        stored: &Stored,
        input: &PrepareInput<'_>,
    ) -> Result<Option<Value>, CallError> {
        let chosen = input.options.selected(Network::Bluesky, "reply_control");
        if chosen.is_empty() || input.reply.is_some() {
            return Ok(None);
        }
        // an empty list allows nobody
        let rules = RULES.iter().filter(|(choice, _)| chosen.contains(choice));
        let gate = json!({
            "$type": GATE,
            "post": format!("at://{}/{COLLECTION}/{}", stored.did, input.key),
            "allow": rules.map(|(_, rule)| json!({ "$type": format!("{GATE}#{rule}") })).collect::<Value>(),
            "createdAt": format!("{:.3}", input.created_at),
        });
        // a gate outlives its post, and a deleted post is sent again with the same key
        let query = [("repo", stored.did.as_str()), ("collection", GATE), ("rkey", input.key)];
        let url = xrpc::method(&stored.pds, "com.atproto.repo.getRecord", &query)?;
        let action = if self.egress.send(Request::get(&url)).await?.is_success() { "update" } else { "create" };
        Ok(Some(
            json!({ "$type": format!("{APPLY_WRITES}#{action}"), "collection": GATE, "rkey": input.key, "value": gate }),
        ))
    }
}

/// The body of `applyWrites` for a frozen request that has a gate. It fails as a whole if the post exists.
pub(super) fn writes(request: &str) -> Option<String> {
    let frozen: Value = serde_json::from_str(request).ok()?;
    let gate = frozen.get(FIELD)?;
    let post = json!({
        "$type": format!("{APPLY_WRITES}#create"),
        "collection": COLLECTION,
        "rkey": frozen.get("rkey"),
        "value": frozen.get("record"),
    });
    Some(json!({ "repo": frozen.get("repo"), "writes": [post, gate] }).to_string())
}
