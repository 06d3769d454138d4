//! Stores a new account, and keeps its health current.

use std::collections::BTreeSet;

use contract::ApiError;
use domain::Mutation;
use domain::account::{Account, Health};
use domain::id::AccountId;
use domain::job::Refusal;
use domain::network::Network;
use domain::publishing_service::Service;
use domain::team::Right;
use networks::{CallError, SignedIn};

use super::NoSession;
use crate::engine::Engine;
use crate::errors::{self, storage};

impl Engine {
    /// Asks the network for profile and limits, and keeps what it says of the account's health.
    #[boxed::boxed]
    pub async fn check_account(&self, account: &Account) -> Result<(), ApiError> {
        let adapter = self.adapter_of(account).await?;
        let credential = match self.credential(account).await {
            Err(NoSession::Reconnect) => {
                self.sign_in_ended(account).await;
                return Err(NoSession::Reconnect.into());
            }
            credential => credential?,
        };
        let mut checked = adapter.check(&credential, self.now()).await;
        if checked == Err(CallError::SignInRefused) {
            let fresh = self.renew(account, &credential).await?;
            checked = adapter.check(&fresh, self.now()).await;
        }
        match checked {
            Ok(checked) => {
                let (account, profile, ends_at) = (account.id, checked.profile, checked.ends_at);
                self.mutate(Mutation::RecordProfile { account, profile, ends_at }).await?;
                Ok(())
            }
            Err(CallError::SignInRefused) => {
                self.sign_in_ended(account).await;
                Err(errors::call(&CallError::SignInRefused))
            }
            Err(error) => {
                // missing credits and a cap are the app's matter: a new sign-in wouldn't help
                if let CallError::Refused { status, detail } = &error
                    && Refusal::of(*status, detail.as_str()) == Refusal::Other
                {
                    self.account_refused(account, detail.as_str()).await?;
                }
                if matches!(error, CallError::NoAnswer { .. }) && account.health == Health::Healthy {
                    let health = Health::Unreachable { since: self.now() };
                    self.mutate(Mutation::RecordHealth { account: account.id, health }).await?;
                }
                Err(Service::of(account)
                    .map_or_else(|| errors::call(&error), |service| self.service_error(service, &error)))
            }
        }
    }
}

/// The accounts whose sign-in lies here. Of an organisation only if the person may write down how they are.
#[boxed::boxed]
pub async fn signed_in_here(engine: &Engine) -> Result<Vec<Account>, ApiError> {
    let mut accounts = engine.store.accounts().await.map_err(storage)?;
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

impl Engine {
    /// Stores an account that isn't known yet, with its login.
    pub async fn add_account(&self, network: Network, signed_in: SignedIn) -> Result<AccountId, ApiError> {
        let id = AccountId::new(self.fresh_id()?);
        let account = Account {
            id,
            network,
            server: signed_in.server.origin().to_owned(),
            sign_in: signed_in.sign_in,
            profile: signed_in.profile,
            health: Health::Healthy,
            ends_at: signed_in.ends_at,
            checked_at: self.now(),
            grace_s: self.settings().grace_s,
            remote_scheduling: false,
            removed: false,
            sample: false,
            created_at: self.now(),
            owners: Default::default(),
        };
        self.mutate(Mutation::ConnectAccount { account: Box::new(account) }).await?;
        self.keep_credential(id, &signed_in.credential).await?;
        Ok(id)
    }
}
