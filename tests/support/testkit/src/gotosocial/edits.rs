//! An edit replaces a status: what it leaves out is removed, a poll's clock restarts, and the same edit again is refused.

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{State, error};
use crate::scripted::{self, Response};

const REPLACED: [&str; 6] = ["status", "spoiler_text", "sensitive", "language", "media_ids", "poll"];

/// A status's poll as the API shows it.
pub(super) fn poll(sent: &Value) -> Value {
    let shown = || {
        let since: Timestamp = sent.get("edited_at").unwrap_or(&sent["created_at"]).as_str()?.parse().ok()?;
        let options =
            sent["poll"]["options"].as_array()?.iter().map(|title| json!({ "title": title, "votes_count": 0 }));
        Some(json!({
            "options": options.collect::<Value>(),
            "multiple": sent["poll"]["multiple"] == true,
            "expires_at": since + SignedDuration::from_secs(sent["poll"]["expires_in"].as_i64()?),
        }))
    };
    shown().unwrap_or_else(|| sent["poll"].clone())
}

impl State {
    pub(super) fn edit(&mut self, id: &str, sent: &Value) -> Response {
        let Some(status) = self.statuses.get_mut(id) else { return error(404, "Not Found") };
        if REPLACED.iter().all(|field| status[field] == sent[field]) {
            return error(422, "Unprocessable Entity: status was not changed");
        }
        for field in REPLACED {
            status[field] = sent[field].clone();
        }
        status["edited_at"] = json!(self.now.unwrap_or_else(scripted::now));
        status["edits"] = json!(status["edits"].as_u64().unwrap_or(0) + 1);
        Response::new(200, self.show(id))
    }
}
