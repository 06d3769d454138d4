//! What all handlers share.

use std::ops::Deref;
use std::sync::Arc;

use ledger::{EncryptedStore, Ledger};

use crate::access::AccessTokens;
use crate::clock::Clock;
use crate::config::Config;
use crate::database::Database;
use crate::keys::Keys;
use crate::limits::Limits;
use crate::living::Living;
use crate::media::{Files, Uploads};
use crate::observe::Metrics;
use crate::people::hashing::Hashing;

/// Cheap to clone.
#[derive(Debug, Clone)]
pub struct App(Arc<dyn Opaque>);

/// Hides the fields from the compiler, which would otherwise prove all of them `Send` and `Sync` again for every handler and
/// extractor (ADR 150).
trait Opaque: Send + Sync + std::fmt::Debug {
    fn shared(&self) -> &Shared;
}

impl Opaque for Shared {
    fn shared(&self) -> &Shared {
        self
    }
}

/// See [`App`].
#[derive(Debug)]
pub struct Shared {
    pub config: Config,
    pub database: Database,
    pub ledger: Ledger,
    /// The ledger's store, which holds the organisations' keys.
    pub store: EncryptedStore,
    pub keys: Keys,
    pub access_tokens: AccessTokens,
    pub clock: Arc<dyn Clock>,
    pub hashing: Hashing,
    pub limits: Limits,
    pub metrics: Metrics,
    pub(crate) jobs: background::Runner,
    pub(crate) living: Living,
    pub(crate) hosts: crate::brand::Hosts,
    pub(crate) languages: crate::people::language::Reported,
    pub(crate) rest: crate::rest::Shared,
    pub(crate) sso: crate::sso::Shared,
    /// One for each bootstrap that is under way.
    pub(crate) streams: Arc<tokio::sync::Semaphore>,
    pub(crate) files: Files,
    pub(crate) stripe: Option<crate::plans::Stripe>,
    pub(crate) uploads: Uploads,
    pub(crate) lately: crate::organisations::sync::Lately,
    pub(crate) live: crate::organisations::live::Rooms,
    pub(crate) owners: crate::organisations::owners::Locks,
    pub(crate) presences: crate::organisations::presence::Presences,
    /// Woken when a mail was written.
    pub(crate) mail_waits: tokio::sync::Notify,
    /// Woken when something was seen that belongs into a ledger.
    pub(crate) witnessed: tokio::sync::Notify,
    origin: String,
}

impl Deref for App {
    type Target = Shared;

    fn deref(&self) -> &Shared {
        self.0.shared()
    }
}

/// What an [`App`] cannot be made without.
#[derive(Debug, thiserror::Error)]
pub enum AppError {
    #[error("password hashing: {0}")]
    Hashing(String),
    #[error(transparent)]
    Token(#[from] crate::access::TokenError),
    #[error("the HTTP client: {0}")]
    Egress(#[from] egress::EgressError),
    #[error(transparent)]
    Files(#[from] crate::media::FilesError),
    #[error(transparent)]
    Randomness(#[from] crate::random::NoRandomness),
}

impl App {
    /// # Errors
    /// [`AppError`].
    pub fn new(
        config: Config,
        database: Database,
        store: EncryptedStore,
        keys: Keys,
        clock: Arc<dyn Clock>,
    ) -> Result<Self, AppError> {
        let ledger = Ledger::new(Arc::new(store.clone()));
        let issuer = config.issuer();
        let jobs = background::Runner::default();
        Ok(Self(Arc::new(Shared {
            access_tokens: AccessTokens::new(&keys, issuer.clone())?,
            hashing: Hashing::new(config.hashing).map_err(AppError::Hashing)?,
            limits: Limits::new(config.quotas),
            metrics: Metrics::new(jobs.clone()),
            jobs,
            hosts: crate::brand::Hosts::default(),
            languages: crate::people::language::Reported::new(),
            living: Living::start(database.clone(), Arc::clone(&clock)),
            rest: crate::rest::Shared::start(&config, &database, &ledger)?,
            sso: crate::sso::Shared::new(&config)?,
            streams: Arc::new(tokio::sync::Semaphore::new(crate::organisations::bootstrap::STREAMS_MAX)),
            files: Files::open(&config.media.place, store.clone())?,
            stripe: config.stripe.as_ref().map(crate::plans::Stripe::new).transpose()?,
            uploads: Uploads::default(),
            lately: crate::organisations::sync::Lately::default(),
            live: crate::organisations::live::Rooms::default(),
            owners: crate::organisations::owners::Locks::default(),
            presences: crate::organisations::presence::Presences::of(crate::id::fresh(&*clock)?),
            mail_waits: tokio::sync::Notify::new(),
            witnessed: tokio::sync::Notify::new(),
            origin: issuer,
            config,
            database,
            ledger,
            store,
            keys,
            clock,
        })))
    }
}

impl Shared {
    /// The public address as browsers name it in `Origin`.
    pub fn origin(&self) -> &str {
        &self.origin
    }
}
