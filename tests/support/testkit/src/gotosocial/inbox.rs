//! Notifications, favourites and blocks.

use serde_json::{Value, json};

use super::{State, error, text};
use crate::scripted::{Request, Response};

fn mentions(sent: &Value, name: &str) -> bool {
    text(&sent["status"]).split_whitespace().any(|word| word.strip_prefix('@') == Some(name))
}

impl State {
    /// The account's statuses that this person can read. Without a mention, nobody can read a direct one.
    pub fn readable_by(&self, name: &str) -> Vec<Value> {
        let is_private = |sent: &Value| matches!(text(&sent["visibility"]), "direct" | "private");
        let own = self.statuses.values().filter(|sent| sent["author"].is_null());
        own.filter(|sent| !is_private(sent) || mentions(sent, name)).cloned().collect()
    }

    /// Only a status with `@ada` or the field `notifies` is listed, even if it is a reply. `min_id` pages without gaps; `since_id` skips to the newest.
    pub(super) fn notifications(&self, request: &Request) -> Value {
        let [min, since, max] = ["min_id", "since_id", "max_id"].map(|name| request.parameter(name));
        let limit = request.parameter("limit").parse().unwrap_or(20_usize).min(80);
        let found = self.statuses.iter().filter(|(id, sent)| {
            **id > min
                && **id > since
                && (max.is_empty() || **id < max)
                && !sent["author"].is_null()
                && (mentions(sent, "ada") || sent["notifies"] == true)
        });
        let mut page: Vec<_> =
            if min.is_empty() { found.rev().take(limit).collect() } else { found.take(limit).collect() };
        page.sort_by(|one, other| other.0.cmp(one.0));
        let shown = page.into_iter().map(|(id, sent)| {
            let status = self.show(id);
            json!({ "id": id, "type": "mention", "created_at": sent["created_at"], "account": status["account"], "status": status })
        });
        shown.collect()
    }

    pub(super) fn act(&mut self, id: &str, action: &str) -> Response {
        let kind = action.trim_start_matches("un");
        let scopes = self.scopes.as_deref().unwrap_or_default();
        if !scopes.split(' ').any(|scope| scope == "write" || scope == format!("write:{kind}s")) {
            return error(403, "Forbidden: token has insufficient scope permission");
        }
        let done = format!("{kind} {id}");
        self.actions.retain(|other| *other != done);
        self.actions.extend((kind == action).then_some(done));
        Response::new(200, json!({ "id": id }))
    }
}
