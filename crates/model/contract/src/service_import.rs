//! Importing the scheduled posts and drafts of Buffer or Postiz.

use std::collections::BTreeMap;

use domain::id::AccountId;
use domain::network::Network;
use domain::service::Service;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::vault::Secret;

/// Lists the unpublished posts at a service. Nothing is stored.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviewServiceImport {
    pub service: Service,
    /// Leave out to use the key of an account that is connected through the service.
    pub key: Option<Secret>,
    /// The URL of a self-hosted installation.
    #[serde(default)]
    pub server: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServiceImportPreview {
    pub channels: Vec<ImportChannel>,
    /// Scheduled posts by time, then drafts.
    pub posts: Vec<ServicePost>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportChannel {
    pub id: String,
    pub name: String,
    pub network: Option<Network>,
    /// The account with the same channel or handle.
    pub account: Option<AccountId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServicePost {
    /// The service's id.
    pub id: String,
    pub channel: String,
    /// The first 300 characters.
    pub text: String,
    /// When the service will publish it; `None` for a draft.
    pub due_at: Option<Timestamp>,
    pub files: u32,
    /// It is a recurring post there, and becomes one draft.
    pub recurring: bool,
    /// The service gave only the text, so files and replies may be missing.
    pub text_only: bool,
    /// Why it isn't imported.
    pub skipped: Option<Skipped>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Skipped {
    AlreadyImported,
    /// Sendoff handed it to the service.
    FromSendoff,
    Empty,
    TooLong,
    /// One of its files can't be downloaded or read.
    FileFailed,
}

/// Imports the posts as drafts, in one step that can be undone. The originals stay at the service, which still publishes them.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ImportFromService {
    pub service: Service,
    /// As in [`PreviewServiceImport`].
    pub key: Option<Secret>,
    #[serde(default)]
    pub server: String,
    /// Ids from the preview. Leave out for all.
    pub posts: Option<Vec<String>>,
    /// The account for each channel, where it should differ from the preview's; `null` for none.
    #[serde(default)]
    pub accounts: BTreeMap<String, Option<AccountId>>,
    /// A draft has no time, so its title notes the original one, in this IANA time zone. Leave out for the workspace's.
    pub zone: Option<String>,
    /// Imports a post even if some of its files fail.
    #[serde(default)]
    pub skip_failed_files: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedFromService {
    pub posts: u32,
    /// How many of them the service will publish unless they are deleted there.
    pub still_scheduled: u32,
    pub skipped: Vec<ServicePost>,
    pub undo: Option<u64>,
}
