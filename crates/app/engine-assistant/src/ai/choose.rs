//! The commands of the AI settings.

use std::path::PathBuf;

use contract::ApiError;
use contract::model_setup::provider_of_key;
use contract::models::{
    Assistant, ChangeAssistant, ChooseModel, FindModelServers, ForgetModel, GetAssistant, INSTALL_JOB, ListModels,
    ListedModel, ModelFault, ModelServer, ModelView, Models, Preset, SetLocalOnly,
};
use contract::program::Saved;
use contract::vault::Secret;
use contract::writers::{Way, Writer};
use domain::document::model_policy::ModelPolicy;
use domain::post::Draft;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use llm::listing::{SUGGESTED, is_recommended};
use llm::servers::{Kind, Listing};
use llm::{Endpoint, PRESETS, llama};

use super::config::{self, Choice};
use super::model::Model;
use super::sign_in::{chatgpt, openrouter};
use super::{State, bad_request, brief, failure, install, usage};

const KEY_MAX: usize = 1_024;
const PORTS_MAX: usize = 10;

#[handler]
async fn get_assistant(call: &Call, _: GetAssistant) -> Result<Assistant, ApiError> {
    let engine = &*call.engine;
    let (config, state) = (config::read(engine).await?, State::of(engine));
    // pasting contacts nothing, so the sample can have it too
    let choice = config.choice.as_ref().filter(|choice| !engine.is_assistant_off() || **choice == Choice::Paste);
    let model = match choice {
        Some(choice) => view(engine, choice).await?,
        None => None,
    };
    let policies = engine.documents::<ModelPolicy>().await?;
    let limited: Vec<_> =
        policies.iter().filter(|policy| policy.text.local_only).map(|policy| policy.text.persona).collect();
    Ok(Assistant {
        model,
        writer: choice.map(|choice| writer(engine, choice)).transpose()?,
        tokens_used: usage::tokens_this_month(engine).await?,
        monthly_tokens: config.monthly_tokens,
        timeout_s: config.timeout_s,
        llama_server: config::llama_server(engine, &config).map(|path| path.display().to_string()),
        llama_server_chosen: config.llama_server.is_some_and(|path| path.is_file()),
        off_in_sample: engine.is_assistant_off(),
        ports: config.ports,
        running: state.runtime.is_running(),
        installing: state.jobs.is_running(INSTALL_JOB),
        presets: PRESETS
            .into_iter()
            .zip(SUGGESTED)
            .map(|((name, url), model)| Preset { name: name.to_owned(), url: url.to_owned(), model: model.to_owned() })
            .collect(),
        catalogue: install::catalogue(engine),
        text_models: install::text_models(engine),
        local_only: limited.contains(&None),
        local_only_personas: limited.into_iter().flatten().collect(),
    })
}

async fn view(engine: &Engine, choice: &Choice) -> Result<Option<ModelView>, ApiError> {
    Ok(match choice {
        Choice::Endpoint { url, model, local } => {
            Some(ModelView { local: *local, has_key: config::has_key(engine, url).await?, ..remote_view(url, model) })
        }
        Choice::File { name, .. } => {
            Some(ModelView { name: name.clone(), url: String::new(), host: String::new(), local: true, has_key: false })
        }
        Choice::Chatgpt(plan) => Some(chatgpt::view(engine, plan)),
        Choice::Openrouter(free) => free.model.as_ref().map(|model| remote_view(&free.url, model)),
        Choice::Paste => None,
    })
}

pub(super) fn remote_view(url: &str, model: &str) -> ModelView {
    let host = url::Url::parse(url).ok().and_then(|url| url.host_str().map(str::to_owned)).unwrap_or_default();
    ModelView { name: model.to_owned(), url: url.to_owned(), host, local: false, has_key: false }
}

fn writer(engine: &Engine, choice: &Choice) -> Result<Writer, ApiError> {
    let background = choice.allows_background();
    let plain = |way| Writer { way, account: None, login_ended: false, background, allow_retention: false };
    Ok(match choice {
        Choice::Endpoint { .. } | Choice::File { .. } => plain(Way::Model),
        Choice::Chatgpt(plan) => {
            let login_ended = chatgpt::has_ended(engine, plan)?;
            Writer { account: plan.account.clone(), login_ended, ..plain(Way::Chatgpt) }
        }
        Choice::Openrouter(free) => {
            Writer { login_ended: free.login_ended, allow_retention: free.allow_retention, ..plain(Way::Openrouter) }
        }
        Choice::Paste => plain(Way::Paste),
    })
}

