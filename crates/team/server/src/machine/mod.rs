//! `sendoff-server machine`: a server and its publisher that need no domain, certificate or mail server (ADR 122).

mod address;
mod backup;
pub mod command;
mod pairing;
mod publisher;
mod retired;
mod workspace;

use std::sync::Arc;

use anyhow::Context as _;
use rustls::ServerConfig;
use rustls::server::AlwaysResolvesServerRawPublicKeys;
use rustls::sign::CertifiedKey;
use rustls_pki_types::{CertificateDer, PrivatePkcs8KeyDer};
use tokio::sync::Notify;
use wire::machine::{Address, Fingerprint};
use zeroize::Zeroizing;

pub(crate) use self::pairing::invitation;
pub(crate) use self::retired::is_retired;
use crate::app::App;
use crate::database::{Migration, migration};
use crate::error::{Code, Error};
use crate::handler::routes;
use crate::policy::Policy;
use crate::router::Row;

pub const MIGRATIONS: &[Migration] = &[migration!(17_001, "pairing")];

/// What precedes an Ed25519 private key in PKCS #8 (RFC 8410, section 7).
const PKCS8_ED25519: &[u8] = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";

/// What makes a server an always-on machine.
#[derive(Debug)]
pub struct Machine {
    address: Address,
    fingerprint: Fingerprint,
    pub(crate) tls: Arc<ServerConfig>,
    publisher: publisher::Publisher,
    /// The organisation exists now.
    paired: Notify,
}

impl Machine {
    fn of(app: &App) -> Result<&Self, Error> {
        app.config.machine.as_deref().ok_or(Code::NotFound.into())
    }
}

/// TLS 1.3 with a raw public key (RFC 7250).
fn tls(seed: &[u8; 32]) -> anyhow::Result<(ServerConfig, Fingerprint)> {
    let private = Zeroizing::new([PKCS8_ED25519, seed].concat());
    let key = rustls::crypto::ring::sign::any_eddsa_type(&PrivatePkcs8KeyDer::from(private.as_slice()))?;
    let public = key.public_key().context("the key has no public half")?.to_vec();
    let fingerprint = Fingerprint::of(&public);
    let key = Arc::new(CertifiedKey::new(vec![CertificateDer::from(public)], key));
    let mut config = ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .with_protocol_versions(&[&rustls::version::TLS13])?
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(AlwaysResolvesServerRawPublicKeys::new(key)));
    config.alpn_protocols = vec![b"h2".to_vec(), b"http/1.1".to_vec()];
    Ok((config, fingerprint))
}

/// The routes that only a machine has.
pub(crate) fn rows(app: &App) -> Vec<Row> {
    if app.config.machine.is_none() {
        return Vec::new();
    }
    vec![
        Row::new(Policy::Public, routes!(pairing::pair)),
        Row { body_max: wire::push::BODIES_MAX, ..Row::new(Policy::Signed, routes!(workspace::records)) },
        Row { time_max: Some(publisher::PATIENCE), ..Row::new(Policy::Signed, routes!(workspace::settings)) },
        Row { time_max: Some(publisher::PATIENCE), ..Row::new(Policy::Signed, routes!(workspace::call_publisher)) },
        Row { time_max: Some(publisher::PATIENCE), ..Row::new(Policy::Signed, routes!(backup::manage)) },
        Row::new(Policy::Signed, routes!(retired::retire)),
    ]
}

/// Refuses to hand out a link that no browser or other program could open.
pub(crate) fn require_public_url(app: &App) -> Result<(), Error> {
    match app.config.machine {
        None => Ok(()),
        Some(_) => Err(Error::with(
            Code::Conflict,
            "This needs a team server with its own domain. Only Sendoff can connect to a paired machine.",
        )),
    }
}
