//! The writers that need a sign-in and no key: a ChatGPT plan, and OpenRouter's free models.

pub(super) mod chatgpt;
pub(super) mod openrouter;

use std::sync::Arc;

use contract::accounts::ConnectFlow;
use contract::models::{ModelFault, ModelView};
use contract::vault::VaultState;
use contract::writers::{
    CancelWriterSignIn, ChangeWriter, ChoosePasting, SignOutWriter, StartWriterSignIn, WriterService, WriterSignIn,
    WriterSignInProgress, WriterSignedOut,
};
use contract::{ApiError, Code, Origin, Tag};
use engine_core::browser::flows::Flows;
use engine_core::browser::way_back::WayBack;
use engine_core::deep_link::Return;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Shared};
use engine_core::errors::internal;
use engine_core::ports::WriterPorts;
use engine_core::vault::{self, Protect};
use futures::future::BoxFuture;
use networks::writers::{self, Error};
use networks::{Callback, Egress};

use super::config::{self, Choice};
use super::model::is_local_only;
use super::{State, bad_request, failure};

#[derive(Debug)]
pub(super) enum Pending {
    Chatgpt(Box<writers::chatgpt::Attempt>),
    Openrouter(Box<writers::openrouter::Attempt>),
}

pub(super) type SignIns = Flows<Pending, WriterSignIn>;

#[handler]
async fn start_writer_sign_in(call: &Call, command: StartWriterSignIn) -> Result<ConnectFlow, ApiError> {
    let engine = &call.engine;
    config::require_on(engine)?;
    if is_local_only(engine, None).await? {
        return Err(ModelFault::LocalOnly.into());
    }
    create_vault_if_missing(engine).await;
    config::require_vault(engine)?;
    let (mut way, pending) = match command.service {
        WriterService::Chatgpt => {
            let way = WayBack::open_at_path(engine, writers::chatgpt::CALLBACK_PATH).await?;
            let attempt = chatgpt::begin(engine, &way, command.other_account).await?;
            (way, Pending::Chatgpt(Box::new(attempt)))
        }
        WriterService::Openrouter => {
            let way = WayBack::open_at_secret_path(engine).await?;
            let attempt = openrouter::begin(engine, &way)?;
            (way, Pending::Openrouter(Box::new(attempt)))
        }
    };
    let url = match &pending {
        Pending::Chatgpt(attempt) => attempt.url.clone(),
        Pending::Openrouter(attempt) => attempt.url.clone(),
    };
    let flow = engine.random_number()?;
    let expires_at = engine.sign_in_ends();
    let own = Arc::clone(engine);
    let listener = way.listen(engine, move |back| finish(own, back));
    State::of(engine).sign_ins.wait(flow, way.secret, pending, expires_at, listener);
    engine.browse(&url);
    Ok(ConnectFlow { flow, url: url.into(), expires_at })
}

/// In the keyring, as for a new workspace. Without one, the user has to choose a passphrase first.
async fn create_vault_if_missing(engine: &Shared) {
    if engine.vault.state() == VaultState::Missing
        && let Err(error) = vault::blocking(engine, |vault| vault.create(&Protect::Keyring)).await
    {
        tracing::info!(error.code = ?error.code, "there is no vault for the writer's login yet");
    }
}

async fn finish(engine: Shared, back: Return) {
    let sign_ins = &State::of(&engine).sign_ins;
    let Some((flow, pending)) = sign_ins.take(&back, engine.now()) else { return };
    engine.announce(&[Tag::Assistant], Origin::Shell);
    let callback = Callback { code: back.code, state: back.state, iss: back.iss, error: back.error };
    let finished: Result<ModelView, ApiError> = match pending {
        Pending::Chatgpt(attempt) => chatgpt::finish(&engine, &attempt, &callback, back.client_id.as_deref()).await,
        Pending::Openrouter(attempt) => openrouter::finish(&engine, *attempt, &callback).await,
    };
    let state = match finished {
        Ok(model) => WriterSignIn::Done { model },
        Err(error) => WriterSignIn::Failed { error },
    };
    sign_ins.settle(flow, state);
    engine.announce(&[Tag::Assistant], Origin::Shell);
}

#[handler]
async fn writer_sign_in_progress(call: &Call, command: WriterSignInProgress) -> Result<WriterSignIn, ApiError> {
    let state = State::of(&call.engine).sign_ins.state(command.flow, call.engine.now());
    state.ok_or_else(|| ApiError::new(Code::SignInEnded, "This sign-in has ended. Start it again."))
}

#[handler]
async fn cancel_writer_sign_in(call: &Call, command: CancelWriterSignIn) -> Result<(), ApiError> {
    State::of(&call.engine).sign_ins.cancel(command.flow);
    Ok(())
}

