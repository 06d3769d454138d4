//! The ChatGPT login. Its tokens must stay on this computer, so they are sealed in a file of their own, and never in the
//! database that backups and moves copy.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::models::{ModelFault, ModelView};
use contract::{ApiError, Origin, Tag};
use domain::id::AccountId;
use engine_core::browser::way_back::WayBack;
use engine_core::engine::{Engine, Shared};
use engine_core::errors::{self, internal, storage_io};
use engine_core::locks::FileLock;
use engine_core::ports::Clock;
use engine_core::vault::{Vault, VaultError};
use llm::Endpoint;
use networks::Callback;
use networks::writers::Error;
use networks::writers::chatgpt::{Attempt, ISSUER, Provider, Registration, SignedIn, Tokens};
use serde::{Deserialize, Serialize};
use uuid::Uuid;
use zeroize::Zeroizing;

use super::{address, egress, refused, uninterrupted, update};
use crate::ai::choose::remote_view;
use crate::ai::config::{self, Choice};
use crate::ai::failure;

const FILE: &str = "chatgpt-login.json";
/// What the tokens are sealed for. No account has this id.
const SLOT: AccountId = AccountId::new(Uuid::from_bytes(*b"sendoff/chatgpt/"));

/// What the settings remember of the plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::ai) struct Plan {
    /// Ties the consent to one account, also in settings that were restored.
    client_id: String,
    pub account: Option<String>,
    pub model: String,
    pub background: bool,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Stored {
    /// Names this installation.
    host: Option<Uuid>,
    registration: Option<Registration>,
    /// Sealed, in Base64. `None` after a sign-out, and once the login has ended.
    tokens: Option<String>,
}

impl Stored {
    /// A damaged file counts as none, so that signing in again repairs it.
    fn read(path: &Path) -> Result<Self, ApiError> {
        match std::fs::read(path) {
            Ok(bytes) => Ok(serde_json::from_slice(&bytes).unwrap_or_default()),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Self::default()),
            Err(error) => Err(storage_io(&error)),
        }
    }

    fn is_of(&self, client_id: &str) -> bool {
        self.registration.as_ref().is_some_and(|registration| registration.client_id == client_id)
    }

    /// `None` also if the vault was replaced since.
    fn open(&self, vault: &Vault) -> Result<Option<Tokens>, ApiError> {
        let Some(sealed) = self.tokens.as_ref().and_then(|text| BASE64.decode(text).ok()) else { return Ok(None) };
        match vault.open(SLOT, &sealed) {
            Err(VaultError::DoesNotOpen(_)) => Ok(None),
            opened => Ok(serde_json::from_slice(&opened.map_err(errors::vault)?).ok()),
        }
    }

    fn seal(&mut self, vault: &Vault, tokens: &Tokens) -> Result<(), ApiError> {
        let plain = Zeroizing::new(serde_json::to_vec(tokens).map_err(|error| internal(&error))?);
        self.tokens = Some(BASE64.encode(vault.seal(SLOT, &plain).map_err(errors::vault)?));
        Ok(())
    }
}

fn path(engine: &Engine) -> PathBuf {
    engine.model_owner().folder.join(FILE)
}

#[derive(Debug, Clone)]
struct Login {
    path: PathBuf,
    vault: Arc<Vault>,
    clock: Arc<dyn Clock>,
    provider: Provider,
}

impl Login {
    fn of(engine: &Engine) -> Result<Self, ApiError> {
        let issuer = address(engine, ISSUER, |ports| ports.chatgpt_login, "");
        Ok(Self {
            path: path(engine),
            vault: Arc::clone(&engine.model_owner().vault),
            clock: Arc::clone(&engine.ports.clock),
            provider: Provider { egress: egress(engine)?, issuer },
        })
    }

    /// The file as it is once no other task or process can change it.
    async fn lock(&self) -> Result<(FileLock, Stored), ApiError> {
        let lock = FileLock::take(&self.path.with_extension("lock")).await?;
        Ok((lock, Stored::read(&self.path)?))
    }

    fn write(&self, stored: &Stored) -> Result<(), ApiError> {
        let bytes = serde_json::to_vec(stored).map_err(|error| internal(&error))?;
        engine_core::files::replace(&self.path, &bytes).map_err(|error| storage_io(&error))
    }

