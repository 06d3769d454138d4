//! The assistant: choosing a model, running checked tasks with it, and voice hints. What it knows about prompts, checks and servers
//! is in the crate `assistant`. The model, its key and its usage belong to the computer, so they are kept in the user's own profile.

mod brief;
pub mod cause;
mod choose;
mod config;
pub mod conversation;
mod install;
pub mod jobs;
pub mod model;
mod model_setup;
mod rating;
pub mod reply;
mod runtime;
mod sign_in;
mod speech;
pub mod suggest;
pub mod text_models;
pub mod told;
pub mod topics;
mod usage;
pub mod voice;
mod warnings;
pub mod website;
pub mod writer;

use contract::ApiError;
use contract::models::ModelFault;
use engine_core::engine::Engine;
use engine_core::errors::storage_io;
use llm::{Connections, Error};

#[derive(Debug, Default)]
pub(crate) struct State {
    connections: Connections,
    jobs: jobs::Jobs,
    runtime: runtime::Runtime,
    sign_ins: sign_in::SignIns,
    text_models: text_models::TextModels,
}

impl State {
    fn of(engine: &Engine) -> &Self {
        engine.model_owner().state()
    }
}

/// Cancels every request and download, and ends `llama-server`.
pub async fn shut_down(own: &Engine) {
    let state: &State = own.state();
    state.jobs.cancel_all();
    state.runtime.stop().await;
}

pub fn failure(error: Error) -> ApiError {
    let fault = match &error {
        Error::Disk(error) => return storage_io(error),
        Error::BadUrl => ModelFault::BadUrl,
        Error::NotAllowed(_) => ModelFault::NotAllowed,
        Error::Unreachable(_) => ModelFault::Unreachable,
        Error::Slow => ModelFault::Slow,
        Error::BadKey(_) => ModelFault::BadKey,
        Error::RateLimited(_) => ModelFault::RateLimited,
        Error::WorkspaceKey(_) => ModelFault::WorkspaceKey,
        Error::NoCredit(_) => ModelFault::NoCredit,
        Error::PlanUsedUp(_) => ModelFault::PlanLimit,
        Error::PlanIneligible(_) => ModelFault::PlanNotEligible,
        Error::LoginEnded(_) => ModelFault::LoginEnded,
        Error::DataPolicy(_) => ModelFault::NoPrivateModel,
        Error::DailyLimit(_) => ModelFault::DailyLimit,
        Error::Blocked(_) => ModelFault::Blocked,
        Error::Forbidden(_) => ModelFault::Forbidden,
        Error::NotChat(_) => ModelFault::NotChat,
        Error::Interrupted => ModelFault::Interrupted,
        Error::ContextFull(_) => ModelFault::ContextFull,
        Error::UnknownModel(_) => ModelFault::UnknownModel,
        Error::NoVision(_) => ModelFault::NoVision,
        Error::NoTools(_) | Error::UnparsedToolCall => ModelFault::NoTools,
        Error::Refused(_) => ModelFault::Refused,
        Error::BadAnswer(_) => ModelFault::BadAnswer,
        Error::DidNotStart(_) => ModelFault::DidNotStart,
        Error::Download(_) => ModelFault::DownloadFailed,
        Error::Checksum => ModelFault::Checksum,
    };
    ApiError::from(fault).with_detail(error.to_string())
}

pub fn bad_request(sentence: &str) -> ApiError {
    ApiError::new(contract::Code::BadRequest, sentence)
}
