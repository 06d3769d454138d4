//! The chosen model, ready for requests. Every request passes the local-only rule, the rule about its [`Cause`] and the monthly
//! limit here.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use assistant::prompt;
use contract::ApiError;
use contract::models::ModelFault;
use domain::document::model_policy::ModelPolicy;
use domain::id::PersonaId;
use engine_core::engine::Engine;
use llm::llama::{self, Launch, Server};
use llm::tool_calls::ToolDefinition;
use llm::{Answer, Endpoint, Message, Role, estimate_tokens};

use super::cause::Cause;
use super::config::{self, Choice, Config};
use super::jobs::Job;
use super::sign_in::{chatgpt, openrouter};
use super::{State, failure, usage};

/// Further tokens for a model that thinks although it was asked not to, or for longer than usual.
const ROOM_TO_THINK: u32 = 8_000;
const TRIAL_PROMPT: &str = "Answer with one word: ready";
const TRIAL_TOKENS: u32 = 20;

#[derive(Debug)]
pub struct Model {
    pub name: String,
    pub endpoint: Endpoint,
    pub local: bool,
    /// Empty except in Ask.
    pub tools: Vec<ToolDefinition>,
    pub timeout: Duration,
    monthly_tokens: u64,
    /// 0 until an answer has needed it.
    room_to_think: AtomicU32,
    access: Access,
}

/// What a request needs besides the endpoint.
#[derive(Debug)]
enum Access {
    Direct,
    /// Keeps `llama-server` running.
    Process {
        _server: Arc<Server>,
    },
    Chatgpt(chatgpt::Plan),
    Openrouter,
}

/// Whether a model is chosen and allowed for this persona and the current [`Cause`]. Contacts nothing.
pub async fn has_model(engine: &Engine, persona: Option<PersonaId>) -> bool {
    require_model(engine, persona).await.is_ok()
}

/// As [`has_model`], with the reason if there is none.
pub async fn require_model(engine: &Engine, persona: Option<PersonaId>) -> Result<(), ApiError> {
    allowed_choice(engine, persona).await.map(drop)
}

pub async fn is_local_only(engine: &Engine, persona: Option<PersonaId>) -> Result<bool, ApiError> {
    let policies = engine.documents::<ModelPolicy>().await?;
    Ok(policies.iter().any(|policy| policy.text.local_only && policy.text.persona.is_none_or(|of| Some(of) == persona)))
}

pub(super) async fn allowed_choice(engine: &Engine, persona: Option<PersonaId>) -> Result<Choice, ApiError> {
    config::require_on(engine)?;
    let choice =
        config::read(engine).await?.choice.filter(|choice| *choice != Choice::Paste).ok_or(ModelFault::NotChosen)?;
    if !choice.is_local() && is_local_only(engine, persona).await? {
        return Err(ModelFault::LocalOnly.into());
    }
    match Cause::current() {
        Cause::Other if matches!(choice, Choice::Chatgpt(_)) => Err(ModelFault::NotYourRequest.into()),
        Cause::Other | Cause::Background if !choice.allows_background() => Err(ModelFault::NoBackgroundUse.into()),
        _ => Ok(choice),
    }
}

impl Model {
    /// Starts `llama-server` if the model is a file.
    pub async fn open(engine: &Engine, persona: Option<PersonaId>) -> Result<Self, ApiError> {
        let (choice, config) = (allowed_choice(engine, persona).await?, config::read(engine).await?);
        engine.require_feature(domain::plan::Feature::Assistant).await?;
        usage::within_limit(engine, config.monthly_tokens).await?;
        let local = choice.is_local();
        let (name, endpoint, access) = match choice {
            Choice::Endpoint { url, model, .. } => {
                let endpoint = config::with_stored_key(engine, config::endpoint(engine, &url)?).await?;
                // the name may have been pointed at a cloud model since it was chosen
                if is_local_only(engine, persona).await? && !endpoint.is_local(&model).await.map_err(failure)? {
                    return Err(ModelFault::LocalOnly.into());
                }
                (model, Box::pin(State::of(engine).connections.identify(endpoint)).await, Access::Direct)
            }
            Choice::File { weights, .. } if !llama::is_gguf(&weights) => return Err(ModelFault::NotGguf.into()),
            Choice::File { name, weights, projector } => {
                let program = config::llama_server(engine, &config).ok_or(ModelFault::NoRuntime)?;
                let server = State::of(engine).runtime.acquire(engine, Launch { program, weights, projector }).await?;
                (name, server.endpoint.clone(), Access::Process { _server: server })
            }
            Choice::Chatgpt(plan) => {
                let name = chatgpt::pick_model(engine, &plan).await?;
                (name, chatgpt::endpoint(engine)?, Access::Chatgpt(plan))
            }
            Choice::Openrouter(free) => {
                let name = openrouter::pick_model(engine, &free).await?;
                (name, openrouter::endpoint(engine, &free).await?, Access::Openrouter)
            }
            Choice::Paste => return Err(ModelFault::NotChosen.into()),
        };
        engine.use_ai_request().await?;
        Ok(Self { access, ..Self::new(name, endpoint, local, &config) })
    }

