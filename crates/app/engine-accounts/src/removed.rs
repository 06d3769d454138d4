//! Revokes and forgets the logins of removed accounts, once the removal can no longer be undone.
//!
//! The computer that holds a login does this, whoever removed the account. The login stays in the vault until the network has
//! answered, so the work survives a restart and being offline.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use contract::ApiError;
use contract::accounts::Revocation;
use domain::account::Account;
use domain::id::AccountId;
use domain::job::plus;
use domain::publishing_service::Service;
use engine_core::engine::{Engine, Shared};
use engine_core::errors::storage;
use engine_core::host::Host;
use engine_core::network::keys;
use engine_core::ports::{NoticeKind, Opens};
use engine_core::restore::pending;
use engine_core::sessions::NoSession;
use engine_media::avatars;
use engine_sync::once::sync_once;
use jiff::Timestamp;
use networks::CallError;
use networks::inspection::Revokes;
use serde::{Deserialize, Serialize};

/// Setting: the removed accounts that this computer isn't done with.
const REMOVED: &str = "removed_logins";
/// Longer than a removal can be undone (`changes/mod.rs`).
const UNDO_S: i64 = 15;
/// Longer than [`UNDO_S`].
const FIRST_LOOK: Duration = Duration::from_secs(20);
/// Between attempts, and before the first one if a colleague removed the account: their undo has to sync too.
const RETRY_S: i64 = 60;
/// After this long the login is forgotten without an answer, and the user is told.
const GIVE_UP_S: i64 = 7 * 24 * 60 * 60;
const LOOK_EVERY: Duration = Duration::from_secs(10 * 60);
/// How long a command waits for the networks before it exits.
const EXIT_PATIENCE: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Attempts {
    next: Timestamp,
    until: Timestamp,
}

impl Attempts {
    fn after(engine: &Engine, wait_s: i64) -> Self {
        Self { next: plus(engine.now(), wait_s), until: plus(engine.now(), GIVE_UP_S) }
    }
}

async fn read(engine: &Engine) -> Result<BTreeMap<AccountId, Attempts>, ApiError> {
    Ok(engine.setting(REMOVED).await?.unwrap_or_default())
}

/// An entry that is lost to a concurrent write comes back with the next look.
async fn note(engine: &Engine, account: AccountId, attempts: Option<Attempts>) -> Result<(), ApiError> {
    let mut all = read(engine).await?;
    all.remove(&account);
    all.extend(attempts.map(|attempts| (account, attempts)));
    engine.put_setting(REMOVED, &all).await
}

async fn held(engine: &Engine) -> Result<BTreeSet<AccountId>, ApiError> {
    let all = engine.store.all_credentials().await.map_err(storage)?;
    Ok(all.into_iter().map(|credential| credential.account).collect())
}

/// Starts the wait for an account that was just removed here.
pub(crate) async fn forget_later(host: &Host, engine: &Shared, account: AccountId) -> Result<(), ApiError> {
    note(engine, account, Some(Attempts::after(engine, UNDO_S))).await?;
    let (host, engine) = (host.clone(), Arc::clone(engine));
    host.clone().spawn(async move {
        engine.ports.clock.sleep(FIRST_LOOK).await;
        forget_removed_in(&host, &engine).await;
    });
    Ok(())
}

/// Looks until it is aborted.
#[boxed::boxed]
pub async fn keep_forgetting_removed(host: Host) {
    let mut pause = FIRST_LOOK;
    loop {
        host.teams().own().ports.clock.sleep(pause).await;
        pause = if forget_removed(&host).await { LOOK_EVERY } else { 3 * FIRST_LOOK };
    }
}

/// A process that runs one command doesn't live until its first look.
pub async fn forget_removed_before_exit(host: &Host) {
    if !host.keeps_running() && tokio::time::timeout(EXIT_PATIENCE, forget_removed(host)).await.is_err() {
        tracing::info!("a removed account's login is revoked by a later run");
    }
}

fn workspaces(host: &Host) -> Vec<Shared> {
    std::iter::once(Arc::clone(host.teams().own())).chain(host.teams().engines()).collect()
}

/// Returns whether nothing is left to do.
async fn forget_removed(host: &Host) -> bool {
    let mut is_done = true;
    for engine in workspaces(host) {
        is_done &= forget_removed_in(host, &engine).await;
    }
    is_done
}

#[boxed::boxed]
async fn forget_removed_in(host: &Host, engine: &Shared) -> bool {
    try_forget_removed(host, engine).await.unwrap_or_else(|error| {
        tracing::warn!(error.code = ?error.code, "a removed account's login is revoked later");
        false
    })
}

async fn try_forget_removed(host: &Host, engine: &Shared) -> Result<bool, ApiError> {
    let (noted, accounts) = (read(engine).await?, engine.store.accounts().await.map_err(storage)?);
    // every command comes here before it exits
    if noted.is_empty() && !accounts.iter().any(|account| account.removed) {
        return Ok(true);
    }
    let held = held(engine).await?;
    let mut due = Vec::new();
    for account in accounts {
        match (account.removed, noted.get(&account.id)) {
            (true, Some(attempts)) if attempts.next <= engine.now() => due.push((*attempts, account.id)),
            (true, None) if held.contains(&account.id) => {
                note(engine, account.id, Some(Attempts::after(engine, RETRY_S))).await?;
            }
            (false, Some(_)) => note(engine, account.id, None).await?,
            _ => {}
        }
    }
    // of the accounts that share a grant, the one that was removed last revokes it
    due.sort_by_key(|(attempts, _)| attempts.until);
    for (attempts, account) in due {
        note(engine, account, Some(Attempts { next: plus(engine.now(), RETRY_S), ..attempts })).await?;
        if is_removal_final(host, engine).await? && end_login(host, engine, account, attempts).await? {
            avatars::forget(&engine.folder, account);
            note(engine, account, None).await?;
        }
    }
    Ok(read(engine).await?.is_empty())
}

