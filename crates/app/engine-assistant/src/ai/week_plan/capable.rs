//! Has the chosen model plan from the brief, if it is capable of that.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

use assistant::prompt::estimate_tokens;
use assistant::week::looks::Remarks;
use assistant::week::{Plan, Post, Week, follow_up};
use assistant::{Message, Role};
use contract::ApiError;
use contract::models::ModelFault;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;

use super::Planner;
use super::brief::numbers;
use super::import::{Planned, check, failures};
use super::slots::Place;
use crate::ai::State;
use crate::ai::config::{self, Choice};
use crate::ai::jobs::Job;
use crate::ai::model::Model;

/// Tokens of one post in an answer, with room to spare.
const POST_TOKENS: u32 = 650;
/// What every provider allows in one answer.
const ANSWER_TOKENS_MAX: u32 = 8_000;
/// Tokens. With fewer, the contact sheet or the model's thinking could push out the brief's start, which Ollama drops silently.
const CONTEXT_MIN: u64 = 8_000;
/// A smaller file has about four billion parameters at most. Such a model takes minutes to fail at a plan.
const WEIGHTS_MIN: u64 = 4_000_000_000;

/// The models on this computer that have failed at a plan since the program started.
#[derive(Debug, Default)]
struct Incapable(Mutex<BTreeSet<String>>);

fn with_incapable<T>(engine: &Engine, work: impl FnOnce(&mut BTreeSet<String>) -> T) -> T {
    work(&mut engine.model_owner().state::<Incapable>().0.lock().unwrap_or_else(PoisonError::into_inner))
}

/// Whether a model is chosen that is worth asking for a plan. Contacts nothing.
pub(super) async fn may_plan(engine: &Engine) -> Result<bool, ApiError> {
    let name = match config::read(engine).await?.choice {
        None => return Ok(false),
        Some(Choice::File { weights, .. }) if weights.metadata().is_ok_and(|file| file.len() < WEIGHTS_MIN) => {
            return Ok(false);
        }
        Some(Choice::File { name, .. } | Choice::Endpoint { model: name, .. }) => name,
    };
    Ok(!with_incapable(engine, |names| names.contains(&name)))
}

struct Conversation<'a> {
    engine: &'a Engine,
    model: &'a Model,
    job: Job<'a>,
    messages: Vec<Message>,
    max_tokens: u32,
}

impl Conversation<'_> {
    /// `None` if the answer has no post. A model that refuses the contact sheet is asked without it.
    async fn ask(&mut self) -> Result<Option<Plan>, ApiError> {
        let answer = loop {
            match self.model.ask(self.engine, &self.messages, self.max_tokens, &self.job).await {
                Ok((answer, _)) => break answer.prose().to_owned(),
                Err(error) => {
                    let may_be_blind = matches!(
                        error.model,
                        Some(ModelFault::NoVision | ModelFault::Refused | ModelFault::ContextFull)
                    );
                    let sheet = self.messages.first_mut().and_then(|brief| brief.image.take());
                    if !may_be_blind || sheet.is_none() {
                        return Err(error);
                    }
                }
            }
        };
        self.messages.push(Message::new(Role::Assistant, answer.clone()));
        Ok(blocking(move || Plan::read(&answer)).await?.ok())
    }
}

/// Each post in its own slot, or else in one that the plan leaves free.
fn assign(places: &[Place], mut posts: Vec<Post>) -> Vec<(Place, Post)> {
    let mut own =
        |place: &Place| posts.iter().position(|post| post.is_for(place.slot.when.local)).map(|at| posts.remove(at));
    let found: Vec<Option<Post>> = places.iter().map(&mut own).collect();
    let mut rest = posts.into_iter();
    places.iter().zip(found).filter_map(|(place, post)| Some((place.clone(), post.or_else(|| rest.next())?))).collect()
}

impl Planner {
    /// Asks for a post in each place, and once more for those that are missing or doubtful. `None` if the model isn't capable.
    #[boxed::boxed]
    pub(super) async fn ask_for_plan(
        &self,
        model: &Model,
        week: Week,
        places: &[Place],
    ) -> Result<Option<Planned>, ApiError> {
        if week.sources.is_empty() {
            return Ok(None);
        }
        let (engine, week) = (&*self.call.engine, Arc::new(week));
        let shared = Arc::clone(&week);
        let mut brief = Message::new(Role::User, blocking(move || shared.brief()).await?);
        let max_tokens =
            POST_TOKENS.saturating_mul(u32::try_from(places.len() + 1).unwrap_or(u32::MAX)).min(ANSWER_TOKENS_MAX);
        let needed = CONTEXT_MIN.max(estimate_tokens(&brief.text) * 5 / 4 + u64::from(max_tokens));
        let context = model.context_below(needed + u64::from(max_tokens)).await;
        if context.is_some_and(|context| u64::from(context) < needed) {
            return Ok(None);
        }
        brief.image = engine_cards::contact_sheet(&self.call, numbers(&week)).await?;
        let job = State::of(engine).jobs.begin(None)?;
        let mut conversation = Conversation { engine, model, job, messages: vec![brief], max_tokens };
        let plan = match conversation.ask().await {
            Err(error) if error.model == Some(ModelFault::ContextFull) => return Ok(None),
            // more than the plan's tokens per minute, which smaller requests may fit
            Err(error) if error.detail.as_ref().is_some_and(|detail| detail.contains("Request too large")) => {
                return Ok(None);
            }
            Err(error) if model.local && matches!(error.model, Some(ModelFault::Slow | ModelFault::OnlyThinking)) => {
                None
            }
            answered => answered?,
        };
        let is_incomplete = plan.as_ref().is_some_and(|plan| plan.is_incomplete);
        let remarks = plan.as_ref().map(Remarks::of).unwrap_or_default();
        let mut placed = check(&week, assign(places, plan.map(|plan| plan.posts).unwrap_or_default())).await?;
        let failed = failures(&placed);
        if placed.is_empty() || (model.local && 2 * failed.len() > placed.len()) {
            if model.local {
                with_incapable(engine, |names| names.insert(model.name.clone()));
            }
            return Ok(None);
        }
        let is_missing =
            |place: &&Place| is_incomplete && placed.iter().all(|(filled, ..)| filled.slot.at != place.slot.at);
        let missing: Vec<_> = places.iter().filter(is_missing).map(|place| place.slot.when.local).collect();
        let has_room = context.is_none();
        let Some(request) = follow_up(&week.code, &missing, &failed).filter(|_| has_room) else {
            return Ok(Some(Planned { week, remarks, placed }));
        };
        conversation.messages.push(Message::new(Role::User, request));
        // the first answer stands if the second one fails
        let mut again = conversation.ask().await.ok().flatten().map(|plan| plan.posts).unwrap_or_default();
        let mut posts = Vec::new();
        for place in places {
            let first =
                placed.iter().position(|(filled, ..)| filled.slot.at == place.slot.at).map(|at| placed.remove(at));
            let is_asked = first.as_ref().is_none_or(|(.., checked)| !checked.problems.is_empty());
            let second =
                again.iter().position(|post| is_asked && post.is_for(place.slot.when.local)).map(|at| again.remove(at));
            posts.extend(second.or(first.map(|(_, post, _)| post)).map(|post| (place.clone(), post)));
        }
        let placed = check(&week, posts).await?;
        Ok(Some(Planned { week, remarks, placed }))
    }
}
