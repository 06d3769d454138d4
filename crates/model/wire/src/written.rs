//! `GET /v1/orgs/{org}/posts/{post}/written`: who wrote what into a post, and when it was planned and signed off.

use domain::id::PersonId;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// The newest so many are told, the oldest of them first.
pub const LINES_MAX: usize = 500;

/// A line of the organisation's log.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema), schema(as = WrittenLine))]
pub struct Line {
    pub seq: u64,
    #[cfg_attr(feature = "schema", schema(value_type = Uuid))]
    pub actor: PersonId,
    /// By the clock of the device, and no later than the server took it.
    #[cfg_attr(feature = "schema", schema(value_type = String, format = DateTime))]
    pub at: Timestamp,
    /// [`domain::Mutation`] as JSON, without what its reader may not see.
    #[cfg_attr(feature = "schema", schema(value_type = Object))]
    pub body: Box<RawValue>,
}