/// A team's server may still refuse the removal, or know that it was undone.
async fn is_removal_final(host: &Host, engine: &Shared) -> Result<bool, ApiError> {
    if engine.team.is_none() {
        return Ok(true);
    }
    if !host.keeps_running() {
        sync_once(host, engine).await?;
    }
    Ok(engine.store.pending_count().await.map_err(storage)? == 0)
}

/// Returns whether the login is gone.
async fn end_login(host: &Host, engine: &Shared, id: AccountId, attempts: Attempts) -> Result<bool, ApiError> {
    let lock = engine.sessions.of(id);
    let _one_at_a_time = lock.lock().await;
    let account = engine.account(id).await?;
    if !account.removed {
        return Ok(false);
    }
    let sealed = || async move { engine.store.credential(id).await.map_err(storage) };
    let Some(before) = sealed().await? else { return Ok(true) };
    if revocation(host, engine, &account, true).await? == Revocation::Pending {
        match revoke(engine, &account).await {
            Ok(()) => {}
            Err(NoSession::Later(_)) if engine.now() < attempts.until => return Ok(false),
            Err(_) => tell_not_revoked(engine, &account),
        }
    }
    // the account may have been connected again meanwhile
    if sealed().await? == Some(before) {
        engine.store.delete_credential(id).await.map_err(storage)?;
    }
    Ok(true)
}

/// What becomes of a removed account's login. With `is_due`, a grant is also left to removed accounts that still hold it.
pub(crate) async fn revocation(
    host: &Host,
    engine: &Shared,
    account: &Account,
    is_due: bool,
) -> Result<Revocation, ApiError> {
    if account.is_by_hand() || account.sample {
        return Ok(Revocation::NoLogin);
    }
    let login = engine.stored(account).await;
    let adapter = engine.adapter(account.network).ok().filter(|_| Service::of(account).is_none());
    let Some(revokes) = adapter.and_then(|adapter| adapter.revokes(login.as_ref().ok())) else {
        // the user must not be told to revoke a token that other accounts may have
        let is_shared =
            account.has_unified_login() && shares_grant(host, engine, account, Revokes::Person, is_due).await?;
        return Ok(if is_shared { Revocation::Shared } else { Revocation::Manual });
    };
    if let Some(organisation) = engine.organisation().await.filter(|_| engine.team.is_some())
        && !engine.publishes_to(&organisation).await?.contains(&account.id)
    {
        return Ok(Revocation::Elsewhere);
    }
    // the original of a restored workspace has the same login
    let is_copy = engine.team.is_none() && pending::pending(engine).await?.is_some();
    if is_copy || shares_grant(host, engine, account, revokes, is_due).await? {
        return Ok(Revocation::Shared);
    }
    let lacks_keys = revokes == Revokes::Person && matches!(keys::read(engine, account.network).await, Ok(None));
    Ok(if lacks_keys || matches!(login, Err(NoSession::Reconnect)) { Revocation::Manual } else { Revocation::Pending })
}

/// Whether revoking could sign out another account, in any workspace on this computer.
async fn shares_grant(
    host: &Host,
    engine: &Shared,
    account: &Account,
    revokes: Revokes,
    is_due: bool,
) -> Result<bool, ApiError> {
    for workspace in workspaces(host) {
        let held = held(&workspace).await?;
        let shares = |other: &Account| {
            let is_itself = Arc::ptr_eq(&workspace, engine) && other.id == account.id;
            let is_direct = !other.is_by_hand() && Service::of(other).is_none();
            let is_affected = match revokes {
                Revokes::Login => false,
                Revokes::Account => other.profile.remote_id == account.profile.remote_id,
                Revokes::Person => true,
            };
            let is_in_use = !other.removed || (is_due && held.contains(&other.id));
            other.network == account.network && !is_itself && is_direct && is_affected && is_in_use
        };
        if workspace.store.accounts().await.map_err(storage)?.iter().any(shares) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// [`NoSession::Later`] if another attempt may succeed.
async fn revoke(engine: &Engine, account: &Account) -> Result<(), NoSession> {
    let login = engine.stored(account).await?;
    let adapter = engine.adapter(account.network).map_err(NoSession::Later)?;
    let keys = keys::read(engine, account.network).await.map_err(NoSession::Later)?;
    adapter.revoke_login(&login, keys.as_ref(), engine.now()).await.map_err(|error| match error {
        CallError::Refused { .. } | CallError::SignInRefused => NoSession::Reconnect,
        error => NoSession::Later(engine_core::errors::call(&error)),
    })
}

fn tell_not_revoked(engine: &Engine, account: &Account) {
    tracing::warn!(account.id = %account.id, "a removed account's login wasn't revoked");
    let t = engine.texts().connect;
    let body = t.revoke_manually(account.network.name());
    engine.notify(NoticeKind::Failed, t.not_revoked(&account.full_handle()), body, Opens::Window);
}