#[handler]
async fn sign_out_writer(call: &Call, _: SignOutWriter) -> Result<WriterSignedOut, ApiError> {
    let engine = &*call.engine;
    let revoked = chatgpt::sign_out(engine).await?;
    if matches!(config::read(engine).await?.choice, Some(Choice::Chatgpt(_) | Choice::Openrouter(_))) {
        config::choose(engine, None).await?;
    }
    Ok(WriterSignedOut { revoked })
}

#[handler]
async fn choose_pasting(call: &Call, _: ChoosePasting) -> Result<(), ApiError> {
    config::choose(&call.engine, Some(Choice::Paste)).await
}

#[handler]
async fn change_writer(call: &Call, command: ChangeWriter) -> Result<(), ApiError> {
    let engine = &*call.engine;
    let ChangeWriter { background, allow_retention, model } = command;
    let offered = match config::read(engine).await?.choice {
        Some(Choice::Chatgpt(_)) if allow_retention.is_some() => {
            return Err(bad_request("Only OpenRouter has providers to allow."));
        }
        Some(Choice::Chatgpt(plan)) if model.is_some() => chatgpt::models(engine, &plan).await?,
        Some(Choice::Openrouter(free)) if model.is_some() => {
            let allow_retention = allow_retention.unwrap_or(free.allow_retention);
            openrouter::models(engine, &openrouter::Free { allow_retention, ..free }).await?
        }
        Some(Choice::Chatgpt(_) | Choice::Openrouter(_)) => Vec::new(),
        _ => return Err(bad_request("Sign in to ChatGPT or OpenRouter first.")),
    };
    if model.as_ref().is_some_and(|model| !offered.contains(model)) {
        return Err(ModelFault::UnknownModel.into());
    }
    update(engine, |choice| match choice {
        Choice::Chatgpt(plan) => {
            plan.background = background.unwrap_or(plan.background);
            if let Some(model) = &model {
                plan.model.clone_from(model);
            }
        }
        Choice::Openrouter(free) => {
            free.background = background.unwrap_or(free.background);
            free.allow_retention = allow_retention.unwrap_or(free.allow_retention);
            free.model = model.clone().or(free.model.take());
        }
        _ => {}
    })
    .await?;
    // after storing it, so that withdrawing the permission works offline too
    match config::read(engine).await?.choice {
        Some(Choice::Openrouter(free)) if allow_retention.is_some() => {
            openrouter::pick_model(engine, &free).await.map(drop)
        }
        _ => Ok(()),
    }
}

/// Edits the stored choice, and tells the windows if that changes it.
async fn update(engine: &Engine, edit: impl Fn(&mut Choice) + Send + Sync) -> Result<(), ApiError> {
    let Some(before) = config::read(engine).await?.choice else { return Ok(()) };
    let mut after = before.clone();
    edit(&mut after);
    if after != before {
        config::change(engine, |config| config.choice.iter_mut().for_each(&edit)).await?;
        engine.announce(&[Tag::Assistant], Origin::Shell);
    }
    Ok(())
}

/// Finishes `work` even if the caller is cancelled.
async fn uninterrupted<T: Send + 'static>(work: BoxFuture<'static, Result<T, ApiError>>) -> Result<T, ApiError> {
    tokio::spawn(work).await.map_err(|error| internal(&error))?
}

/// `real`, or a test's server.
fn address(engine: &Engine, real: &str, port: fn(WriterPorts) -> u16, path: &str) -> String {
    let ports = engine.ports.programs.writer_ports();
    ports.map_or_else(|| real.to_owned(), |ports| format!("http://127.0.0.1:{}{path}", port(ports)))
}

/// The client for the sign-ins' servers.
fn egress(engine: &Engine) -> Result<Egress, ApiError> {
    let mut allowed = engine.model_owner().settings().private_servers;
    if let Some(ports) = engine.ports.programs.writer_ports() {
        allowed.extend([ports.chatgpt_login, ports.openrouter_login].map(|port| format!("127.0.0.1/32:{port}")));
    }
    let egress = State::of(engine).connections.for_downloads(&allowed).map_err(failure)?;
    Ok(match engine.ports.networks.egress() {
        Some(other) => egress.with_proxy_of(other),
        None => egress,
    })
}

fn refused(error: Error) -> ApiError {
    let fault = match &error {
        Error::Declined => ModelFault::SignInDeclined,
        Error::NotGranted => ModelFault::PlanNotGranted,
        Error::Ended => ModelFault::LoginEnded,
        Error::NoAnswer(_) | Error::Status(429 | 500..) => ModelFault::Unreachable,
        Error::Unregistered | Error::Invalid(_) | Error::Status(_) => ModelFault::SignInFailed,
    };
    ApiError::from(fault).with_detail(error.to_string())
}
