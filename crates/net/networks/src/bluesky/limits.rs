//! What an account's own server, and Bluesky's video service, allow beyond the rules of the network.

use domain::account::Limits;
use domain::server::PdsLimits;
use egress::Request;
use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use super::stored::Stored;
use super::{Bluesky, xrpc};
use crate::error::{CallError, Detail, PrepareError};
use crate::inspection::{self, Inspection, Permissions, Unit};
use crate::wire::{self, Verdict};

const QUOTA: &str = "app.bsky.video.getUploadLimits";

/// Lexicon `app.bsky.video.getUploadLimits`, read 2026-12.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Quota {
    can_upload: bool,
    remaining_daily_videos: Option<u64>,
    remaining_daily_bytes: Option<u64>,
    message: Option<String>,
    error: Option<String>,
}

impl Bluesky {
    /// Servers from before mid-2026 do not name their upload limit (lexicon `com.atproto.server.describeServer`, read 2026-12).
    pub(super) async fn limits(
        &self,
        stored: &Stored,
        email_confirmed: Option<bool>,
        now: Timestamp,
    ) -> Result<Limits, CallError> {
        let response = self.egress.send(Request::get(stored.pds.at("/xrpc/com.atproto.server.describeServer"))).await?;
        let described = match wire::judge(&response, now, &[]) {
            Verdict::Success => response.json::<Value>().ok(),
            // a limit that is known must not be forgotten over an outage
            verdict if response.status == 429 || response.status >= 500 => verdict.call().map(|()| None)?,
            _ => None,
        };
        let bytes = described.and_then(|described| described.get("blobUploadLimit")?.as_u64());
        Ok(Limits::of_pds(PdsLimits {
            upload_limit: bytes.and_then(|bytes| u32::try_from(bytes).ok()).filter(|bytes| *bytes > 0),
            email_unverified: self.is_hosted(stored) && email_confirmed == Some(false),
            post_scopes: stored.grant.as_ref().is_some_and(|grant| grant.post_scopes),
        }))
    }

    /// Stops a video that Bluesky would store and then not play: the email address is not verified, or today's quota is used up.
    /// If the service cannot be asked, the video goes out.
    pub(super) async fn check_quota(&self, stored: &Stored, bytes: usize, now: Timestamp) -> Result<(), PrepareError> {
        let Some(quota) = self.quota(stored, now).await else { return Ok(()) };
        let sentence = if !quota.can_upload {
            let why = Detail::new(&quota.message.or(quota.error).unwrap_or_default(), &stored.secrets());
            format!("Bluesky doesn't accept a video from this account right now. {why}")
        } else if quota.remaining_daily_bytes.is_some_and(|left| left < bytes as u64) {
            "This video is larger than what is left of the account's daily video quota on Bluesky.".to_owned()
        } else {
            return Ok(());
        };
        Err(PrepareError::BreaksRules { sentence })
    }

    /// The limit on posts shows only in the response to a write, so this knows just the one on videos.
    pub(super) async fn inspect_login(&self, stored: &Stored, now: Timestamp) -> Inspection {
        let permissions = if stored.grant.is_some() { Permissions::AtSignIn } else { Permissions::Unrestricted };
        let mut found = Inspection { permissions, ..Inspection::default() };
        if let Some(Quota { can_upload, remaining_daily_videos, message, error, .. }) = self.quota(stored, now).await {
            found.quota = remaining_daily_videos.map(|remaining| inspection::Quota {
                unit: Unit::Videos,
                remaining,
                limit: None,
            });
            found.video_refusal =
                (!can_upload).then(|| Detail::new(&message.or(error).unwrap_or_default(), &stored.secrets()));
        }
        found
    }

    async fn quota(&self, stored: &Stored, now: Timestamp) -> Option<Quota> {
        #[derive(Deserialize)]
        struct ServiceAuth {
            token: String,
        }
        if !self.is_hosted(stored) {
            return None;
        }
        let audience = format!("did:web:{}", self.config.video.host().replace(':', "%3A"));
        let query = [("aud", audience.as_str()), ("lxm", QUOTA)];
        let url = xrpc::method(&stored.pds, "com.atproto.server.getServiceAuth", &query).ok()?;
        let auth: ServiceAuth = self.send_as(stored, ("GET", &url), Request::get(&url), now).await.ok()?.json().ok()?;
        let request = Request::get(self.config.video.at(&format!("/xrpc/{QUOTA}"))).bearer(&auth.token);
        // a refusal has the same shape, whatever its status
        self.egress.send(request).await.ok()?.json().ok()
    }

    fn is_hosted(&self, stored: &Stored) -> bool {
        stored.pds.host().ends_with(&self.config.hosted_suffix)
    }
}
