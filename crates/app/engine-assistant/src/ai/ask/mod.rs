//! Ask: the model reads through tools and proposes changes (ADR 127). Only [`chat`] changes records, when a person accepts.

mod calls;
pub mod chat;
mod digest;
mod prompt;

use assistant::ask::Evidence;
use assistant::{Message, Role};
use contract::ApiError;
use contract::ask::{AskAssistant, ChatTurn};
use contract::assistant::SuggestText;
use contract::models::ModelFault;
use domain::document::model_policy::ModelPolicy;
use domain::id::PersonaId;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;

use super::jobs::Job;
use super::model::Model;
use super::{bad_request, brief, failure};
use crate::ai::State;
use crate::tools::Tools;

const REQUESTS_MAX: u8 = 10;
const CALLS_MAX: usize = 40;
const ANSWER_TOKENS: u32 = 1_500;
/// Bytes of all messages. With the tools and the answer, the smaller one fits 8,192 tokens.
const LOCAL_BUDGET: usize = 11_000;
const HOSTED_BUDGET: usize = 48_000;

/// One question while it is answered.
#[derive(Debug)]
struct Session<'a> {
    call: &'a Call,
    tools: Tools<'a>,
    /// For a call that names none.
    persona: Option<PersonaId>,
    evidence: Evidence,
    budget: usize,
    /// Drafts that went back to the model to be rewritten.
    rewrites: u8,
    turn: ChatTurn,
}

#[handler]
async fn ask_assistant(call: &Call, command: AskAssistant) -> Result<ChatTurn, ApiError> {
    let (engine, question) = (&*call.engine, command.question.trim());
    if question.is_empty() {
        return Err(bad_request("Write a `question` first."));
    }
    if question.chars().nth(SuggestText::TEXT_MAX).is_some() {
        return Err(ModelFault::LongText.into());
    }
    let job = State::of(engine).jobs.begin(command.job)?;
    if let Some(persona) = command.persona {
        brief::persona(engine, persona).await?;
    }
    let persona = command.persona.or(call.persona());
    let call = &call.for_persona(call.persona().and(persona)).await?;
    let (model, hidden) = job.run(Box::pin(open_model(engine, persona))).await?;
    let tools = Tools::open(call, hidden.clone()).await?;
    // the question can then only be about a persona that must stay here
    if tools.workspace.personas.is_empty() && tools.workspace.accounts.is_empty() && !hidden.is_empty() {
        return Err(ModelFault::LocalOnly.into());
    }
    let only_persona =
        tools.workspace.personas.first().filter(|_| tools.workspace.personas.len() == 1).map(|persona| persona.id);
    let mut session = Session {
        call,
        tools,
        persona: persona.or(only_persona),
        evidence: Evidence::default(),
        budget: if model.endpoint.is_self_hosted() { LOCAL_BUDGET } else { HOSTED_BUDGET },
        rewrites: 0,
        turn: ChatTurn {
            persona: call.persona(),
            at: engine.now(),
            question: question.to_owned(),
            model: model.name.clone(),
            hidden_personas: hidden,
            incomplete: true,
            ..ChatTurn::default()
        },
    };
    // finished proposals are worth keeping, even if the closing words are missing
    if let Err(error) = Box::pin(session.converse(&model, &job)).await
        && (session.turn.proposals.is_empty() || error.model == Some(ModelFault::Cancelled))
    {
        return Err(error);
    }
    chat::append(engine, session.turn.clone()).await?;
    Ok(session.turn)
}

/// Also returns the personas that this model must not see.
async fn open_model(engine: &Engine, persona: Option<PersonaId>) -> Result<(Model, Vec<PersonaId>), ApiError> {
    let mut model = Model::open(engine, persona).await?;
    if model.endpoint.ignores_tools().await {
        return Err(ModelFault::NoTools.into());
    }
    model.tools = calls::offered().map(calls::describe).collect();
    let policies = engine.documents::<ModelPolicy>().await?;
    let mut hidden: Vec<PersonaId> =
        policies.iter().filter(|policy| policy.text.local_only).filter_map(|policy| policy.text.persona).collect();
    // the name may have been pointed at a cloud model since it was chosen
    if !hidden.is_empty() && model.local && model.endpoint.is_local(&model.name).await.map_err(failure)? {
        hidden.clear();
    }
    Ok((model, hidden))
}

impl Session<'_> {
    async fn converse(&mut self, model: &Model, job: &Job<'_>) -> Result<(), ApiError> {
        let engine = &*self.call.engine;
        let mut messages = self.opening(&chat::shown(self.call).await?);
        let (mut calls, mut was_corrected) = (0, false);
        for request in 1..=REQUESTS_MAX {
            job.report(|progress| (progress.attempt, progress.done) = (request, calls as u64));
            prompt::fit(&mut messages, self.budget);
            let (answer, tokens) = Box::pin(model.ask(engine, &messages, ANSWER_TOKENS, job)).await?;
            self.turn.tokens = self.turn.tokens.saturating_add(tokens);
            let (text, wanted) = (answer.prose(), &answer.tool_calls.calls);
            let said = Message::new(Role::Assistant, text.to_owned());
            if wanted.is_empty() {
                self.evidence.add_count(self.turn.proposals.len());
                let (shown, removed) = self.evidence.without_unknown_numbers(text);
                (self.turn.answer, self.turn.removed_numbers) = (shown, removed.len());
                self.turn.incomplete = answer.cut_off || (text.is_empty() && self.turn.proposals.is_empty());
                if removed.is_empty() || was_corrected {
                    break;
                }
                was_corrected = true;
                messages.extend([said, prompt::correction(&removed)]);
                continue;
            }
            self.turn.incomplete = true;
            messages.push(Message { tool_calls: answer.tool_calls.clone(), ..said });
            let room = prompt::room(&messages, self.budget, wanted.len());
            for call in wanted {
                calls += 1;
                if calls > CALLS_MAX {
                    return Ok(());
                }
                let result = job.run(Box::pin(async { Ok(self.run(call, room).await) })).await?;
                messages.push(Message::result_of(call, result));
            }
        }
        Ok(())
    }
}
