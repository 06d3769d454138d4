//! Looks after the sign-ins that lie here, so that none is found to have ended at the minute of a post.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use contract::program::Publishing;
use contract::{ApiError, Origin, Tag};
use domain::account::{Account, Health};
use domain::id::AccountId;
use domain::job::plus;
use domain::publishing_service::Service;
use engine_core::engine::{Engine, Shared};
use engine_core::errors::internal;
use engine_core::ports::{NoticeKind, Opens};
use engine_core::sessions::health::signed_in_here;
use engine_delivery::publisher::extras;
use jiff::Timestamp;

/// How often is looked, for the first time so long after the start. Who did not answer is asked again each time.
const PATIENCE: Duration = Duration::from_secs(10 * 60);
/// Who is well is asked so often.
const ASK_S: i64 = 6 * 60 * 60;
/// Setting: the ends that were told of, by account.
const TOLD: &str = "sign_in_ends_told";

/// Looks until it is aborted.
#[boxed::boxed]
pub async fn watch(engine: Shared) {
    loop {
        engine.ports.clock.sleep(PATIENCE).await;
        if let Err(error) = look(&engine).await {
            tracing::warn!(error.code = ?error.code, detail = error.detail.as_deref(), "a look at the sign-ins failed");
        }
    }
}

/// One look at every account, one after the other.
pub(crate) async fn look(engine: &Shared) -> Result<(), ApiError> {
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
            Health::ReconnectNeeded { .. } if Service::of(&account).is_some() => continue,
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
    extras::add_pending(engine, None).await?;
    engine_core::network::bucket_cleanup::delete_expired(engine).await
}

/// Tells of the end of a sign-in, once.
async fn tell_of_end(engine: &Engine, account: &Account, ends_at: Timestamp) -> Result<(), ApiError> {
    if !engine.settings().notify_trouble {
        return Ok(());
    }
    let told = engine.setting(TOLD).await?;
    let mut told: BTreeMap<AccountId, Timestamp> = told.unwrap_or_default();
    if told.insert(account.id, ends_at) == Some(ends_at) {
        return Ok(());
    }
    engine.put_setting(TOLD, &told).await?;
    let words = engine.texts().notices;
    let body = account.full_handle();
    // how much time is left stands beside the account, which a click opens
    let opens = Opens::Accounts { organisation: engine.team.as_ref().map(|team| team.organisation) };
    engine.notify(NoticeKind::ReconnectNeeded, words.reconnect(account.network.name()), body, opens);
    Ok(())
}
