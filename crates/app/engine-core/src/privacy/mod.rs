//! Exporting and deleting what a team server stores, and retention periods.

mod personal;

use contract::privacy::{
    DeleteMyAccount, DeleteOrganisation, Expired, GetPrivacy, KeepOrganisation, PreviewRetention, Privacy,
    ProveFactorAt, SetRetention,
};
use contract::{ApiError, Code};
use domain::privacy::Retention;
use serde::Deserialize;
use serde_json::{Value, json};

pub(crate) use self::personal::expire_daily;
use crate::dispatch::{Call, handler};
use crate::engine::Engine;
use crate::teams::failure;
use crate::teams::link::signed;

/// The server keeps the inbox's period apart, for the sake of version 0.2.
#[derive(Debug, Deserialize)]
struct PrivacyResponse {
    #[serde(flatten)]
    privacy: Privacy,
    messages_days: Option<u32>,
}

impl Engine {
    pub(crate) async fn privacy_request(
        &self,
        method: &str,
        path: &str,
        body: Option<Value>,
    ) -> Result<Privacy, ApiError> {
        let PrivacyResponse { mut privacy, messages_days } = self.organisation_request(method, path, body).await?;
        privacy.retention.messages_days = messages_days;
        Ok(privacy)
    }

    /// Names the inbox's period only to set or clear it, because an older server refuses the field.
    async fn retention_body(&self, retention: Retention) -> Result<Value, ApiError> {
        let mut body = json!(retention);
        if self.privacy_request("GET", "/privacy", None).await?.retention.messages_days.is_some()
            && let Some(fields) = body.as_object_mut()
        {
            fields.entry("messages_days").or_insert(Value::Null);
        }
        Ok(body)
    }
}

#[handler]
async fn get_privacy(call: &Call, _: GetPrivacy) -> Result<Privacy, ApiError> {
    if call.engine.team.is_none() {
        return Ok(Privacy { retention: call.engine.personal_retention().await?, delete_at: None });
    }
    call.engine.privacy_request("GET", "/privacy", None).await
}

#[handler]
async fn preview_retention(call: &Call, command: PreviewRetention) -> Result<Expired, ApiError> {
    if call.engine.team.is_none() {
        return call.engine.preview_personal_retention(command.retention).await;
    }
    call.engine
        .organisation_request("POST", "/retention/preview", Some(call.engine.retention_body(command.retention).await?))
        .await
}

#[handler]
async fn set_retention(call: &Call, command: SetRetention) -> Result<Privacy, ApiError> {
    if call.engine.team.is_none() {
        return call.set_personal_retention(command.retention).await;
    }
    call.engine.privacy_request("PUT", "/retention", Some(call.engine.retention_body(command.retention).await?)).await
}

#[handler]
async fn delete_organisation(call: &Call, command: DeleteOrganisation) -> Result<Privacy, ApiError> {
    call.engine.privacy_request("POST", "/deletion", Some(json!({ "name": command.name }))).await
}

#[handler]
async fn keep_organisation(call: &Call, _: KeepOrganisation) -> Result<Privacy, ApiError> {
    call.engine.privacy_request("DELETE", "/deletion", None).await
}

#[handler]
async fn delete_my_account(call: &Call, command: DeleteMyAccount) -> Result<(), ApiError> {
    let link = call.host.teams().link(&command.server).await?;
    let password = command.password.as_ref().map(|password| password.0.as_str());
    let body = json!({ "password": password, "keep_content": command.keep_content });
    link.request::<()>("POST", "/me/erasure", Some(body)).await?;
    Box::pin(call.host.forget_account(&command.server)).await
}

#[handler]
async fn prove_factor_at(call: &Call, command: ProveFactorAt) -> Result<(), ApiError> {
    let link = call.host.teams().link(&command.server).await?;
    let page = signed!(link, |access| link.server.factor_page(access)).map_err(|error| failure(&error))?;
    let opened = call.engine.ports.opener.open(&page);
    opened.map_err(|error| ApiError::new(Code::Internal, "Your browser could not be opened.").with_detail(error))
}
