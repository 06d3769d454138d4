//! [`carriers`], with the services of 0.5.0.

use domain::account::Account;
use domain::network::Network;
use domain::service::Service;

use crate::i18n::ConnectTexts;
use crate::screens::accounts::carriers;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Carrier {
    Direct,
    Service(Service),
    Manual,
}

impl Carrier {
    /// A newer service counts as `Manual`, so that nobody signs in to the network with its key.
    pub fn of(account: &Account) -> Self {
        Self::released(carriers::Carrier::of(account)).unwrap_or(Self::Manual)
    }

    pub(super) fn released(carrier: carriers::Carrier) -> Option<Self> {
        match carrier {
            carriers::Carrier::Direct => Some(Self::Direct),
            carriers::Carrier::Service(service) => service.released().map(Self::Service),
            carriers::Carrier::Manual => Some(Self::Manual),
        }
    }

    pub(super) fn successor(self) -> carriers::Carrier {
        match self {
            Self::Direct => carriers::Carrier::Direct,
            Self::Service(service) => carriers::Carrier::Service(service.into()),
            Self::Manual => carriers::Carrier::Manual,
        }
    }
}

pub fn easiest_first(network: Network, has_app: bool) -> Vec<Carrier> {
    carriers::easiest_first(network, has_app).into_iter().filter_map(Carrier::released).collect()
}

impl ConnectTexts {
    pub fn summary(&self, carrier: Carrier, network: Network, has_app: bool) -> String {
        carriers::summary(self, carrier.successor(), network, has_app)
    }

    pub fn terms(&self, service: Service) -> Vec<String> {
        carriers::terms(self, service.into())
    }

    pub fn caveats(&self, service: Service) -> String {
        carriers::caveats(self, service.into())
    }
}
