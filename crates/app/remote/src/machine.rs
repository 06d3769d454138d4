//! Reaching an always-on machine, which is known by its key.

use egress::{Egress, EgressError, PinnedServer, Request};
use wire::machine::{Address, Fingerprint};

use crate::{Failure, Server};

impl Server {
    /// `None` for an ordinary team server.
    pub fn machine(&self) -> Option<Fingerprint> {
        Fingerprint::in_origin(&self.origin)
    }

    /// Connects to this machine at `address` from now on.
    pub fn reach_at(&self, address: &Address) {
        if let Some(machine) = self.machine() {
            let Address { host, port } = address.clone();
            self.egress.pin(machine.host(), PinnedServer { host, port, fingerprint: machine.0 });
        }
    }

    /// Tries an address without affecting other connections to the machine. `None` if something else answers there.
    ///
    /// # Errors
    /// Nothing answers.
    #[boxed::boxed]
    pub async fn found_at(&self, address: &Address) -> Result<Option<Self>, Failure> {
        let trial = Self::new(Egress::new(self.egress.policy())?.with_proxy_of(&self.egress), self.origin.clone());
        trial.reach_at(address);
        match trial.egress.send(Request::get(trial.at("/healthz")).redirects(0)).await {
            Ok(_) => Ok(Some(trial)),
            Err(EgressError::Tls { .. }) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }
}
