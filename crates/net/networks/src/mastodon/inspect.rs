//! A login's scopes and rate limit.

use egress::Request;
use serde_json::Value;

use super::Mastodon;
use super::authorize::{NO_CLIENT, missing};
use super::stored::Stored;
use crate::error::CallError;
use crate::inspection::{Inspection, Permissions, Purpose, Quota};
use crate::reader::Fields as _;

impl Mastodon {
    /// Since 4.3, Mastodon lists the scopes of a token's app. Sendoff's tokens and those from the server's settings have the same.
    pub(super) async fn inspect_app(&self, stored: &Stored) -> Result<Inspection, CallError> {
        let request = Request::get(stored.server.at("/api/v1/apps/verify_credentials"));
        let response = self.egress.send(request.bearer(stored.token.expose())).await?;
        let app: Value = response.json().unwrap_or_default();
        let scopes: Vec<&str> = app.list("/scopes").iter().filter_map(Value::as_str).collect();
        let mut found = Inspection { quota: Quota::of_headers(&response), ..Inspection::default() };
        if !scopes.is_empty() {
            let names = missing(&scopes.join(" "));
            found.permissions = Permissions::Current;
            found.missing.extend((!names.is_empty()).then_some((names, Purpose::Publishing)));
        } else if stored.app.client_id.expose() != NO_CLIENT {
            found.permissions = Permissions::AtSignIn;
        }
        Ok(found)
    }
}
