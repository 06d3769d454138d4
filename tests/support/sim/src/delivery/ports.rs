//! The engine's ports. The adapters are the real ones; their requests wait in an outbox until the simulator carries them.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use async_trait::async_trait;
use domain::network::Network;
use egress::{Egress, EgressError, Outgoing, Response, Transport};
use engine::ports::{
    Entropy, Keyring, KeyringError, NetworkSettings, Networks, NoEntropy, Notice, Notifier, Opener, Ports, Programs,
};
use networks::page::Page;
use networks::services::Services;
use networks::{Adapter, BlueskyConfig, CallError, Detail};
use tokio::sync::oneshot;
use zeroize::Zeroizing;

use super::time::{SECOND, Time, Timers};
use crate::random::Random;

/// Where a request's outcome goes.
pub type Caller = oneshot::Sender<Result<Response, EgressError>>;

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

pub fn ports(clock: &Arc<Timers>, outbox: &Arc<Outbox>, keys: &Arc<Keys>, seed: u64) -> Result<Ports, EgressError> {
    let egress = Egress::with_transport(Arc::clone(outbox) as _)?;
    let adapters = networks::adapters(&egress, BlueskyConfig::default());
    let time = clock.time.clone();
    Ok(Ports {
        clock: Arc::clone(clock) as _,
        entropy: Arc::new(Random::new(seed)),
        keyring: Arc::clone(keys) as _,
        networks: Arc::new(Adapters { adapters, services: Services::new(egress.clone()), egress, time }),
        notifier: Arc::new(NoDesktop),
        opener: Arc::new(NoDesktop),
        programs: Arc::new(NoDesktop),
    })
}

#[derive(Debug, Default)]
pub struct Outbox(Mutex<Vec<(Outgoing, Caller)>>);

impl Outbox {
    /// By URL, because the order in which tasks got here depends on SQLite's threads.
    pub fn take(&self) -> Option<(Outgoing, Caller)> {
        let mut requests = lock(&self.0);
        let (first, _) = requests.iter().enumerate().min_by_key(|(_, (request, _))| &request.url)?;
        Some(requests.remove(first))
    }
}

#[async_trait]
impl Transport for Outbox {
    async fn send(&self, request: Outgoing) -> Result<Response, EgressError> {
        let (caller, outcome) = oneshot::channel();
        lock(&self.0).push((request, caller));
        outcome.await.unwrap_or(Err(EgressError::Timeout { host: String::new(), sent: true }))
    }
}

#[derive(Debug)]
struct Adapters {
    egress: Egress,
    adapters: Vec<Arc<dyn Adapter>>,
    services: Services,
    time: Time,
}

#[async_trait]
impl Networks for Adapters {
    fn adapter(&self, network: Network) -> Option<Arc<dyn Adapter>> {
        self.adapters.iter().find(|adapter| adapter.network() == network).cloned()
    }

    fn services(&self) -> Option<&Services> {
        Some(&self.services)
    }

    async fn read_page(&self, _: &str) -> Result<Page, CallError> {
        Err(CallError::NoAnswer { detail: Detail::default() })
    }

    async fn read_file(&self, _: &str, _: usize) -> Result<Vec<u8>, CallError> {
        Err(CallError::NoAnswer { detail: Detail::default() })
    }

    async fn clock_ahead_s(&self, _: &str) -> Option<i64> {
        Some(self.time.network_ahead() / SECOND)
    }

    fn team_server(&self, origin: &str) -> remote::Server {
        remote::Server::new(self.egress.clone(), origin)
    }

    fn configure(&self, _: &NetworkSettings) -> Result<(), String> {
        Ok(())
    }
}

impl Entropy for Random {
    fn fill(&self, bytes: &mut [u8]) -> Result<(), NoEntropy> {
        bytes.fill_with(|| u8::try_from(self.below(256)).unwrap_or(0));
        Ok(())
    }
}

/// The keyring. It outlives restarts, and is shared by all scenarios of a template.
#[derive(Debug, Default)]
pub struct Keys(Mutex<BTreeMap<String, Vec<u8>>>);

impl Keyring for Keys {
    fn get(&self, entry: &str) -> Result<Option<Zeroizing<Vec<u8>>>, KeyringError> {
        Ok(lock(&self.0).get(entry).cloned().map(Zeroizing::new))
    }

    fn set(&self, entry: &str, key: &[u8]) -> Result<(), KeyringError> {
        lock(&self.0).insert(entry.to_owned(), key.to_vec());
        Ok(())
    }

    fn delete(&self, entry: &str) -> Result<(), KeyringError> {
        lock(&self.0).remove(entry);
        Ok(())
    }
}

#[derive(Debug)]
struct NoDesktop;

impl Notifier for NoDesktop {
    fn show(&self, _: Notice) {}
}

impl Opener for NoDesktop {
    fn open(&self, _: &str) -> Result<(), String> {
        Ok(())
    }
}

impl Programs for NoDesktop {
    fn find(&self, _: &str) -> Option<PathBuf> {
        None
    }
}
