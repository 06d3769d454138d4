//! Looks after the sign-ins that lie here, so that none is found to have ended at the minute of a post.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use contract::program::Publishing;
use contract::{ApiError, Origin, Tag};
use domain::Mutation;
use domain::account::{Account, Health};
use domain::id::AccountId;
use domain::job::plus;
use domain::team::Right;
use jiff::Timestamp;

use crate::engine::{Engine, Shared};
use crate::errors::{internal, storage};
use crate::ports::{Notice, NoticeKind, Opens};

/// How often is looked, for the first time so long after the start. Who did not answer is asked again each time.
const PATIENCE: Duration = Duration::from_secs(10 * 60);
/// Who is well is asked so often.
const ASK_S: i64 = 6 * 60 * 60;
/// Setting: the ends that were told of, by account.
const TOLD: &str = "sign_in_ends_told";

/// Looks until it is aborted.
pub(crate) async fn watch(engine: Shared) {
    loop {
        engine.ports.clock.sleep(PATIENCE).await;
        if let Err(error) = look(&engine).await {
            tracing::warn!(error.code = ?error.code, detail = error.detail.as_deref(), "a look at the sign-ins failed");
        }
    }
}

/// One look at every account, one after the other.
pub(super) async fn look(engine: &Shared) -> Result<(), ApiError> {
    // by a clock that nobody trusts nothing ends
    if engine.vault.require_open().is_err() || matches!(engine.publishing(), Publishing::ClockJumped { .. }) {
        return Ok(());
    }
    let refusals = engine.refusals().await?;
    for account in signed_in_here(engine).await? {
        let now = engine.now();
        let is_due = match account.health {
            Health::Healthy => plus(account.checked_at, ASK_S) <= now,
            Health::Unreachable { .. } => true,
            // asking every few minutes would use up the quota
            Health::ReconnectNeeded { .. } if account.service().is_some() => continue,
            // a suspension may be lifted, and the sign-in still holds then
            Health::ReconnectNeeded { .. } if refusals.of(&account).is_some() => true,
            Health::ReconnectNeeded { .. } => continue,
        };
        if let Some(ends_at) = account.ends_soon(now) {
            tell_of_end(engine, &account, ends_at).await?;
        }
        if is_due {
            // to its end, whoever aborts this: it may renew the sign-in
            let asking = Arc::clone(engine);
            let asked = tokio::spawn(async move { asking.check_account(&account).await }).await;
            if let Err(error) = asked.map_err(|error| internal(&error))? {
                tracing::info!(error.code = ?error.code, "an account is not well");
            }
            engine.announce(&[Tag::Accounts], Origin::Scheduler);
        }
    }
    crate::publisher::extras::add_pending(engine, None).await?;
    crate::network::bucket_cleanup::delete_expired(engine).await
}

/// The accounts whose sign-in lies here. Of an organisation only if the person may write down how they are.
async fn signed_in_here(engine: &Engine) -> Result<Vec<Account>, ApiError> {
    let mut accounts = engine.store.accounts().await.map_err(|error| storage(&error))?;
    accounts.retain(|account| !account.removed && !account.sample && !account.is_by_hand());
    if engine.team.is_some() {
        let here = match engine.organisation().await {
            Some(organisation) if engine.may(Right::Accounts).await? => engine.publishes_to(&organisation).await?,
            _ => BTreeSet::new(),
        };
        accounts.retain(|account| here.contains(&account.id));
    }
    Ok(accounts)
}

/// The vault is another one now, and opens none of the sign-ins that lie here. Whoever had it replaced knows.
pub(crate) async fn lose_all(engine: &Engine) -> Result<(), ApiError> {
    let since = engine.now();
    for account in signed_in_here(engine).await? {
        if !matches!(account.health, Health::ReconnectNeeded { .. }) {
            let health = Health::ReconnectNeeded { since };
            engine.mutate(Mutation::RecordHealth { account: account.id, health }).await?;
        }
    }
    Ok(())
}

/// Tells of the end of a sign-in, once.
async fn tell_of_end(engine: &Engine, account: &Account, ends_at: Timestamp) -> Result<(), ApiError> {
    if !engine.settings().notify_trouble {
        return Ok(());
    }
    let told = engine.store.setting(TOLD).await.map_err(|error| storage(&error))?;
    let told = told.and_then(|told| serde_json::from_value(told).ok());
    let mut told: BTreeMap<AccountId, Timestamp> = told.unwrap_or_default();
    if told.insert(account.id, ends_at) == Some(ends_at) {
        return Ok(());
    }
    let told = serde_json::to_value(&told).map_err(|error| internal(&error))?;
    engine.store.put_setting(TOLD, &told).await.map_err(|error| storage(&error))?;
    let words = engine.texts().notices;
    engine.ports.notifier.show(Notice {
        kind: NoticeKind::ReconnectNeeded,
        title: words.reconnect(account.network.name()),
        // how much time is left stands beside the account, which a click opens
        body: account.full_handle(),
        opens: Opens::Accounts { organisation: engine.team.as_ref().map(|team| team.organisation) },
        offer: None,
    });
    Ok(())
}