pub(super) async fn choose(engine: &Engine, choice: Choice) -> Result<ModelView, ApiError> {
    config::choose(engine, Some(choice.clone())).await?;
    Ok(view(engine, &choice).await?.ok_or(ModelFault::NotChosen)?)
}

/// Refuses a key that one provider issued if `endpoint` is another provider's.
pub(super) fn typed_key<'a>(key: Option<&'a Secret>, endpoint: &Endpoint) -> Result<Option<&'a str>, ApiError> {
    let provider = PRESETS.into_iter().find(|(_, url)| *url == endpoint.url()).map(|(name, _)| name);
    match key.map(|key| key.0.trim()).filter(|key| !key.is_empty()) {
        Some(key) if key.len() > KEY_MAX || !key.bytes().all(|byte| byte.is_ascii_graphic()) => {
            Err(bad_request("An API key has at most 1,024 letters, digits and symbols, and no spaces. Copy it again."))
        }
        Some(key) if provider.zip(provider_of_key(key)).is_some_and(|(provider, issuer)| provider != issuer) => {
            Err(bad_request("This key belongs to another provider, so it wasn’t sent."))
        }
        key => Ok(key),
    }
}

pub(super) fn listed(listing: Listing) -> Vec<ListedModel> {
    listing
        .models
        .into_iter()
        .map(|(name, local)| ListedModel { recommended: is_recommended(&name), name, local })
        .collect()
}

fn remote_models(names: Vec<String>) -> Models {
    Models { models: names.into_iter().map(|name| ListedModel { name, local: false, recommended: false }).collect() }
}

#[handler]
async fn list_models(call: &Call, command: ListModels) -> Result<Models, ApiError> {
    let engine = &*call.engine;
    let url = match config::read(engine).await?.choice {
        _ if !command.url.trim().is_empty() => command.url,
        Some(Choice::Endpoint { url, .. }) => url,
        Some(Choice::File { name, .. }) => {
            return Ok(Models { models: vec![ListedModel { name, local: true, recommended: false }] });
        }
        Some(Choice::Chatgpt(plan)) => return chatgpt::models(engine, &plan).await.map(remote_models),
        Some(Choice::Openrouter(free)) => return openrouter::models(engine, &free).await.map(remote_models),
        Some(Choice::Paste) | None => return Ok(Models::default()),
    };
    let endpoint = config::endpoint(engine, &url)?;
    let endpoint = match typed_key(command.key.as_ref(), &endpoint)? {
        Some(key) => endpoint.with_key(key),
        None => config::with_stored_key(engine, endpoint).await?,
    };
    Ok(Models { models: listed(endpoint.list().await.map_err(failure)?) })
}

#[handler]
async fn find_model_servers(call: &Call, _: FindModelServers) -> Result<Vec<ModelServer>, ApiError> {
    find_servers(&call.engine).await
}

pub(super) async fn find_servers(engine: &Engine) -> Result<Vec<ModelServer>, ApiError> {
    config::require_on(engine)?;
    let config = config::read(engine).await?;
    let ports = engine.ports.programs.model_ports().filter(|_| !config.ports_chosen).unwrap_or(config.ports);
    let found = futures::future::join_all(ports.into_iter().map(|port| server_at(engine, port))).await;
    Ok(found.into_iter().flatten().collect())
}

async fn server_at(engine: &Engine, port: u16) -> Option<ModelServer> {
    let endpoint = config::endpoint(engine, &format!("http://127.0.0.1:{port}")).ok()?;
    let listing = endpoint.list().await.ok()?;
    let name = match listing.kind {
        Kind::Ollama => "Ollama".to_owned(),
        Kind::LmStudio => "LM Studio".to_owned(),
        Kind::LlamaServer => llama::PROGRAM.to_owned(),
        Kind::Other => format!("127.0.0.1:{port}"),
    };
    Some(ModelServer {
        name,
        url: endpoint.url().to_owned(),
        can_pull: listing.kind == Kind::Ollama,
        models: listed(listing),
    })
}