    /// Tokens that are fresh, and whose access token isn't the `rejected` one. Another process may have renewed them already.
    async fn tokens(self, client_id: String, rejected: Option<Tokens>) -> Result<Tokens, ApiError> {
        let (_lock, mut stored) = self.lock().await?;
        let tokens = stored.open(&self.vault)?.filter(|_| stored.is_of(&client_id)).ok_or(ModelFault::LoginEnded)?;
        let now = self.clock.now();
        if tokens.is_fresh(now) && rejected.is_none_or(|rejected| rejected.access() != tokens.access()) {
            return Ok(tokens);
        }
        match self.provider.refresh(&client_id, tokens, now).await {
            Ok(tokens) => {
                stored.seal(&self.vault, &tokens)?;
                self.write(&stored)?;
                Ok(tokens)
            }
            Err(error @ (Error::Ended | Error::Unregistered)) => {
                let registration = stored.registration.take().filter(|_| matches!(error, Error::Ended));
                self.write(&Stored { host: stored.host, registration, tokens: None })?;
                Err(refused(Error::Ended))
            }
            // the login may well go on, so it is kept
            Err(error) => Err(ApiError::from(ModelFault::Unreachable).with_detail(error.to_string())),
        }
    }

    /// Whether OpenAI confirmed it.
    async fn revoke(&self, stored: &Stored) -> bool {
        let (Some(registration), Ok(Some(tokens))) = (&stored.registration, stored.open(&self.vault)) else {
            return false;
        };
        let revoked = self.provider.revoke(&registration.client_id, &tokens).await;
        revoked.inspect_err(|error| tracing::warn!(%error, "the ChatGPT login wasn't revoked")).is_ok()
    }

    /// Notes the registration for the next try, unless that would end a login.
    async fn remember(&self, registration: Option<Registration>) -> Result<(), ApiError> {
        let (_lock, stored) = self.lock().await?;
        if stored.tokens.is_some() { Ok(()) } else { self.write(&Stored { registration, ..stored }) }
    }
}

pub(super) async fn begin(engine: &Engine, way: &WayBack, other_account: bool) -> Result<Attempt, ApiError> {
    let login = Login::of(engine)?;
    let (_lock, mut stored) = login.lock().await?;
    let mut random = [0; 16];
    engine.ports.entropy.fill(&mut random).map_err(|error| internal(&error))?;
    let host = *stored.host.get_or_insert(uuid::Builder::from_random_bytes(random).into_uuid());
    login.write(&stored)?;
    let known = stored.registration.filter(|_| !other_account);
    login.provider.begin(&host.urn().to_string(), known, &way.redirect, &way.secret).map_err(refused)
}

/// `issued` is the callback's client id.
#[boxed::boxed]
pub(super) async fn finish(
    engine: &Shared,
    attempt: &Attempt,
    callback: &Callback,
    issued: Option<&str>,
) -> Result<ModelView, ApiError> {
    let login = Login::of(engine)?;
    let signed_in = exchange(&login, attempt, callback, issued).await?;
    let SignedIn { registration, tokens, .. } = &signed_in;
    let listed = list(endpoint(engine)?.with_plan_token(tokens.access())).await.map_err(failure);
    let error = match listed.map(|models| models.into_iter().next()) {
        Ok(Some(model)) => return uninterrupted(Box::pin(keep(Arc::clone(engine), login, signed_in, model))).await,
        Ok(None) => ModelFault::PlanNotEligible.into(),
        Err(error) => error,
    };
    // they were never stored, so nobody has them even if this fails
    let _ = login.provider.revoke(&registration.client_id, tokens).await;
    Err(error)
}

async fn exchange(
    login: &Login,
    attempt: &Attempt,
    callback: &Callback,
    issued: Option<&str>,
) -> Result<SignedIn, ApiError> {
    let error = match attempt.registration(callback, issued) {
        Ok(registration) => {
            // otherwise each further try would add an app to the user's account
            login.remember(Some(registration.clone())).await?;
            match login.provider.finish(attempt, &registration, callback, login.clock.now()).await {
                Ok(signed_in) => return Ok(signed_in),
                Err(Error::NotGranted) => {
                    login.remember(Some(Registration { subject: None, ..registration })).await?;
                    Error::NotGranted
                }
                Err(error) => error,
            }
        }
        Err(error) => error,
    };
    if matches!(error, Error::Unregistered) {
        login.remember(None).await?;
    }
    Err(refused(error))
}

