//! API tokens, apps and outgoing webhooks. The team server stores and checks everything.

use contract::ApiError;
use contract::api::{
    ApiToken, ApiTokenCreated, ConnectedApp, CreateApiToken, CreateWebhook, DeleteOauthApp, DeleteWebhook,
    ListApiTokens, ListConnectedApps, ListOauthApps, ListWebhookDeliveries, ListWebhooks, OauthApp, OauthAppRegistered,
    RegisterOauthApp, RetryWebhookDelivery, RevokeApiToken, RevokeConnectedApp, TestWebhook, UpdateWebhook, Webhook,
    WebhookCreated, WebhookDelivery,
};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::json;

use crate::dispatch::{Call, Handle};

#[derive(Deserialize)]
struct Page<T> {
    data: Vec<T>,
}

impl Call {
    pub(crate) async fn first_page<T: DeserializeOwned>(&self, path: &str) -> Result<Vec<T>, ApiError> {
        let page: Page<T> = self.engine.organisation_request("GET", path, None).await?;
        Ok(page.data)
    }
}

impl Handle<ListApiTokens> for Call {
    async fn handle(&self, _: ListApiTokens) -> Result<Vec<ApiToken>, ApiError> {
        self.first_page("/api-tokens").await
    }
}

impl Handle<CreateApiToken> for Call {
    async fn handle(&self, command: CreateApiToken) -> Result<ApiTokenCreated, ApiError> {
        self.engine.organisation_request("POST", "/api-tokens", Some(json!(command))).await
    }
}

impl Handle<RevokeApiToken> for Call {
    async fn handle(&self, command: RevokeApiToken) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/api-tokens/{}", command.id), None).await
    }
}

impl Handle<ListConnectedApps> for Call {
    async fn handle(&self, _: ListConnectedApps) -> Result<Vec<ConnectedApp>, ApiError> {
        self.first_page("/connected-apps").await
    }
}

impl Handle<RevokeConnectedApp> for Call {
    async fn handle(&self, command: RevokeConnectedApp) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/connected-apps/{}", command.id), None).await
    }
}

impl Handle<ListOauthApps> for Call {
    async fn handle(&self, _: ListOauthApps) -> Result<Vec<OauthApp>, ApiError> {
        self.first_page("/oauth-apps").await
    }
}

impl Handle<RegisterOauthApp> for Call {
    async fn handle(&self, command: RegisterOauthApp) -> Result<OauthAppRegistered, ApiError> {
        self.engine.organisation_request("POST", "/oauth-apps", Some(json!(command))).await
    }
}

impl Handle<DeleteOauthApp> for Call {
    async fn handle(&self, command: DeleteOauthApp) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/oauth-apps/{}", command.client_id), None).await
    }
}

impl Handle<ListWebhooks> for Call {
    async fn handle(&self, _: ListWebhooks) -> Result<Vec<Webhook>, ApiError> {
        self.first_page("/webhooks").await
    }
}

impl Handle<CreateWebhook> for Call {
    async fn handle(&self, command: CreateWebhook) -> Result<WebhookCreated, ApiError> {
        self.engine.organisation_request("POST", "/webhooks", Some(json!(command))).await
    }
}

impl Handle<UpdateWebhook> for Call {
    async fn handle(&self, command: UpdateWebhook) -> Result<Webhook, ApiError> {
        let UpdateWebhook { id, url, events, enabled } = command;
        let body = json!({ "url": url, "events": events, "enabled": enabled });
        self.engine.organisation_request("PATCH", &format!("/webhooks/{id}"), Some(body)).await
    }
}

impl Handle<DeleteWebhook> for Call {
    async fn handle(&self, command: DeleteWebhook) -> Result<(), ApiError> {
        self.engine.organisation_request("DELETE", &format!("/webhooks/{}", command.id), None).await
    }
}

impl Handle<TestWebhook> for Call {
    async fn handle(&self, command: TestWebhook) -> Result<(), ApiError> {
        self.engine.organisation_request("POST", &format!("/webhooks/{}/test", command.id), None).await
    }
}

impl Handle<ListWebhookDeliveries> for Call {
    async fn handle(&self, command: ListWebhookDeliveries) -> Result<Vec<WebhookDelivery>, ApiError> {
        self.first_page(&format!("/webhooks/{}/deliveries", command.webhook)).await
    }
}

impl Handle<RetryWebhookDelivery> for Call {
    async fn handle(&self, command: RetryWebhookDelivery) -> Result<(), ApiError> {
        let path = format!("/webhooks/{}/deliveries/{}/retry", command.webhook, command.id);
        self.engine.organisation_request("POST", &path, None).await
    }
}
