//! Facts about the server behind an account. Servers of one network differ in what they promise.

use serde::{Deserialize, Serialize};

/// The program that runs a server with the Mastodon API.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Software {
    /// Mastodon, or a fork that keeps its way of posting (glitch-soc, Hometown).
    Mastodon,
    GoToSocial,
    Akkoma,
    Pleroma,
    /// Any other program, or the server was not asked yet.
    #[default]
    #[serde(other)]
    Unknown,
}

impl Software {
    pub const fn is_unknown(&self) -> bool {
        matches!(self, Self::Unknown)
    }

    /// Whether a request that is repeated under its `Idempotency-Key` cannot make a second post.
    ///
    /// Mastodon keeps keys in Redis (app/services/post_status_service.rb). GoToSocial 0.20 does not read the header. Pleroma and
    /// Akkoma keep at most 2,500 keys in memory (lib/pleroma/application.ex), so a restart that loses an answer loses its key too.
    /// All read 2026-12.
    pub const fn honours_keys(self) -> bool {
        matches!(self, Self::Mastodon)
    }
}

/// What a Bluesky server (a PDS) says beyond the rules of the network.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PdsLimits {
    /// Bytes of one upload: `blobUploadLimit` of `com.atproto.server.describeServer`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub upload_limit: Option<u32>,
    /// Bluesky hosts the account and takes no video from it until its email address is verified.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub email_unverified: bool,
    /// The account's OAuth login may limit replies and upload captions.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub post_scopes: bool,
}
