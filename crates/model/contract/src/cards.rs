//! What stands below a text with a link.

use serde::{Deserialize, Serialize};

/// Fetches a page and returns its link preview.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadCard {
    /// `http` or `https`, at most [`Card::URL_MAX`](domain::post::Card::URL_MAX) characters.
    pub url: String,
}
