//! One step to a model: what to offer on this computer, and connecting a provider by its key alone.

use contract::ApiError;
use contract::model_setup::{
    ConnectProvider, GetModelOptions, ModelDownload, ModelOptions, RunningModel, provider_of_key,
};
use contract::models::{CatalogueModel, ChooseModel, ListedModel, ModelFault, ModelServer, ModelView};
use engine_core::dispatch::{Call, handler};
use llm::listing::SUGGESTED;
use llm::{PRESETS, catalogue};

use super::{State, bad_request, choose, config, failure, install};

/// What a running model needs besides its files, for its context and buffers.
const WORKING_BYTES: u64 = 1_000_000_000;
/// Tokens that even a short week's request and its answer take.
const WEEK_CONTEXT: u32 = 8_000;
/// Words in the names of the providers' fast and cheap models, which are good enough for posts.
const SMALL_MODELS: [&str; 5] = ["mini", "flash", "haiku", "small", "luna"];

#[handler]
async fn get_model_options(call: &Call, command: GetModelOptions) -> Result<ModelOptions, ApiError> {
    let engine = &*call.engine;
    let servers = choose::find_servers(engine).await?;
    let has_runtime = config::llama_server(engine, &config::read(engine).await?).is_some();
    let memory = engine.ports.programs.memory_bytes();
    let ollama = servers.iter().find(|server| server.can_pull).filter(|_| !has_runtime);
    let mut models = install::catalogue(engine);
    if ollama.is_some() {
        models.retain(|model| catalogue::models().iter().any(|it| it.id == model.id && !it.ollama.is_empty()));
    }
    let download = best_download(models, memory, command.vision).map(|model| ModelDownload {
        fits_memory: fits(&model, memory),
        can_run: has_runtime || ollama.is_some(),
        ollama: ollama.map(|server| server.url.clone()).unwrap_or_default(),
        model,
    });
    let running = best_running(&servers);
    let context = match &running {
        Some(running) => config::endpoint(engine, &running.url)?.context_tokens(&running.model).await,
        None => None,
    };
    Ok(ModelOptions { running, short_context: context.filter(|tokens| *tokens < WEEK_CONTEXT), download })
}

fn best_running(servers: &[ModelServer]) -> Option<RunningModel> {
    let models = servers.iter().flat_map(|server| server.models.iter().map(move |model| (server, model)));
    let (server, model) = models.filter(|(_, model)| model.local).min_by_key(|(_, model)| !model.recommended)?;
    Some(RunningModel { server: server.name.clone(), url: server.url.clone(), model: model.name.clone() })
}

/// Half of the memory stays free for the system, the browser and Sendoff itself.
fn fits(model: &CatalogueModel, memory: Option<u64>) -> bool {
    memory.is_none_or(|memory| model.bytes + WORKING_BYTES <= memory / 2)
}

/// A download that is finished or has begun comes before the catalogue's order.
fn best_download(models: Vec<CatalogueModel>, memory: Option<u64>, vision: bool) -> Option<CatalogueModel> {
    models.into_iter().min_by_key(|model| {
        let excess = if fits(model, memory) { 0 } else { model.bytes };
        (vision && !model.vision, excess, !model.installed, model.downloaded_bytes == 0)
    })
}

#[handler]
async fn connect_provider(call: &Call, command: ConnectProvider) -> Result<ModelView, ApiError> {
    let engine = &*call.engine;
    let key = command.key.as_ref().map(|key| key.0.trim()).filter(|key| !key.is_empty());
    let key = key.ok_or_else(|| bad_request("Paste an API key."))?;
    let issuer = PRESETS.into_iter().find(|(name, _)| provider_of_key(key) == Some(*name));
    let url = Some(command.url.trim()).filter(|url| !url.is_empty()).or(issuer.map(|(_, url)| url));
    let url = url.ok_or_else(|| bad_request("This key doesn’t show whose it is. Choose its provider."))?;
    let endpoint = config::endpoint(engine, url)?;
    choose::typed_key(command.key.as_ref(), &endpoint)?;
    config::require_vault(engine)?;
    let choice = |model: &str| ChooseModel {
        url: url.to_owned(),
        model: model.to_owned(),
        key: command.key.clone(),
        file: String::new(),
        test: true,
        job: command.job,
    };
    // the suggested name may be an alias that the provider doesn't list
    if let Some((_, suggested)) = PRESETS.into_iter().zip(SUGGESTED).find(|((_, url), _)| *url == endpoint.url()) {
        match Box::pin(choose::choose_endpoint(engine, choice(suggested))).await {
            Err(error) if matches!(error.model, Some(ModelFault::UnknownModel | ModelFault::Forbidden)) => {}
            result => return result,
        }
    }
    let endpoint = endpoint.with_key(key);
    let job = State::of(engine).jobs.begin(command.job)?;
    let models = choose::listed(job.run(async { endpoint.list().await.map_err(failure) }).await?);
    drop(job);
    let model = default_model(&models).ok_or(ModelFault::NotChat)?;
    Box::pin(choose::choose_endpoint(engine, choice(&model.name))).await
}

fn default_model(models: &[ListedModel]) -> Option<&ListedModel> {
    let is_small =
        |name: &str| name.split(|letter: char| !letter.is_alphanumeric()).any(|word| SMALL_MODELS.contains(&word));
    models.iter().min_by_key(|model| (!model.recommended, !is_small(&model.name)))
}
