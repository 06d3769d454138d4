//! SCIM settings.

use contract::ApiError;
use contract::scim::{CreateScimToken, GetScim, RevokeScimToken, Scim, ScimToken, SetScimRoles};
use serde_json::json;

use crate::dispatch::{Call, Handle};

impl Handle<GetScim> for Call {
    async fn handle(&self, _: GetScim) -> Result<Scim, ApiError> {
        self.engine.organisation_request("GET", "/scim", None).await
    }
}

impl Handle<CreateScimToken> for Call {
    async fn handle(&self, _: CreateScimToken) -> Result<ScimToken, ApiError> {
        self.engine.organisation_request("POST", "/scim/token", Some(json!({}))).await
    }
}

impl Handle<RevokeScimToken> for Call {
    async fn handle(&self, _: RevokeScimToken) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", "/scim/token", None).await
    }
}

impl Handle<SetScimRoles> for Call {
    async fn handle(&self, command: SetScimRoles) -> Result<Scim, ApiError> {
        self.engine.organisation_request("PATCH", "/scim", Some(json!(command))).await
    }
}
