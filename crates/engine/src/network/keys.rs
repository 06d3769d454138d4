//! The keys of the user's own app for a network. They are sealed like credentials, in the user's own profile, and never synced.

use contract::network::{ForgetAppKeys, SaveAppKeys};
use contract::{ApiError, Code};
use domain::id::AccountId;
use domain::network::Network;
use domain::network::descriptor::{AppGuide, WayBack, localhost_callback_url};
use networks::AppKeys;
use sha2::{Digest, Sha256};
use uuid::Uuid;
use zeroize::Zeroizing;

use crate::dispatch::{Call, Handle};
use crate::engine::Engine;
use crate::errors::{storage, vault};
use crate::vault::VaultError;

const KEY_MAX: usize = 512;

/// The browser fails to open it, and the user pastes its URL.
const NO_PAGE: &str = "https://localhost/callback";

/// The row of the credential table that holds the keys of a network or service.
fn slot(name: &str) -> AccountId {
    let digest = Sha256::digest(format!("sendoff/app-keys/{name}"));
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
    open(engine, network.wire()).await
}

pub(super) async fn open(engine: &Engine, name: &str) -> Result<Option<AppKeys>, ApiError> {
    let keeper = engine.keeper();
    let Some(row) = keeper.store.credential(slot(name)).await.map_err(|error| storage(&error))? else {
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
    Ok(keeper.store.credential(slot(network.wire())).await.map_err(|error| storage(&error))?.is_some())
}

/// The port of the app's callback URL. `None` for a network without app keys.
pub(crate) async fn port(engine: &Engine, network: Network) -> Result<Option<u16>, ApiError> {
    let Ok(guide) = guide(network) else { return Ok(None) };
    let saved = engine.keeper().store.setting(&port_setting(network)).await.map_err(|error| storage(&error))?;
    Ok(Some(saved.and_then(|port| serde_json::from_value(port).ok()).unwrap_or(guide.port)))
}

fn uses_https(network: Network) -> bool {
    network.descriptor().is_some_and(|descriptor| descriptor.ways_back.contains(&WayBack::Https))
}

fn callback_setting(network: Network) -> String {
    format!("callback_url_{}", network.wire())
}

/// The app's callback URL on a network that only allows https.
pub(crate) async fn https_callback(engine: &Engine, network: Network) -> Result<Option<String>, ApiError> {
    if !uses_https(network) {
        return Ok(None);
    }
    let saved = engine.keeper().store.setting(&callback_setting(network)).await.map_err(|error| storage(&error))?;
    let relay = || super::bucket::https_team_server(engine).map(|server| format!("{server}/connect/callback"));
    Ok(Some(
        saved.and_then(|url| serde_json::from_value(url).ok()).or_else(relay).unwrap_or_else(|| NO_PAGE.to_owned()),
    ))
}

/// The app's callback URL, if it was saved with `localhost` in place of 127.0.0.1.
pub(crate) async fn localhost_callback(engine: &Engine, network: Network) -> Result<Option<String>, ApiError> {
    let saved = engine.keeper().store.setting(&callback_setting(network)).await.map_err(|error| storage(&error))?;
    Ok(port(engine, network).await?.map(localhost_callback_url).filter(|url| saved.is_some_and(|saved| saved == *url)))
}

pub(super) fn is_key(key: &str) -> bool {
    key.len() <= KEY_MAX && key.bytes().all(|byte| byte.is_ascii_graphic())
}

pub(super) async fn seal(engine: &Engine, name: &str, id: &str, secret: &str) -> Result<(), ApiError> {
    let (keeper, account) = (engine.keeper(), slot(name));
    let sealed = keeper.vault.seal(account, Zeroizing::new(format!("{id}\n{secret}")).as_bytes()).map_err(vault)?;
    let row = store::Credential { account, sealed, key_version: 1, updated_at: keeper.now() };
    keeper.store.put_credential(&row).await.map_err(|error| storage(&error))
}

pub(super) async fn forget(engine: &Engine, name: &str) -> Result<(), ApiError> {
    engine.keeper().store.delete_credential(slot(name)).await.map(drop).map_err(|error| storage(&error))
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
        if [id, secret].iter().any(|key| !is_key(key)) {
            return bad("A key has at most 512 letters, digits and symbols, and no spaces. Copy it again.");
        }
        let (network, port) = (command.network, command.port.unwrap_or(guide.port));
        let callback = command.callback_url.as_deref().map(str::trim);
        let is_https = |url: &str| is_key(url) && url::Url::parse(url).is_ok_and(|url| url.scheme() == "https");
        match callback {
            _ if !uses_https(network) && port < 1_024 => return bad("Choose a port from 1024 to 65535."),
            None => {}
            Some(url) if uses_https(network) && is_https(url) => {}
            Some(url) if guide.prefers_localhost && url == localhost_callback_url(port) => {}
            Some(_) if uses_https(network) => return bad("The callback URL must start with https://."),
            Some(_) => return bad("This network calls back to a port on this computer. Leave `callback_url` out."),
        }
        let keeper = self.engine.keeper();
        if !uses_https(network) {
            keeper
                .store
                .put_setting(&port_setting(network), &serde_json::json!(port))
                .await
                .map_err(|error| storage(&error))?;
        }
        keeper
            .store
            .put_setting(&callback_setting(network), &serde_json::json!(callback))
            .await
            .map_err(|error| storage(&error))?;
        seal(&self.engine, network.wire(), id, secret).await
    }
}

impl Handle<ForgetAppKeys> for Call {
    async fn handle(&self, command: ForgetAppKeys) -> Result<(), ApiError> {
        guide(command.network)?;
        forget(&self.engine, command.network.wire()).await
    }
}
