//! Saved searches: words to look for in other people's public posts.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::network::Network;
use crate::team::Right;

/// The networks whose public posts can be searched and compared.
pub const NETWORKS: [Network; 2] = [Network::Bluesky, Network::Mastodon];

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct SavedSearch {
    pub query: String,
    /// Empty for all of [`NETWORKS`] on which the workspace has an account.
    pub networks: Vec<Network>,
}

impl SavedSearch {
    pub const QUERY_MAX: usize = 200;
}

impl Body for SavedSearch {
    const RIGHT: Right = Right::Personas;
    const COUNT_MAX: usize = 20;

    fn checked(self) -> Result<Self, FieldError> {
        let query = field::required("query", &self.query, Self::QUERY_MAX)?;
        if query.contains(char::is_control) {
            return Err(FieldError::new("query", Problem::Invalid));
        }
        if !self.networks.iter().all(|network| NETWORKS.contains(network)) {
            return Err(FieldError::new("networks", Problem::Invalid));
        }
        Ok(Self { query, networks: NETWORKS.into_iter().filter(|network| self.networks.contains(network)).collect() })
    }

    fn title(&self) -> String {
        self.query.clone()
    }
}
