//! What only callers of earlier releases need.
#![deprecated(note = "kept for callers of earlier releases")]

use std::sync::Arc;

use domain::network::Network;
use domain::service::Service;
use jiff::Timestamp;
use secrecy::SecretString;

use crate::adapter::{Adapter, SignedIn};
use crate::error::CallError;
use crate::server::Server;
use crate::services::{Channel, Services, access};

impl Services {
    pub fn adapter(&self, service: Service, network: Network) -> Arc<dyn Adapter> {
        access::adapter(self, service.into(), network)
    }

    /// As [`access::channels`].
    #[boxed::boxed]
    pub async fn channels(
        &self,
        service: Service,
        server: Option<&Server>,
        key: &SecretString,
        now: Timestamp,
    ) -> Result<Vec<(Channel, SignedIn)>, CallError> {
        access::channels(self, service.into(), server, key, now).await
    }
}
