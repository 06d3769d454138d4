//! Which scopes a sign-in leaves out. An app that was set up for publishing may lack the inbox's, and must still reconnect.

use contract::accounts::StartConnect;
use domain::id::AccountId;
use domain::publishing_service::Service;
use engine_core::engine::Engine;
use networks::Adapter;
use networks::inbox::Access;

/// `None` to ask for all.
pub(super) async fn unwanted(
    engine: &Engine,
    adapter: &dyn Adapter,
    command: &StartConnect,
) -> Option<&'static [&'static str]> {
    let scopes = command.network.inbox().map(|inbox| inbox.app_scopes).filter(|scopes| !scopes.is_empty())?;
    let asks = match command.inbox {
        Some(asks) => asks,
        None => had_inbox(engine, adapter, command.reconnect?).await?,
    };
    (!asks).then_some(scopes)
}

/// `None` for an account that doesn't have its own sign-in yet.
async fn had_inbox(engine: &Engine, adapter: &dyn Adapter, account: AccountId) -> Option<bool> {
    let account = engine.account(account).await.ok()?;
    if account.sign_in != domain::account::SignIn::OAuth || Service::of(&account).is_some() {
        return None;
    }
    let Ok(credential) = engine.stored(&account).await else { return Some(false) };
    let (inbox, sources) = (adapter.inbox()?, account.network.inbox()?.sources);
    Some(sources.iter().all(|spec| inbox.access(&credential, spec.source) == Access::Granted))
}
