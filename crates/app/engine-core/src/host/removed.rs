//! The sign-ins of accounts that were removed: they are forgotten once the removal can no longer be undone.

use std::sync::Arc;
use std::time::Duration;

use contract::ApiError;
use domain::id::AccountId;
use domain::network::Network;
use domain::{Key, Record};
use jiff::Timestamp;

use super::Host;
use crate::engine::{Engine, Shared};
use crate::errors::storage;

/// Longer than a removal can be undone (`changes/mod.rs`).
const FORGET_AFTER: Duration = Duration::from_secs(20);

impl Host {
    /// Forgets the credential of a removed account, unless it was brought back by then.
    pub(crate) fn forget_later(&self, engine: &Shared, account: AccountId) {
        let engine = Arc::clone(engine);
        self.spawn(async move {
            engine.ports.clock.sleep(FORGET_AFTER).await;
            let Ok(Record::Account(account)) = engine.record(Key::Account(account)).await else { return };
            if !account.removed {
                return;
            }
            crate::avatars::forget(&engine.folder, account.id);
            match engine.forget_sign_in(account.id).await {
                Ok(Some(sealed)) => engine.sign_out_sealed(account.network, &sealed),
                Ok(None) => {}
                Err(error) => {
                    tracing::warn!(error.code = ?error.code, "a credential is forgotten at the next start");
                }
            }
        });
    }

    /// What was removed a moment before this start can still be brought back; soon it cannot.
    pub(super) fn forget_once_settled(&self, engine: &Shared) {
        let engine = Arc::clone(engine);
        self.spawn(async move {
            engine.ports.clock.sleep(FORGET_AFTER).await;
            for (network, sealed) in forget_removed(&engine).await.unwrap_or_default() {
                engine.sign_out_sealed(network, &sealed);
            }
        });
    }
}

/// Forgets what the removal of an account left behind when the program ended before its time. Answers the sign-ins that are over.
pub(crate) async fn forget_removed(engine: &Engine) -> Result<Vec<(Network, store::Credential)>, ApiError> {
    let mut accounts = engine.store.accounts().await.map_err(|error| storage(&error))?;
    let held = engine.store.all_credentials().await.map_err(|error| storage(&error))?;
    accounts.retain(|account| account.removed && held.iter().any(|credential| credential.account == account.id));
    // the window beside this process may still offer to undo it: then it is done later
    if accounts.is_empty() || has_just_removed(engine).await? {
        return Ok(Vec::new());
    }
    let mut forgotten = Vec::new();
    for account in accounts {
        crate::avatars::forget(&engine.folder, account.id);
        let sealed = engine.forget_sign_in(account.id).await?;
        forgotten.extend(sealed.map(|sealed| (account.network, sealed)));
    }
    Ok(forgotten)
}

async fn has_just_removed(engine: &Engine) -> Result<bool, ApiError> {
    let since = engine.now().checked_sub(FORGET_AFTER).unwrap_or(Timestamp::MIN);
    let changes = engine.store.changes_of(engine.person, since).await.map_err(|error| storage(&error))?;
    Ok(changes.iter().any(|change| change.name == "remove_account"))
}
