//! The publishing services of 0.5.0, as the rulebook and its violations name them. Everything else uses [`publishing_service`].

use serde::{Deserialize, Serialize};

use crate::publishing_service;
pub use crate::publishing_service::{LaterParts, ServiceDescriptor};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Service {
    Buffer,
    Postiz,
}

impl Service {
    pub const fn name(self) -> &'static str {
        self.successor().name()
    }

    pub(crate) const fn successor(self) -> publishing_service::Service {
        match self {
            Self::Buffer => publishing_service::Service::Buffer,
            Self::Postiz => publishing_service::Service::Postiz,
        }
    }
}
