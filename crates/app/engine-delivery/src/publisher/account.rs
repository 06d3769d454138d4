//! Tells a refused account from an expired login, and notices when its server accepts it again.

use contract::{Origin, Tag};
use domain::account::Account;
use domain::job::{Reason, Refusal};
use domain::publishing_service::Service;
use engine_core::engine::Engine;
use engine_core::sessions::NoSession;
use engine_core::unsent::Unsent;
use networks::{CallError, Credential};

/// After the network refused the login `used`. If it refuses the account itself, this marks the account and returns the detail for
/// the delivery. Call it before renewing: that succeeds for a deactivated account, and looks like a sign-out for a suspended one.
#[boxed::boxed]
pub(super) async fn find_refusal(engine: &Engine, account: &Account, used: &Credential) -> Option<String> {
    #[cfg(feature = "planted")]
    if domain::planted::is(domain::planted::Planted::RefusedAccountStaysHealthy) {
        return None;
    }
    let checked = engine.adapter_of(account).await.ok()?.check(used, engine.now()).await;
    let Err(CallError::Refused { status, detail }) = checked else { return None };
    if Refusal::of(status, detail.as_str()) != Refusal::Other {
        return None;
    }
    if let Err(error) = engine.account_refused(&current(engine, account).await, detail.as_str()).await {
        tracing::warn!(error.code = ?error.code, "a refused account could not be marked");
    }
    Some(refused(engine, detail.as_str()))
}

/// Whether there is a new login in place of `used`.
pub(super) async fn renew(engine: &Engine, account: &Account, used: &Credential) -> bool {
    let renewed = engine.renew(account, used).await;
    if let Err(NoSession::Reconnect) = renewed {
        engine.sign_in_ended(account).await;
    }
    renewed.is_ok()
}

/// A 403 may be about the account and not about the post: a check tells, and marks the account.
pub(super) async fn check_after(engine: &Engine, account: &Account, status: u16) {
    if status == 403
        && let Err(error) = engine.check_account(account).await
    {
        tracing::info!(error.code = ?error.code, "the account of a refused post is not well");
    }
}

/// Whether the account can publish. A refused one is checked again, because a post is waiting for it.
#[boxed::boxed]
pub(super) async fn is_available(engine: &Engine, account: &Account) -> bool {
    if account.can_publish() {
        return true;
    }
    // checks would use up a service's quota
    let is_back = Service::of(account).is_none()
        && refusal(engine, account).await.is_some()
        && engine.sessions.may_recheck(account.id, engine.ports.clock.uptime())
        && engine.check_account(account).await.is_ok();
    if is_back {
        engine.announce(&[Tag::Accounts], Origin::Scheduler);
    }
    is_back
}

/// Why a delivery waits for an account that can't publish.
#[boxed::boxed]
pub(super) async fn why_unavailable(engine: &Engine, account: &Account) -> Reason {
    match refusal(engine, &current(engine, account).await).await {
        Some(words) => Reason::NeverSent { detail: refused(engine, &words) },
        None => Reason::AccountUnavailable,
    }
}

async fn refusal(engine: &Engine, account: &Account) -> Option<String> {
    engine.refusals().await.ok()?.of(account).filter(|_| !account.removed)
}

fn refused(engine: &Engine, words: &str) -> String {
    let refused = Unsent::AccountRefused.to_detail(engine.texts());
    if words.is_empty() { refused } else { format!("{refused} ({words})") }
}

async fn current(engine: &Engine, account: &Account) -> Account {
    engine.account(account.id).await.unwrap_or_else(|_| account.clone())
}
