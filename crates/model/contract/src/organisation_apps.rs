//! Developer apps whose keys an administrator enters once for the whole organisation. No command returns the keys.

use domain::network::Network;
pub use domain::network::app::OrganisationApp;
use serde::{Deserialize, Serialize};

use crate::vault::Secret;

/// Asks the team server. Outside an organisation the list is empty.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListOrganisationApps {}

/// Adds an app or replaces its keys. If the client ID stays the same, connected accounts pick up the new secret.
/// The other fields are those of [`SaveAppKeys`](crate::network::SaveAppKeys).
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveOrganisationApp {
    pub network: Network,
    /// For a network with several kinds of app. Leave out for the default.
    #[serde(default)]
    pub kind: String,
    pub client_id: Secret,
    #[serde(default)]
    pub client_secret: Option<Secret>,
    #[serde(default)]
    pub port: Option<u16>,
    #[serde(default)]
    pub callback_url: Option<String>,
}

/// Deletes the keys from the team server. Connected accounts keep working.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RemoveOrganisationApp {
    pub network: Network,
    #[serde(default)]
    pub kind: String,
}
