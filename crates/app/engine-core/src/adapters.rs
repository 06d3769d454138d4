//! Finds the adapter that talks to an account's network, service or plug-in.

use std::sync::Arc;

use contract::{ApiError, Code};
use domain::account::Account;
use domain::network::Network;
use domain::publishing_service::Service;
use networks::services::{Services, access};
use networks::{Adapter, CallError, Server};

use crate::engine::Engine;
use crate::errors;

impl Engine {
    pub fn require_built_in(&self, network: Network) -> Result<(), ApiError> {
        if network.is_plugin() {
            return Err(ApiError::new(Code::BadRequest, self.texts().plugin_accounts.only_by_plugin(network.name())));
        }
        Ok(())
    }

    /// Who speaks with the network.
    ///
    /// # Errors
    /// Nobody does: its accounts are served by hand.
    pub fn adapter(&self, network: Network) -> Result<Arc<dyn Adapter>, ApiError> {
        self.require_built_in(network)?;
        self.ports.networks.adapter(network).ok_or_else(|| {
            let sentence = format!(
                "Sendoff cannot publish to {} automatically. Add the account for manual posting.",
                network.name()
            );
            ApiError::new(Code::BadRequest, sentence)
        })
    }
}

pub fn parse_server(typed: &str) -> Result<Option<Server>, ApiError> {
    if typed.trim().is_empty() {
        return Ok(None);
    }
    Server::parse(typed).map(Some).map_err(|error| ApiError::new(Code::BadRequest, error.to_string()))
}

impl Engine {
    /// The adapter that publishes for this account: its service's, or else its network's.
    pub async fn adapter_of(&self, account: &Account) -> Result<Arc<dyn Adapter>, ApiError> {
        let Some(destination) = account.destination() else { return self.built_in_adapter(account) };
        let plugin = self.plugin(&destination.plugin).await;
        let plugin = plugin.map_err(|why| why.error(self, account.network.name()))?;
        Ok(Arc::new(self.plugin_adapter(&plugin, account.network)?))
    }

    /// For features that plug-ins don't have.
    pub fn built_in_adapter(&self, account: &Account) -> Result<Arc<dyn Adapter>, ApiError> {
        match Service::of(account) {
            Some(service) => Ok(access::adapter(self.services(service)?, service, account.network)),
            None => self.adapter(account.network),
        }
    }

    pub fn services(&self, service: Service) -> Result<&Services, ApiError> {
        let unreachable = || ApiError::new(Code::Unreachable, self.texts().services.unreachable(service.name()));
        self.ports.networks.services().ok_or_else(unreachable)
    }

    pub fn service_error(&self, service: Service, error: &CallError) -> ApiError {
        let (t, name) = (self.texts().services, service.name());
        let message = match error {
            CallError::SignInRefused => t.wrong_key(name),
            CallError::RateLimited { .. } => t.out_of_quota(name),
            CallError::Blocked { .. } => t.blocked(name),
            CallError::Refused { status: 404, .. } => t.wrong_url(name),
            CallError::Refused { detail, .. } => detail.to_string(),
            _ => t.unreachable(name),
        };
        ApiError { message, ..errors::call(error) }
    }
}
