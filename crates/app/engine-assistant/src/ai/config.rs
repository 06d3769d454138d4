//! The assistant's settings, and the API keys in the vault.

use std::path::PathBuf;

use contract::ApiError;
use contract::models::ModelFault;
use domain::id::AccountId;
use engine_core::engine::Engine;
use engine_core::errors::{storage, vault};
use engine_core::locks::FileLock;
use engine_core::vault::VaultError;
use llm::{Endpoint, llama, servers};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use uuid::Uuid;
use zeroize::Zeroizing;

use super::sign_in::{chatgpt, openrouter};
use super::{State, failure};

const SETTING: &str = "assistant";

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Config {
    pub choice: Option<Choice>,
    /// 0: no limit.
    pub monthly_tokens: u64,
    pub timeout_s: u32,
    pub ports: Vec<u16>,
    /// The user entered `ports`. Otherwise they follow the defaults.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub ports_chosen: bool,
    pub llama_server: Option<PathBuf>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub whisper_cli: Option<PathBuf>,
    /// The user's own Whisper model.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub speech_model: Option<PathBuf>,
}

impl Default for Config {
    fn default() -> Self {
        let ports = servers::USUAL_PORTS.to_vec();
        Self {
            choice: None,
            monthly_tokens: 2_000_000,
            timeout_s: 180,
            ports,
            ports_chosen: false,
            llama_server: None,
            whisper_cli: None,
            speech_model: None,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub(super) enum Choice {
    Endpoint { url: String, model: String, local: bool },
    File { name: String, weights: PathBuf, projector: Option<PathBuf> },
    Chatgpt(chatgpt::Plan),
    Openrouter(openrouter::Free),
    Paste,
}

impl Choice {
    pub(super) const fn is_local(&self) -> bool {
        matches!(self, Self::File { .. } | Self::Endpoint { local: true, .. })
    }

    /// Whether rules and timers may use it. Only a sign-in needs consent for that.
    pub(super) const fn allows_background(&self) -> bool {
        match self {
            Self::Endpoint { .. } | Self::File { .. } => true,
            Self::Chatgpt(plan) => plan.background,
            Self::Openrouter(free) => free.background,
            Self::Paste => false,
        }
    }

    /// The URL whose key it uses.
    fn key_url(&self) -> Option<&str> {
        match self {
            Self::Endpoint { url, .. } | Self::Openrouter(openrouter::Free { url, .. }) => Some(url),
            Self::File { .. } | Self::Chatgpt(_) | Self::Paste => None,
        }
    }
}

pub(super) async fn read(engine: &Engine) -> Result<Config, ApiError> {
    let mut config: Config = engine.model_owner().setting(SETTING).await?.unwrap_or_default();
    // 0.2.0 stored its default ports with every other setting
    if !config.ports_chosen && config.ports == servers::USUAL_PORTS {
        config.ports.push(servers::NEXT_LLAMA_PORT);
    }
    Ok(config)
}

pub(super) async fn change(engine: &Engine, edit: impl FnOnce(&mut Config) + Send) -> Result<(), ApiError> {
    let keeper = engine.model_owner();
    let _lock = FileLock::take(&keeper.folder.join("assistant.lock")).await?;
    let mut config = read(engine).await?;
    edit(&mut config);
    keeper.put_setting(SETTING, &config).await
}

pub(super) fn require_on(engine: &Engine) -> Result<(), ApiError> {
    if engine.is_assistant_off() { Err(ModelFault::Sample.into()) } else { Ok(()) }
}

pub(super) fn models_folder(engine: &Engine) -> PathBuf {
    engine.model_owner().folder.join("models")
}

pub(super) fn llama_server(engine: &Engine, config: &Config) -> Option<PathBuf> {
    config.llama_server.clone().filter(|path| path.is_file()).or_else(|| engine.ports.programs.find(llama::PROGRAM))
}

/// Without a key.
pub(super) fn endpoint(engine: &Engine, url: &str) -> Result<Endpoint, ApiError> {
    require_on(engine)?;
    let endpoint = State::of(engine).connections.endpoint(url, &engine.model_owner().settings().private_servers);
    Ok(match (endpoint.map_err(failure)?, engine.ports.networks.egress()) {
        (endpoint, Some(egress)) => endpoint.with_proxy_of(egress),
        (endpoint, None) => endpoint,
    })
}

/// The row of the credential table for an endpoint's key. It follows from the URL, so no key is ever sent to another one.
fn slot(url: &str) -> AccountId {
    let digest = Sha256::digest(format!("sendoff/model-key/{url}"));
    AccountId::new(Uuid::from_bytes(digest.first_chunk().copied().unwrap_or_default()))
}

pub(super) async fn has_key(engine: &Engine, url: &str) -> Result<bool, ApiError> {
    Ok(engine.model_owner().store.credential(slot(url)).await.map_err(storage)?.is_some())
}

/// Adds the stored key, if there is one. An endpoint without a key needs no vault.
pub(super) async fn with_stored_key(engine: &Engine, endpoint: Endpoint) -> Result<Endpoint, ApiError> {
    let keeper = engine.model_owner();
    let Some(row) = keeper.store.credential(slot(endpoint.url())).await.map_err(storage)? else {
        return Ok(endpoint);
    };
    require_vault(engine)?;
    match keeper.vault.open(row.account, &row.sealed) {
        // the vault was replaced since
        Err(VaultError::DoesNotOpen(_)) => Ok(endpoint),
        opened => Ok(endpoint.with_key(std::str::from_utf8(&opened.map_err(vault)?).unwrap_or_default())),
    }
}

/// The sample can't create or unlock the vault.
pub(super) fn require_vault(engine: &Engine) -> Result<(), ApiError> {
    engine
        .model_owner()
        .may_connect()
        .map_err(|error| if engine.sample { ModelFault::SampleVault.into() } else { error })
}

pub(super) async fn save_key(engine: &Engine, url: &str, key: &str) -> Result<(), ApiError> {
    require_vault(engine)?;
    let (keeper, account) = (engine.model_owner(), slot(url));
    let sealed = keeper.vault.seal(account, Zeroizing::new(key.to_owned()).as_bytes()).map_err(vault)?;
    let row = store::Credential { account, sealed, key_version: 1, updated_at: keeper.now() };
    keeper.store.put_credential(&row).await.map_err(storage)
}

/// Stores the choice, and removes what the one before left: its key, its login and its process.
#[boxed::boxed]
pub(super) async fn choose(engine: &Engine, choice: Option<Choice>) -> Result<(), ApiError> {
    let (mut before, keeper) = (choice.clone(), engine.model_owner());
    change(engine, |config| std::mem::swap(&mut config.choice, &mut before)).await?;
    // a browser that comes back later must not overrule this choice
    State::of(engine).sign_ins.cancel_waiting(|_| true);
    let kept = choice.as_ref().and_then(Choice::key_url);
    if let Some(url) = before.as_ref().and_then(Choice::key_url).filter(|url| Some(*url) != kept) {
        keeper.store.delete_credential(slot(url)).await.map_err(storage)?;
    }
    if matches!(before, Some(Choice::File { .. })) {
        State::of(engine).runtime.stop().await;
    }
    if !matches!(choice, Some(Choice::Chatgpt(_))) {
        chatgpt::sign_out(engine).await?;
    }
    Ok(())
}
