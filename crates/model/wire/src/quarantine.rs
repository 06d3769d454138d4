//! `POST /v1/orgs/{org}/quarantine`: what somebody had not sent yet when they were removed. It is kept and never applied.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::push::Envelope;

/// Days for which it is kept.
pub const KEPT_DAYS: i64 = 30;

/// Uploads that are kept of one person in one organisation.
pub const UPLOADS_MAX: u64 = 64;

#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct Quarantine {
    pub client: Uuid,
    /// At most [`crate::push::MUTATIONS_MAX`]. None: only whether the person is, or was, a member is of interest.
    pub mutations: Vec<Envelope>,
    /// Where the desk's next pull begins. A server that was restored from before that says nothing about who was removed: they may have
    /// been taken in again since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}
