//! A long task, such as a week's plan, that only a capable model is given. The caller writes the requests and judges the answers.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use contract::ApiError;
use contract::models::ModelFault;
use contract::week_plan::ShortContext;
use engine_core::engine::Engine;
use llm::{Message, Role, estimate_tokens};

use super::config::{self, Choice};
use super::jobs::{Arriving, Job};
use super::model::Model;

/// What every provider allows in one answer.
const ANSWER_TOKENS_MAX: u32 = 8_000;
/// Tokens. With fewer, an image or the model's thinking could push out the request's start, which Ollama drops silently.
const CONTEXT_MIN: u64 = 8_000;
/// A smaller file has about four billion parameters at most. Such a model takes minutes to fail.
const WEIGHTS_MIN: u64 = 4_000_000_000;

/// The models on this computer that have failed at a long task since the program started.
#[derive(Debug, Default)]
struct Incapable(Mutex<BTreeSet<String>>);

fn with_incapable<T>(engine: &Engine, work: impl FnOnce(&mut BTreeSet<String>) -> T) -> T {
    work(&mut engine.model_owner().state::<Incapable>().0.lock().unwrap_or_else(PoisonError::into_inner))
}

/// Whether a model is chosen that is worth asking. Contacts nothing.
pub async fn has_capable_model(engine: &Engine) -> Result<bool, ApiError> {
    let name = match config::read(engine).await?.choice {
        None | Some(Choice::Paste) => return Ok(false),
        Some(Choice::Chatgpt(_) | Choice::Openrouter(_)) => return Ok(true),
        Some(Choice::File { weights, .. }) if weights.metadata().is_ok_and(|file| file.len() < WEIGHTS_MIN) => {
            return Ok(false);
        }
        Some(Choice::File { name, .. } | Choice::Endpoint { model: name, .. }) => name,
    };
    Ok(!with_incapable(engine, |names| names.contains(&name)))
}

#[derive(Debug)]
pub struct Conversation<'a> {
    engine: &'a Engine,
    model: &'a Model,
    job: Job<'a>,
    messages: Vec<Message>,
    max_tokens: u32,
    has_room_for_follow_up: bool,
}

impl<'a> Conversation<'a> {
    /// Doesn't send the request yet. The inner error says that it and an answer don't fit in the model's context.
    pub async fn prepare(
        engine: &'a Engine,
        model: &'a Model,
        request: String,
        answer_tokens: u32,
    ) -> Result<Result<Self, ShortContext>, ApiError> {
        let max_tokens = answer_tokens.min(ANSWER_TOKENS_MAX);
        let needed = CONTEXT_MIN.max(estimate_tokens(&request) * 5 / 4 + u64::from(max_tokens));
        let short_context = model.context_below(needed + u64::from(max_tokens)).await;
        if let Some(available) = short_context.filter(|context| u64::from(*context) < needed) {
            return Ok(Err(ShortContext { available, needed }));
        }
        Ok(Ok(Self {
            engine,
            model,
            job: Job::begin(engine, None)?,
            messages: vec![Message::new(Role::User, request)],
            max_tokens,
            has_room_for_follow_up: short_context.is_none(),
        }))
    }

    /// Follows the next answer.
    pub fn arriving(&self) -> Arriving {
        self.job.arriving()
    }

    /// Sends the request with `image`, a data URL. `None` if the task is too much for the model, though smaller ones may work.
    #[boxed::boxed]
    pub async fn first_answer(&mut self, image: Option<String>) -> Result<Option<String>, ApiError> {
        if let Some(request) = self.messages.first_mut() {
            request.image = image;
        }
        match self.ask().await {
            Ok(answer) => Ok(Some(answer)),
            Err(error) if is_too_large(&error) => Ok(None),
            Err(error)
                if self.model.local && matches!(error.model, Some(ModelFault::Slow | ModelFault::OnlyThinking)) =>
            {
                self.give_up();
                Ok(None)
            }
            Err(error) => Err(error),
        }
    }

    /// `None` if the model's context has no room for a second answer.
    #[boxed::boxed]
    pub async fn follow_up(&mut self, request: String) -> Result<Option<String>, ApiError> {
        if !self.has_room_for_follow_up {
            return Ok(None);
        }
        self.messages.push(Message::new(Role::User, request));
        self.ask().await.map(Some)
    }

    /// The model has failed. If it is local, it gets no further long task until the program restarts.
    pub fn give_up(&self) {
        if self.model.local {
            with_incapable(self.engine, |names| names.insert(self.model.name.clone()));
        }
    }

    /// A model that refuses the image is asked again without it.
    async fn ask(&mut self) -> Result<String, ApiError> {
        let answer = loop {
            match self.model.ask(self.engine, &self.messages, self.max_tokens, &self.job).await {
                Ok((answer, _)) => break answer.prose().to_owned(),
                Err(error) => {
                    let may_be_blind = matches!(
                        error.model,
                        Some(ModelFault::NoVision | ModelFault::Refused | ModelFault::ContextFull)
                    );
                    let image = self.messages.first_mut().and_then(|request| request.image.take());
                    if !may_be_blind || image.is_none() {
                        return Err(error);
                    }
                }
            }
        };
        self.messages.push(Message::new(Role::Assistant, answer.clone()));
        Ok(answer)
    }
}

/// Too large for the model's context, or for the provider's tokens per minute, which it says only in words.
fn is_too_large(error: &ApiError) -> bool {
    error.model == Some(ModelFault::ContextFull)
        || error.detail.as_ref().is_some_and(|detail| detail.contains("Request too large"))
}