    fn new(name: String, endpoint: Endpoint, local: bool, config: &Config) -> Self {
        let (timeout, monthly_tokens) = (Duration::from_secs(config.timeout_s.into()), config.monthly_tokens);
        Self {
            name,
            endpoint,
            local,
            tools: Vec::new(),
            timeout,
            monthly_tokens,
            room_to_think: AtomicU32::new(0),
            access: Access::Direct,
        }
    }

    /// Checks that a model answers before it is chosen. The request holds nothing of the user's.
    pub(super) async fn try_out(
        engine: &Engine,
        endpoint: Endpoint,
        name: &str,
        local: bool,
        job: &Job<'_>,
    ) -> Result<(), ApiError> {
        if !local && is_local_only(engine, None).await? {
            return Err(ModelFault::LocalOnly.into());
        }
        let endpoint = Box::pin(State::of(engine).connections.identify(endpoint)).await;
        let config = config::read(engine).await?;
        let model = Self::new(name.to_owned(), endpoint, local, &config);
        model.ask(engine, &[Message::new(Role::User, TRIAL_PROMPT.to_owned())], TRIAL_TOKENS, job).await.map(drop)
    }

    /// The tokens of context that its server gives it, if they are known to be fewer than `needed`.
    pub async fn context_below(&self, needed: u64) -> Option<u32> {
        let is_short = |context: &u32| u64::from(*context) < needed;
        let context = self.endpoint.context_tokens(&self.name).await.filter(is_short)?;
        // Ollama knows it only once the model is loaded
        if self.endpoint.load(&self.name, self.timeout).await {
            return self.endpoint.context_tokens(&self.name).await.filter(is_short);
        }
        Some(context)
    }

    /// Gets one answer, which streams into `job`, and the tokens that were counted. Asks again if thinking used them up.
    pub async fn ask(
        &self,
        engine: &Engine,
        messages: &[Message],
        max_tokens: u32,
        job: &Job<'_>,
    ) -> Result<(Answer, u64), ApiError> {
        let mut counted = 0_u64;
        loop {
            let room = self.room_to_think.load(Ordering::Relaxed);
            let (answer, tokens) = self.request(engine, messages, max_tokens.saturating_add(room), job).await?;
            counted = counted.saturating_add(tokens);
            match (answer.needs_room_to_think(), answer.is_empty()) {
                (true, _) if room == 0 => self.room_to_think.store(ROOM_TO_THINK, Ordering::Relaxed),
                (true, true) => return Err(ModelFault::OnlyThinking.into()),
                (false, true) if answer.filtered => return Err(ModelFault::Blocked.into()),
                _ => return Ok((answer, counted)),
            }
        }
    }

    async fn request(
        &self,
        engine: &Engine,
        messages: &[Message],
        max_tokens: u32,
        job: &Job<'_>,
    ) -> Result<(Answer, u64), ApiError> {
        usage::within_limit(engine, self.monthly_tokens).await?;
        let mut transcript = prompt::transcript(messages);
        transcript.extend(self.tools.iter().map(|tool| format!("\n\n[offered] {}", tool.json(self.endpoint.host()))));
        let (entry, estimate) = (usage::Entry::new(engine)?, estimate_tokens(&transcript));
        let on_text = |text: &str| job.report(|progress| text.clone_into(&mut progress.text));
        let clock = Arc::clone(&engine.ports.clock);
        let endpoint = self.endpoint.clone().with_retries(move |pause| {
            let clock = Arc::clone(&clock);
            async move { clock.sleep(pause).await }
        });
        let chat = |endpoint: Endpoint| async move {
            endpoint.chat_with_tools(&self.name, messages, &self.tools, max_tokens, self.timeout, on_text).await
        };
        // logged while the model works: a cancelled request counts too, and the first word doesn't wait for the disk
        let (answer, logged) = tokio::join!(
            Box::pin(job.run(async {
                match &self.access {
                    Access::Direct | Access::Process { .. } => Ok(chat(endpoint).await),
                    Access::Chatgpt(plan) => chatgpt::send(engine, plan, &endpoint, chat).await,
                    Access::Openrouter => openrouter::noted(engine, chat(endpoint).await).await,
                }
            })),
            Box::pin(entry.log(engine, self, &transcript, estimate)),
        );
        logged?;
        match answer? {
            Ok(answer) => {
                let written = || estimate_tokens(&(answer.tool_calls.transcript() + &answer.text));
                let tokens = answer.tokens.unwrap_or_else(|| estimate + written());
                entry.count(engine, tokens).await?;
                Ok((answer, tokens))
            }
            Err(error) => {
                if !error.may_cost() {
                    entry.count(engine, 0).await?;
                }
                Err(failure(error))
            }
        }
    }
}
