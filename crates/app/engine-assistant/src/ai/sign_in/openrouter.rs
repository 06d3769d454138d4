//! OpenRouter's free models. The sign-in's key is stored like one that was typed for the same URL.

use std::sync::Arc;

use contract::ApiError;
use contract::models::{ModelFault, ModelView};
use engine_core::browser::way_back::WayBack;
use engine_core::engine::{Engine, Shared};
use llm::Endpoint;
use llm::open_router::{Providers, URL};
use networks::Callback;
use networks::writers::openrouter::{Attempt, SERVER};
use serde::{Deserialize, Serialize};

use super::{address, egress, refused, uninterrupted, update};
use crate::ai::choose::remote_view;
use crate::ai::config::{self, Choice};
use crate::ai::failure;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::ai) struct Free {
    pub url: String,
    /// `None` while no free model fits.
    pub model: Option<String>,
    pub allow_retention: bool,
    pub background: bool,
    /// OpenRouter refused the key the last time.
    pub login_ended: bool,
}

pub(super) fn begin(engine: &Engine, way: &WayBack) -> Result<Attempt, ApiError> {
    Attempt::begin(&address(engine, SERVER, |ports| ports.openrouter_login, ""), &way.redirect).map_err(refused)
}

#[boxed::boxed]
pub(super) async fn finish(engine: &Shared, attempt: Attempt, callback: &Callback) -> Result<ModelView, ApiError> {
    let key = attempt.finish(&egress(engine)?, callback).await.map_err(refused)?;
    let url = address(engine, URL, |ports| ports.openrouter_api, "/api/v1");
    let mut free = match config::read(engine).await?.choice {
        Some(Choice::Openrouter(free)) => Free { url, login_ended: false, ..free },
        _ => Free { url, model: None, allow_retention: false, background: false, login_ended: false },
    };
    let listed = list(&config::endpoint(engine, &free.url)?.with_key(&key), &free).await.map_err(failure)?;
    let model = best(listed, &free);
    free.model = model.clone().ok();
    let view = model.map(|model| remote_view(&free.url, &model));
    let engine = Arc::clone(engine);
    uninterrupted(Box::pin(async move {
        config::save_key(&engine, &free.url, &key).await?;
        config::choose(&engine, Some(Choice::Openrouter(free))).await
    }))
    .await?;
    Ok(view?)
}

pub(in crate::ai) async fn endpoint(engine: &Engine, free: &Free) -> Result<Endpoint, ApiError> {
    let providers = if free.allow_retention { Providers::Any } else { Providers::Private };
    Ok(config::with_stored_key(engine, config::endpoint(engine, &free.url)?).await?.with_providers(providers))
}

/// The free models, and whether the user allows each.
async fn list(endpoint: &Endpoint, free: &Free) -> Result<Vec<(String, bool)>, llm::Error> {
    let models = endpoint.free_models().await?.into_iter();
    Ok(models.map(|model| (model.id, model.is_private || free.allow_retention)).collect())
}

fn allowed(listed: Vec<(String, bool)>) -> impl Iterator<Item = String> {
    listed.into_iter().filter_map(|(model, is_allowed)| is_allowed.then_some(model))
}

/// The chosen model while it is free and allowed, or else the most suitable one.
fn best(listed: Vec<(String, bool)>, free: &Free) -> Result<String, ModelFault> {
    let fault = if listed.is_empty() { ModelFault::NoFreeModel } else { ModelFault::NoPrivateModel };
    allowed(listed).min_by_key(|model| free.model.as_ref() != Some(model)).ok_or(fault)
}

async fn list_signed_in(engine: &Engine, free: &Free) -> Result<Vec<(String, bool)>, ApiError> {
    match list(&endpoint(engine, free).await?, free).await {
        Err(llm::Error::BadKey(detail)) => {
            note_login(engine, true).await?;
            Err(failure(llm::Error::LoginEnded(detail)))
        }
        listed => listed.map_err(failure),
    }
}

#[boxed::boxed]
pub(in crate::ai) async fn models(engine: &Engine, free: &Free) -> Result<Vec<String>, ApiError> {
    Ok(allowed(list_signed_in(engine, free).await?).collect())
}

/// Free models come and go, so this looks again. It never picks a paid one.
#[boxed::boxed]
pub(in crate::ai) async fn pick_model(engine: &Engine, free: &Free) -> Result<String, ApiError> {
    let model = best(list_signed_in(engine, free).await?, free);
    update(engine, |choice| {
        if let Choice::Openrouter(free) = choice {
            free.model = model.clone().ok();
        }
    })
    .await?;
    Ok(model?)
}

/// Notes what an answer says about the login.
pub(in crate::ai) async fn noted<T>(
    engine: &Engine,
    answer: Result<T, llm::Error>,
) -> Result<Result<T, llm::Error>, ApiError> {
    match answer {
        Ok(answer) => note_login(engine, false).await.map(|()| Ok(answer)),
        Err(llm::Error::BadKey(detail)) => note_login(engine, true).await.map(|()| Err(llm::Error::LoginEnded(detail))),
        Err(error) => Ok(Err(error)),
    }
}

async fn note_login(engine: &Engine, has_ended: bool) -> Result<(), ApiError> {
    update(engine, |choice| {
        if let Choice::Openrouter(free) = choice {
            free.login_ended = has_ended;
        }
    })
    .await
}
