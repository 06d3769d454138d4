//! This computer's proxy (ADR 198).
//!
//! The setting is a file beside the database, so it is known before an encrypted workspace opens, and no backup or move takes
//! it to another computer. It is read for every request, so no process ever acts on an old one.

mod commands;

use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use async_trait::async_trait;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::proxy::ProxyMode;
use contract::vault::VaultState;
use contract::{Origin, Tag};
use domain::id::AccountId;
use networks::{Proxy, ProxyProblem, ProxySource, Routing};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use uuid::Uuid;
use zeroize::Zeroizing;

use crate::blocking::blocking;
use crate::engine::Engine;
use crate::ports::{Networks, Ports};
use crate::vault::{Vault, VaultError};

const FILE: &str = "proxy.json";
/// Right after the start, a request waits this long for the keyring.
const KEYRING_WAIT: Duration = Duration::from_secs(3);

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Stored {
    mode: ProxyMode,
    #[serde(default)]
    address: String,
    #[serde(default)]
    user: String,
    /// Encrypted with the vault's key, in Base64. Empty if there is none.
    #[serde(default)]
    password: String,
    #[serde(default)]
    direct_hosts: String,
}

impl Stored {
    /// A damaged file is an error, because it may have named a proxy.
    fn read(folder: &Path) -> Result<Self, ProxyProblem> {
        match std::fs::read(folder.join(FILE)) {
            Ok(bytes) => serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes))
                .map_err(|_| ProxyProblem::Unreadable),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(Self::default()),
            Err(_) => Err(ProxyProblem::Unreadable),
        }
    }

    /// What the password is encrypted for, so that editing the file can't send it to another proxy.
    fn slot(&self) -> AccountId {
        let digest = Sha256::digest(format!("sendoff/proxy/{}/{}", self.address, self.user));
        AccountId::new(Uuid::from_bytes(digest.first_chunk().copied().unwrap_or_default()))
    }

    fn open_password(&self, vault: Option<&Vault>) -> Result<Zeroizing<String>, ProxyProblem> {
        if self.password.is_empty() {
            return Ok(Zeroizing::default());
        }
        let sealed = BASE64.decode(&self.password).map_err(|_| ProxyProblem::PasswordLost)?;
        match vault.ok_or(ProxyProblem::Locked)?.open(self.slot(), &sealed) {
            Ok(plain) => Ok(Zeroizing::new(String::from_utf8_lossy(&plain).into_owned())),
            Err(VaultError::Closed(state)) if state != VaultState::Missing => Err(ProxyProblem::Locked),
            Err(_) => Err(ProxyProblem::PasswordLost),
        }
    }

    fn routing(&self, vault: Option<&Vault>, system: impl FnOnce() -> Routing) -> Routing {
        let chosen = match self.mode {
            ProxyMode::Off => Routing::Direct,
            ProxyMode::System => system(),
            ProxyMode::Manual => Proxy::parse(&self.address).into(),
        };
        let Routing::Through(mut proxy) = chosen else { return chosen };
        if !self.user.is_empty() {
            proxy = match self.open_password(vault) {
                Ok(password) => proxy.with_login(&self.user, Ok(password.as_str())),
                Err(problem) => proxy.with_login(&self.user, Err(problem)),
            };
        }
        proxy.with_direct_hosts(&self.direct_hosts).into()
    }
}

#[derive(Clone)]
struct Setting {
    folder: PathBuf,
    vault: Option<Arc<Vault>>,
    /// It owns the client that owns this.
    networks: Weak<dyn Networks>,
}

impl Setting {
    fn read(&self) -> Result<Routing, ProxyProblem> {
        let (stored, vault) = (Stored::read(&self.folder)?, self.vault.as_deref());
        if let Some(vault) = vault.filter(|_| stored.mode != ProxyMode::Off && !stored.password.is_empty()) {
            vault.wait_for_keyring(KEYRING_WAIT);
        }
        let networks = self.networks.upgrade();
        let unknown = Routing::Blocked(ProxyProblem::Unreadable);
        Ok(stored.routing(vault, || networks.map_or(unknown, |networks| networks.system_proxy())))
    }
}

#[async_trait]
impl ProxySource for Setting {
    async fn routing(&self) -> Routing {
        if let Some(routing) = Routing::from_variable() {
            return routing;
        }
        let setting = self.clone();
        let read = blocking(move || setting.read()).await;
        read.unwrap_or(Err(ProxyProblem::Unreadable)).unwrap_or_else(Routing::Blocked)
    }
}

/// Makes all requests follow the setting in `folder`. Call it before the first one.
pub(crate) fn apply(ports: &Ports, folder: &Path, vault: Option<Arc<Vault>>) {
    if let Some(egress) = ports.networks.egress() {
        let networks = Arc::downgrade(&ports.networks);
        egress.set_proxy(Arc::new(Setting { folder: folder.to_owned(), vault, networks }));
    }
}

#[derive(Default)]
struct LastSeen(Mutex<Option<Result<Stored, ProxyProblem>>>);

/// After a change by any process, ends the event streams that still go the old way.
pub(crate) fn follow(engine: &Engine) {
    let now = Stored::read(&engine.folder);
    let before = engine.state::<LastSeen>().0.lock().unwrap_or_else(PoisonError::into_inner).replace(now.clone());
    if before.is_some_and(|before| before != now) {
        if let Some(egress) = engine.ports.networks.egress() {
            egress.forget_connections();
        }
        engine.announce(&[Tag::Program], Origin::Shell);
        engine.wake.notify_one();
    }
}
