//! Which login a request uses, how it keeps to rate limits, and why it can fail.

use contract::ApiError;
use domain::account::Account;
use domain::network::Network;
use domain::publishing_service::Service;
use engine_core::engine::{Engine, Shared};
use engine_core::sessions::NoSession;
use jiff::Timestamp;
use networks::reader::Read;
use networks::{CallError, Credential};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Problem {
    NoLogin,
    VaultLocked,
    LoginRefused,
    HashtagOnly,
    NotPublic,
    NotFound,
    Blocked,
    RateLimited,
    Failed,
}

impl Problem {
    pub(super) fn sentence(self, engine: &Engine, network: Network) -> String {
        let (t, network) = (engine.texts().listening, network.name());
        match self {
            Self::NoLogin => t.no_login(network),
            Self::VaultLocked => t.vault_locked(network),
            Self::LoginRefused => t.login_refused(network),
            Self::HashtagOnly => t.hashtag_only(network),
            Self::NotPublic => t.not_public().to_owned(),
            Self::NotFound => t.not_found().to_owned(),
            Self::Blocked => t.blocked().to_owned(),
            Self::RateLimited => t.rate_limited(network),
            Self::Failed => t.failed(network),
        }
    }
}

/// The accounts that are connected directly, the newest first: older logins may lack the permission to search.
pub(super) async fn accounts(engine: &Engine, network: Network) -> Result<Vec<Account>, ApiError> {
    let mut accounts: Vec<Account> = engine.accounts().await?.into_values().collect();
    accounts.retain(|account| {
        account.network == network && !account.removed && !account.is_by_hand() && Service::of(account).is_none()
    });
    accounts.sort_by_key(|account| std::cmp::Reverse(account.created_at));
    Ok(accounts)
}

pub(super) async fn login(engine: &Shared, account: &Account) -> Result<Credential, Problem> {
    if !matches!(engine.store.credential(account.id).await, Ok(Some(_))) {
        return Err(Problem::NoLogin);
    }
    engine.vault.require_open().map_err(|_| Problem::VaultLocked)?;
    engine.credential_if_soon(account).await.map_err(|none| match none {
        NoSession::Reconnect => Problem::LoginRefused,
        NoSession::Later(_) => Problem::Failed,
    })
}

/// Makes the request unless `host` is paused. A pause leaves half of a rate limit for publishing, and survives a restart.
pub(super) async fn request<T>(
    engine: &Engine,
    host: &str,
    call: impl Future<Output = Result<Read<T>, CallError>>,
) -> Result<T, Problem> {
    let setting = format!("listening_pause/{host}");
    let stored = engine.store.setting(&setting).await.map_err(|_| Problem::Failed)?;
    if stored
        .and_then(|until| serde_json::from_value::<Timestamp>(until).ok())
        .is_some_and(|until| until > engine.now())
    {
        return Err(Problem::RateLimited);
    }
    let (outcome, pause_until) = match call.await {
        Ok(read) => (Ok(read.value), read.pause_until),
        Err(CallError::RateLimited { until }) => (Err(Problem::RateLimited), Some(until)),
        Err(CallError::SignInRefused) => (Err(Problem::LoginRefused), None),
        Err(CallError::Blocked { .. }) => (Err(Problem::Blocked), None),
        Err(CallError::Refused { status: 400 | 404, .. }) => (Err(Problem::NotFound), None),
        Err(_) => (Err(Problem::Failed), None),
    };
    if let Some(until) = pause_until {
        engine.store.put_setting(&setting, &serde_json::json!(until)).await.map_err(|_| Problem::Failed)?;
    }
    outcome
}
