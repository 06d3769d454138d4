//! Connecting accounts through a plug-in.

use std::collections::BTreeMap;

use domain::id::AccountId;
use domain::network::plugin::PluginField;
use serde::{Deserialize, Serialize};

use crate::accounts::ConnectState;
use crate::vault::Secret;

/// Connects an account through an installed plug-in. `list_networks` names the fields that each plug-in needs.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ConnectPlugin {
    /// The plug-in's id, such as `wordpress`.
    pub plugin: String,
    /// The plug-in's settings by key, and `site` for the URL of your own site.
    #[serde(default)]
    pub fields: BTreeMap<String, Secret>,
    /// If a key or password has several channels: the ids or names of those to connect. Otherwise the reply lists them.
    #[serde(default)]
    pub accounts: Vec<String>,
    /// The account that this sign-in renews.
    pub reconnect: Option<AccountId>,
}

/// Unless it is done, `connect_progress` and `choose_accounts` go on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PluginFlow {
    pub flow: u64,
    /// Where the browser was sent, if the plug-in signs in there.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub url: String,
    #[serde(flatten)]
    pub state: ConnectState,
}

/// What `connect_plugin` needs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PluginSignIn {
    pub id: String,
    pub description: String,
    /// What its author says it was tested against.
    pub checked_against: String,
    pub guide: Vec<String>,
    pub fields: Vec<PluginField>,
    /// Set if it signs in with the browser.
    pub callback_url: Option<String>,
}

impl ConnectPlugin {
    /// The key of the site's URL.
    pub const SITE: &'static str = "site";
}
