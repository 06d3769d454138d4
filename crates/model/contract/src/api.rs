//! API tokens, apps and outgoing webhooks of the open organisation. All of these commands need the team server.

use domain::api::{ApiScope, WebhookEvent};
use domain::id::PersonId;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::vault::Secret;

/// Your API tokens, newest first. Owners and administrators see everyone's.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListApiTokens {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiToken {
    pub id: Uuid,
    pub name: String,
    pub scopes: Vec<ApiScope>,
    /// The member that the token acts as.
    pub creator_id: PersonId,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    pub last_used_at: Option<Timestamp>,
}

/// Creates a token for the REST API. It acts as you, within its scopes.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreateApiToken {
    pub name: String,
    pub scopes: Vec<ApiScope>,
    /// 1 to 366. Default: 90.
    #[serde(default)]
    pub expires_in_days: Option<u32>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ApiTokenCreated {
    pub id: Uuid,
    /// Shown only this once.
    pub token: Secret,
    pub expires_at: Timestamp,
}

/// Stops a token from working, at once.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RevokeApiToken {
    pub id: Uuid,
}

/// The apps that you have allowed to act as you, newest first. Owners and administrators see everyone's.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListConnectedApps {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConnectedApp {
    pub id: Uuid,
    pub client_id: Uuid,
    pub name: String,
    /// An administrator registered the app. Otherwise it chose its name itself.
    pub registered: bool,
    /// The host that received the member's consent.
    pub host: String,
    pub scopes: Vec<ApiScope>,
    /// It can use only the MCP tools.
    pub mcp_only: bool,
    pub member_id: PersonId,
    pub created_at: Timestamp,
    pub last_used_at: Option<Timestamp>,
}

/// Ends a connected app's access, at once.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RevokeConnectedApp {
    pub id: Uuid,
}

/// The apps that the organisation has registered for OAuth. For owners and administrators.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListOauthApps {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OauthApp {
    pub client_id: Uuid,
    pub name: String,
    pub redirect_uris: Vec<String>,
    pub scopes: Vec<ApiScope>,
    pub confidential: bool,
    pub created_at: Timestamp,
}

/// Registers an app that members can then connect with OAuth.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegisterOauthApp {
    pub name: String,
    pub redirect_uris: Vec<String>,
    /// The most that it may ask for. Default: all but `organization:admin`.
    #[serde(default)]
    pub scopes: Option<Vec<ApiScope>>,
    /// Whether it runs on a server and gets a secret. Default: true.
    #[serde(default)]
    pub confidential: Option<bool>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct OauthAppRegistered {
    pub client_id: Uuid,
    /// Shown only this once.
    pub client_secret: Option<Secret>,
}

/// Deletes a registered app, and ends its access for all members.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteOauthApp {
    pub client_id: Uuid,
}

/// The organisation's webhooks. For owners and administrators.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListWebhooks {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Webhook {
    pub id: Uuid,
    pub url: String,
    pub events: Vec<WebhookEvent>,
    pub enabled: bool,
    /// Who created it, or last changed its URL or turned it on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub creator_name: Option<String>,
    /// It was turned off because that member may no longer manage webhooks.
    #[serde(default)]
    pub creator_lost_access: bool,
    pub created_at: Timestamp,
}

/// Has the team server send signed messages to a URL.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CreateWebhook {
    pub url: String,
    /// Default: all.
    #[serde(default)]
    pub events: Option<Vec<WebhookEvent>>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct WebhookCreated {
    pub id: Uuid,
    /// The signing secret, shown only this once.
    pub secret: Secret,
}

/// Changes the fields that are given.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UpdateWebhook {
    pub id: Uuid,
    #[serde(default)]
    pub url: Option<String>,
    #[serde(default)]
    pub events: Option<Vec<WebhookEvent>>,
    #[serde(default)]
    pub enabled: Option<bool>,
}

/// Deletes a webhook and its log.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteWebhook {
    pub id: Uuid,
}

/// Queues a test message.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TestWebhook {
    pub id: Uuid,
}

/// A webhook's latest 50 deliveries, newest first.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListWebhookDeliveries {
    pub webhook: Uuid,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum WebhookStatus {
    Pending,
    Delivered,
    Failed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebhookDelivery {
    pub id: Uuid,
    /// A [`WebhookEvent`], or `webhook.test`.
    pub event: String,
    pub status: WebhookStatus,
    pub attempts: u32,
    pub response_status: Option<u16>,
    /// Why the last attempt failed.
    pub error: Option<String>,
    pub created_at: Timestamp,
    pub next_attempt_at: Option<Timestamp>,
}

/// Sends a delivery again now.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RetryWebhookDelivery {
    pub webhook: Uuid,
    pub id: Uuid,
}
