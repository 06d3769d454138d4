//! Exporting and deleting what a team server stores. All of these commands need that server.

use domain::privacy::Retention;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::vault::Secret;

/// Writes everything that a team server stores about you into a folder in Documents. Asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExportMyData {
    pub server: String,
}

/// Writes all of the open organisation into a folder in Documents. For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExportOrganisation {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DataExported {
    /// The folder.
    pub path: String,
    /// Lines of `data.jsonl`.
    pub items: u64,
    pub files: u32,
    /// Files that neither this computer nor the server could supply.
    pub missing: u32,
}

/// Deletes your account on a team server for good, and removes its organisations from this computer. Asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteMyAccount {
    pub server: String,
    /// Required if the account has a password.
    #[serde(default)]
    pub password: Option<Secret>,
    /// Leaves your drafts, comments and unused files to your organisations, without your name.
    #[serde(default)]
    pub keep_content: bool,
}

/// Opens the page in the browser where you confirm with your second factor on this server.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProveFactorAt {
    pub server: String,
}

/// The open workspace's retention periods, and whether its organisation is about to be deleted. Any member can ask.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetPrivacy {}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Privacy {
    pub retention: Retention,
    /// When the organisation will be deleted, unless an owner cancels.
    pub delete_at: Option<Timestamp>,
}

/// A dry run: counts what these retention periods would delete now. For owners.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviewRetention {
    pub retention: Retention,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Expired {
    pub posts: u64,
    pub files: u64,
    pub figures: u64,
    #[serde(default)]
    pub conversations: u64,
    pub audit_entries: u64,
}

/// Sets the retention periods. The server applies them within the hour, and then daily. For owners; asks for the second factor.
/// A personal workspace applies them at once, and then daily.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetRetention {
    pub retention: Retention,
}

/// Schedules the deletion of the open organisation in 30 days. For owners; asks for the second factor.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteOrganisation {
    /// The organisation's name, as a confirmation.
    pub name: String,
}

/// Cancels a scheduled deletion. For owners.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeepOrganisation {}
