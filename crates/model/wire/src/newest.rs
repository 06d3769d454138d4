//! `GET /v1/orgs/{org}/newest`: what a client shows until its first pull has come to its end.

use serde::{Deserialize, Serialize};

use crate::pull::Row;

/// As of one moment. No state to go on from: the first pull tells everything, these records included.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(utoipa::ToSchema))]
pub struct Newest {
    /// Records that the person holds.
    pub count: u64,
    /// Of those the ones that others refer to, and the posts, files and ideas that were written last; none if one page of a pull has all.
    pub rows: Vec<Row>,
}
