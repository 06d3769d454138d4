//! Testing an account's connection without posting.

use domain::id::AccountId;
use serde::{Deserialize, Serialize};

/// Does what `check_account` does, and also checks permissions, app mode, quota and the public address for media. Posts nothing.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckConnection {
    pub account: AccountId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConnectionCheck {
    /// The worst of the findings. It is `unknown` only if the login itself wasn't tested.
    pub status: Status,
    pub findings: Vec<Finding>,
    /// Signing in again fixes at least one finding.
    pub needs_reconnect: bool,
    /// Whether Sendoff can take this account's posts down.
    pub can_delete: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub topic: Topic,
    pub status: Status,
    /// What was found and what to do, in the user's language.
    pub message: String,
    /// The network's own words, without secrets.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    Token,
    Permissions,
    AppMode,
    Quota,
    Media,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// Sendoff can't find out.
    Unknown,
    Ok,
    /// Some posts or features won't work, or soon won't.
    Warning,
    /// Posts won't go out.
    Failed,
}