async fn keep(engine: Shared, login: Login, signed_in: SignedIn, model: String) -> Result<ModelView, ApiError> {
    let client_id = signed_in.registration.client_id.clone();
    let (lock, before) = login.lock().await?;
    let mut stored = Stored { host: before.host, registration: Some(signed_in.registration), tokens: None };
    stored.seal(&login.vault, &signed_in.tokens)?;
    login.write(&stored)?;
    drop(lock);
    let plan = match config::read(&engine).await?.choice {
        Some(Choice::Chatgpt(plan)) if plan.client_id == client_id => Plan { account: signed_in.email, ..plan },
        _ => Plan { client_id: client_id.clone(), account: signed_in.email, model, background: false },
    };
    let view = view(&engine, &plan);
    config::choose(&engine, Some(Choice::Chatgpt(plan))).await?;
    engine.announce(&[Tag::Assistant], Origin::Shell);
    // revoking an earlier login of the same client could end the new one too
    if !before.is_of(&client_id) {
        login.revoke(&before).await;
    }
    Ok(view)
}

/// Deletes the tokens, if there are any. Returns whether OpenAI confirmed that they are revoked.
#[boxed::boxed]
pub(in crate::ai) async fn sign_out(engine: &Engine) -> Result<bool, ApiError> {
    if Stored::read(&path(engine))?.tokens.is_none() {
        return Ok(false);
    }
    let login = Login::of(engine)?;
    let (lock, stored) = login.lock().await?;
    login.write(&Stored { host: stored.host, registration: stored.registration.clone(), tokens: None })?;
    drop(lock);
    Ok(login.revoke(&stored).await)
}

/// Contacts nothing. Behind a locked vault, a login counts as valid.
pub(in crate::ai) fn has_ended(engine: &Engine, plan: &Plan) -> Result<bool, ApiError> {
    let stored = Stored::read(&path(engine))?;
    Ok(!stored.is_of(&plan.client_id) || matches!(stored.open(&engine.model_owner().vault), Ok(None)))
}

fn url(engine: &Engine) -> String {
    address(engine, llm::PLAN_URL, |ports| ports.chatgpt_api, "/v1")
}

pub(in crate::ai) fn view(engine: &Engine, plan: &Plan) -> ModelView {
    remote_view(&url(engine), &plan.model)
}

/// [`send`] adds the token.
pub(in crate::ai) fn endpoint(engine: &Engine) -> Result<Endpoint, ApiError> {
    Ok(config::endpoint(engine, &url(engine))?.with_plan_token(""))
}

/// Runs `request` with a valid token. If that is refused, it renews the token and tries once more.
pub(in crate::ai) async fn send<T, F>(
    engine: &Engine,
    plan: &Plan,
    endpoint: &Endpoint,
    request: impl Fn(Endpoint) -> F,
) -> Result<Result<T, llm::Error>, ApiError>
where
    F: Future<Output = Result<T, llm::Error>>,
{
    let login = Login::of(engine)?;
    let mut rejected = None;
    let error = loop {
        let is_retry = rejected.is_some();
        // a refresh token works once, so a refresh that has begun must be stored
        let renewal = Box::pin(login.clone().tokens(plan.client_id.clone(), rejected));
        let tokens = match uninterrupted(renewal).await {
            Ok(tokens) => tokens,
            Err(error) => break error,
        };
        match request(endpoint.clone().with_plan_token(tokens.access())).await {
            Err(llm::Error::LoginEnded(_)) if !is_retry => rejected = Some(tokens),
            Err(error @ llm::Error::LoginEnded(_)) => {
                sign_out(engine).await?;
                break failure(error);
            }
            answer => return Ok(answer),
        }
    };
    if error.model == Some(ModelFault::LoginEnded) {
        engine.announce(&[Tag::Assistant], Origin::Shell);
    }
    Err(error)
}

async fn list(endpoint: Endpoint) -> Result<Vec<String>, llm::Error> {
    Ok(endpoint.list().await?.models.into_iter().map(|(name, _)| name).collect())
}

/// In OpenAI's order.
#[boxed::boxed]
pub(in crate::ai) async fn models(engine: &Engine, plan: &Plan) -> Result<Vec<String>, ApiError> {
    send(engine, plan, &endpoint(engine)?, list).await?.map_err(failure)
}

/// The chosen model, or the plan's first one if that was retired.
#[boxed::boxed]
pub(in crate::ai) async fn pick_model(engine: &Engine, plan: &Plan) -> Result<String, ApiError> {
    let models = models(engine, plan).await?;
    if models.contains(&plan.model) {
        return Ok(plan.model.clone());
    }
    let model = models.into_iter().next().ok_or(ModelFault::PlanNotEligible)?;
    update(engine, |choice| {
        if let Choice::Chatgpt(plan) = choice {
            plan.model.clone_from(&model);
        }
    })
    .await?;
    Ok(model)
}
