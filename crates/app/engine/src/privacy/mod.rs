//! Exporting and deleting what a team server stores, and retention periods.

mod export;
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
use crate::dispatch::{Call, Handle};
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

impl Handle<GetPrivacy> for Call {
    async fn handle(&self, _: GetPrivacy) -> Result<Privacy, ApiError> {
        if self.engine.team.is_none() {
            return Ok(Privacy { retention: self.engine.personal_retention().await?, delete_at: None });
        }
        self.engine.privacy_request("GET", "/privacy", None).await
    }
}

impl Handle<PreviewRetention> for Call {
    async fn handle(&self, command: PreviewRetention) -> Result<Expired, ApiError> {
        if self.engine.team.is_none() {
            return self.engine.preview_personal_retention(command.retention).await;
        }
        self.engine
            .organisation_request(
                "POST",
                "/retention/preview",
                Some(self.engine.retention_body(command.retention).await?),
            )
            .await
    }
}

impl Handle<SetRetention> for Call {
    async fn handle(&self, command: SetRetention) -> Result<Privacy, ApiError> {
        if self.engine.team.is_none() {
            return self.set_personal_retention(command.retention).await;
        }
        self.engine
            .privacy_request("PUT", "/retention", Some(self.engine.retention_body(command.retention).await?))
            .await
    }
}

impl Handle<DeleteOrganisation> for Call {
    async fn handle(&self, command: DeleteOrganisation) -> Result<Privacy, ApiError> {
        self.engine.privacy_request("POST", "/deletion", Some(json!({ "name": command.name }))).await
    }
}

impl Handle<KeepOrganisation> for Call {
    async fn handle(&self, _: KeepOrganisation) -> Result<Privacy, ApiError> {
        self.engine.privacy_request("DELETE", "/deletion", None).await
    }
}

impl Handle<DeleteMyAccount> for Call {
    async fn handle(&self, command: DeleteMyAccount) -> Result<(), ApiError> {
        let link = self.host.teams().link(&command.server).await?;
        let password = command.password.as_ref().map(|password| password.0.as_str());
        let body = json!({ "password": password, "keep_content": command.keep_content });
        link.request::<()>("POST", "/me/erasure", Some(body)).await?;
        Box::pin(self.host.forget_account(&command.server)).await
    }
}

impl Handle<ProveFactorAt> for Call {
    async fn handle(&self, command: ProveFactorAt) -> Result<(), ApiError> {
        let link = self.host.teams().link(&command.server).await?;
        let page = signed!(link, |access| link.server.factor_page(access)).map_err(|error| failure(&error))?;
        let opened = self.engine.ports.opener.open(&page);
        opened.map_err(|error| ApiError::new(Code::Internal, "Your browser could not be opened.").with_detail(error))
    }
}
