//! The keys of the user's own app for a network. They are sealed like credentials, in the user's own profile, and never synced.

use contract::network::{ForgetAppKeys, SaveAppKeys};
use contract::{ApiError, Code};
use domain::id::AccountId;
use domain::network::Network;
use domain::network::descriptor::AppGuide;
use networks::AppKeys;
use sha2::{Digest, Sha256};
use uuid::Uuid;
use zeroize::Zeroizing;

use crate::dispatch::{Call, Handle};
use crate::engine::Engine;
use crate::errors::{storage, vault};
use crate::vault::VaultError;

const KEY_MAX: usize = 512;

/// The row of the credential table that holds a network's keys.
fn slot(network: Network) -> AccountId {
    let digest = Sha256::digest(format!("sendoff/app-keys/{}", network.wire()));
    AccountId::new(Uuid::from_bytes(digest.first_chunk().copied().unwrap_or_default()))
}

fn port_setting(network: Network) -> String {
    format!("callback_port_{}", network.wire())
}

fn guide(network: Network) -> Result<&'static AppGuide, ApiError> {
    let guide = network.descriptor().and_then(|descriptor| descriptor.app.as_ref());
    guide.ok_or_else(|| ApiError::new(Code::BadRequest, format!("{} doesn't use app keys.", network.name())))
}

/// `None` if there are none, or they were sealed by a vault that has since been replaced.
pub(crate) async fn read(engine: &Engine, network: Network) -> Result<Option<AppKeys>, ApiError> {
    let keeper = engine.keeper();
    let Some(row) = keeper.store.credential(slot(network)).await.map_err(|error| storage(&error))? else {
        return Ok(None);
    };
    let plain = match keeper.vault.open(row.account, &row.sealed) {
        Err(VaultError::DoesNotOpen(_)) => return Ok(None),
        opened => opened.map_err(vault)?,
    };
    let keys = std::str::from_utf8(&plain).ok().and_then(|text| text.split_once('\n'));
    Ok(keys.map(|(id, secret)| AppKeys {
        client_id: id.into(),
        client_secret: (!secret.is_empty()).then(|| secret.into()),
    }))
}

/// Also works while the vault is locked.
pub(super) async fn are_saved(engine: &Engine, network: Network) -> Result<bool, ApiError> {
    let keeper = engine.keeper();
    if keeper.vault.require_open().is_ok() {
        return Ok(read(engine, network).await?.is_some());
    }
    Ok(keeper.store.credential(slot(network)).await.map_err(|error| storage(&error))?.is_some())
}

/// The port of the app's callback URL. `None` for a network without app keys.
pub(crate) async fn port(engine: &Engine, network: Network) -> Result<Option<u16>, ApiError> {
    let Ok(guide) = guide(network) else { return Ok(None) };
    let saved = engine.keeper().store.setting(&port_setting(network)).await.map_err(|error| storage(&error))?;
    Ok(Some(saved.and_then(|port| serde_json::from_value(port).ok()).unwrap_or(guide.port)))
}

impl Handle<SaveAppKeys> for Call {
    async fn handle(&self, command: SaveAppKeys) -> Result<(), ApiError> {
        self.engine.may_connect()?;
        let guide = guide(command.network)?;
        let bad = |sentence: &str| Err(ApiError::new(Code::BadRequest, sentence));
        let (id, secret) =
            (command.client_id.0.trim(), command.client_secret.as_ref().map_or("", |secret| secret.0.trim()));
        if id.is_empty() {
            return bad("Enter the client ID of your app.");
        }
        if secret.is_empty() && guide.secret_required {
            return bad("Enter the client secret of your app.");
        }
        if [id, secret].iter().any(|key| key.len() > KEY_MAX || !key.bytes().all(|byte| byte.is_ascii_graphic())) {
            return bad("A key has at most 512 letters, digits and symbols, and no spaces. Copy it again.");
        }
        let port = command.port.unwrap_or(guide.port);
        if port < 1_024 {
            return bad("Choose a port from 1024 to 65535.");
        }
        let (keeper, account) = (self.engine.keeper(), slot(command.network));
        let sealed = keeper.vault.seal(account, Zeroizing::new(format!("{id}\n{secret}")).as_bytes()).map_err(vault)?;
        keeper
            .store
            .put_setting(&port_setting(command.network), &port.into())
            .await
            .map_err(|error| storage(&error))?;
        let row = store::Credential { account, sealed, key_version: 1, updated_at: keeper.now() };
        keeper.store.put_credential(&row).await.map_err(|error| storage(&error))
    }
}

impl Handle<ForgetAppKeys> for Call {
    async fn handle(&self, command: ForgetAppKeys) -> Result<(), ApiError> {
        guide(command.network)?;
        let deleted = self.engine.keeper().store.delete_credential(slot(command.network)).await;
        deleted.map(drop).map_err(|error| storage(&error))
    }
}