#[handler]
async fn choose_model(call: &Call, command: ChooseModel) -> Result<ModelView, ApiError> {
    let engine = &*call.engine;
    config::require_on(engine)?;
    if !command.file.trim().is_empty() {
        let weights = PathBuf::from(command.file.trim());
        let name = weights.file_stem().filter(|_| llama::is_gguf(&weights)).ok_or(ModelFault::NotGguf)?;
        let name = name.to_string_lossy().into_owned();
        return choose(engine, Choice::File { name, weights, projector: None }).await;
    }
    Box::pin(choose_endpoint(engine, command)).await
}

pub(super) async fn choose_endpoint(engine: &Engine, command: ChooseModel) -> Result<ModelView, ApiError> {
    let (endpoint, model) = (config::endpoint(engine, &command.url)?, command.model.trim().to_owned());
    if model.is_empty() || model.chars().count() > Draft::MODEL_MAX || model.contains(char::is_control) {
        return Err(bad_request("Enter the model’s name, with at most 200 characters."));
    }
    let key = typed_key(command.key.as_ref(), &endpoint)?;
    let endpoint = match key {
        Some(key) => config::require_vault(engine).map(|()| endpoint.with_key(key))?,
        None => config::with_stored_key(engine, endpoint).await?,
    };
    let job = State::of(engine).jobs.begin(command.job)?;
    // a server that isn't running yet is asked again before each request that has to stay local
    let local = endpoint.is_local(&model).await.unwrap_or(endpoint.is_loopback());
    if command.test {
        Box::pin(Model::try_out(engine, endpoint.clone(), &model, local, &job)).await?;
    }
    if let Some(key) = key {
        config::save_key(engine, endpoint.url(), key).await?;
    }
    choose(engine, Choice::Endpoint { url: endpoint.url().to_owned(), model, local }).await
}

#[handler]
async fn forget_model(call: &Call, _: ForgetModel) -> Result<(), ApiError> {
    config::choose(&call.engine, None).await
}

#[handler]
async fn change_assistant(call: &Call, command: ChangeAssistant) -> Result<(), ApiError> {
    let ChangeAssistant { monthly_tokens, timeout_s, ports, llama_server, in_sample } = command;
    if timeout_s.is_some_and(|seconds| !(1..=900).contains(&seconds)) {
        return Err(bad_request("The timeout must be from 1 to 900 seconds."));
    }
    if ports.as_ref().is_some_and(|ports| ports.len() > PORTS_MAX || ports.contains(&0)) {
        return Err(bad_request("Enter at most 10 ports, each from 1 to 65535."));
    }
    let program = llama_server.map(|path| (!path.trim().is_empty()).then_some(PathBuf::from(path.trim())));
    // by its name, so that this setting can't be used to run just any program
    let is_llama = |path: &PathBuf| {
        path.is_absolute() && path.file_stem().is_some_and(|name| name == llama::PROGRAM) && path.is_file()
    };
    if program.iter().flatten().any(|path| !is_llama(path)) {
        return Err(bad_request("Enter the full path of a program named llama-server."));
    }
    if let Some(is_on) = in_sample {
        call.engine.set_sample_assistant(is_on).await?;
    }
    config::change(&call.engine, |config| {
        config.monthly_tokens = monthly_tokens.unwrap_or(config.monthly_tokens);
        config.timeout_s = timeout_s.unwrap_or(config.timeout_s);
        if let Some(ports) = ports {
            (config.ports, config.ports_chosen) = (ports, true);
        }
        if let Some(program) = program {
            config.llama_server = program;
        }
    })
    .await
}

#[handler]
async fn set_local_only(call: &Call, SetLocalOnly { persona, local_only }: SetLocalOnly) -> Result<Saved, ApiError> {
    if let Some(persona) = persona {
        brief::persona(&call.engine, persona).await?;
    }
    let id = ModelPolicy::id_of(persona);
    let base = call.engine.document::<ModelPolicy>(id).await?.map(|stored| stored.text);
    let base = base.unwrap_or(ModelPolicy { persona, local_only: false });
    if base.local_only == local_only {
        return Ok(Saved { undo: None });
    }
    let (_, undo) = call.engine.save_document(Some(id), &ModelPolicy { persona, local_only }, Some(&base)).await?;
    Ok(Saved { undo })
}
