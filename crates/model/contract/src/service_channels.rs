//! Choosing a publishing service and connecting its channels.

use domain::id::AccountId;
use domain::network::Network;
use domain::publishing_service::Service;
use serde::{Deserialize, Serialize};

use crate::vault::Secret;

/// Lists the publishing services that Sendoff supports.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListServices {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServiceView {
    pub service: Service,
    pub name: String,
    pub networks: Vec<Network>,
    /// Where the user gets an API key.
    pub key_page: String,
    pub self_hosted: bool,
    /// Images and videos need an S3 bucket or a team server with an https URL.
    pub fetches_media: bool,
    /// Whether Sendoff has been tested against the live service.
    pub verified: bool,
}

/// Lists the channels that an API key can publish to. Nothing is stored.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListServiceChannels {
    pub service: Service,
    pub key: Secret,
    /// The URL of a self-hosted installation. Leave out for the hosted service.
    #[serde(default)]
    pub server: String,
}

/// Adds channels as accounts. Channels that are already connected get the new key.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConnectService {
    pub service: Service,
    pub key: Secret,
    #[serde(default)]
    pub server: String,
    /// Ids from `list_service_channels`.
    pub channels: Vec<String>,
    /// An existing account that publishes through the one given channel from now on.
    #[serde(default)]
    pub reconnect: Option<AccountId>,
}
