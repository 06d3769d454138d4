//! Automations: finds items, runs rules step by step, and answers their commands (`docs/guide/automations.md`).
//!
//! Nothing here decides what a rule may do. Each step is a [`Mutation::Automate`], and `domain::apply` checks it.

mod check;
mod commands;
mod drafts;
mod dry_run;
mod features;
pub mod keep;
mod log;
mod notices;
mod outside;
mod problems;
mod repeats;
mod retry;
mod run;
mod sources;
mod storage;
mod timing;
mod views;

use contract::ApiError;
use domain::account::Account;
use domain::automation::{Automate, Level, Managed, Operation, Run, State};
use domain::document::automation::Automation;
use domain::document::automation_level::AutomationLevel;
use domain::document::automation_pause::AutomationPause;
use domain::document::automation_policy::AutomationPolicy;
use domain::document::{Body, Typed};
use domain::id::{DocumentId, PersonaId};
use domain::people::Persona;
use domain::{Mutation, Reject};
use engine_core::documents::managed;
use engine_core::engine::{Engine, Note, Shared};
use engine_core::errors::storage;
use engine_core::host::Host;
use jiff::Timestamp;

pub use self::keep::keep;

/// A rule with its state and the level that applies to it.
#[derive(Debug, Clone)]
struct Rule {
    id: DocumentId,
    text: Automation,
    state: State,
    level: Level,
}

/// Runs the rules of one workspace.
#[derive(Debug)]
struct Runner {
    engine: Shared,
    host: Host,
}

/// What became of a mutation.
#[derive(Debug)]
enum Submitted {
    Taken,
    Refused(Reject),
    /// The team server hasn't accepted it: it is out of reach, or another device was first.
    Unconfirmed,
}

/// A document that exists once, or its default.
async fn setting<B: Body>(engine: &Engine, id: DocumentId) -> Result<B, ApiError> {
    Ok(engine.document::<B>(id).await?.map(|typed| typed.text).unwrap_or_default())
}

async fn policy(engine: &Engine) -> Result<AutomationPolicy, ApiError> {
    setting(engine, AutomationPolicy::id()).await
}

async fn is_paused(engine: &Engine) -> Result<bool, ApiError> {
    Ok(setting::<AutomationPause>(engine, AutomationPause::id()).await?.paused)
}

async fn persona(engine: &Engine, id: Option<PersonaId>) -> Result<Option<Persona>, ApiError> {
    let Some(id) = id else { return Ok(None) };
    engine.find_persona(id).await
}

/// The level after the workspace's cap. `instead` replaces the persona's own.
async fn level(engine: &Engine, id: Option<PersonaId>, instead: Option<Level>) -> Result<Level, ApiError> {
    let own = match (id, persona(engine, id).await?) {
        (None, _) => Level::Suggest,
        (Some(_), None) => Level::Off,
        (Some(id), Some(_)) => setting::<AutomationLevel>(engine, AutomationLevel::id_of(id)).await?.level,
    };
    Ok(instead.unwrap_or(own).min(policy(engine).await?.cap))
}

/// The accounts that a rule's posts go to.
async fn accounts(engine: &Engine, rule: &Automation) -> Result<Vec<Account>, ApiError> {
    let (persona, mut all) = (persona(engine, rule.persona).await?, engine.accounts().await?);
    let ids = persona.into_iter().flat_map(|persona| persona.text.accounts);
    // a rule can be tried before its persona exists
    let ids = ids.chain(rule.accounts.iter().copied().filter(|_| rule.persona.is_none()));
    let ids = ids.filter(|id| rule.accounts.is_empty() || rule.accounts.contains(id));
    Ok(ids.filter_map(|id| all.remove(&id)).filter(|account| !account.removed).collect())
}

/// The day of `at` in the workspace's zone, for `{date}`.
fn date(engine: &Engine, at: Timestamp) -> String {
    let zone = engine.time_zone();
    zone.to_datetime(at).date().to_string()
}

fn cut(text: &str, limit: usize) -> String {
    text.chars().take(limit).collect()
}

impl Rule {
    async fn load(engine: &Engine, id: DocumentId) -> Result<Option<Self>, ApiError> {
        let Some(Typed { text, .. }) = engine.document::<Automation>(id).await? else { return Ok(None) };
        let level = level(engine, text.persona, None).await?;
        Ok(managed(engine, State::id_of(id)).await?.map(|state| Self { id, text, state, level }))
    }

    async fn all(engine: &Engine) -> Result<Vec<Self>, ApiError> {
        let texts = engine.documents::<Automation>().await?;
        if texts.is_empty() {
            return Ok(Vec::new());
        }
        let states = engine.store.documents(Some(State::TYPE)).await.map_err(storage)?;
        let (mut rules, mut levels) = (Vec::new(), std::collections::BTreeMap::new());
        for Typed { id, text, .. } in texts {
            let level = match levels.get(&text.persona) {
                Some(known) => *known,
                None => level(engine, text.persona, None).await?,
            };
            levels.insert(text.persona, level);
            let state_id = State::id_of(id);
            let state = states.iter().find(|state| state.id == state_id).and_then(State::read);
            rules.extend(state.map(|state| Self { id, text, state, level }));
        }
        Ok(rules)
    }

    /// Whether the run started under the rule as it is now.
    fn is_current(&self, run: &Run) -> bool {
        self.state.generation == run.generation && self.text.plan() == run.plan
    }

    /// Whether this person's computers run it: they own it, or run a team publisher.
    async fn runs_here(&self, engine: &Engine) -> bool {
        if engine.sample {
            return false;
        }
        if engine.team.is_none() || self.state.owner == engine.person {
            return true;
        }
        let publishers = engine.organisation().await.map(|organisation| organisation.publishers).unwrap_or_default();
        publishers.iter().any(|publisher| publisher.person == engine.person)
    }
}

/// Applies an operation. In a team it counts only once the server has accepted it.
async fn submit(engine: &Engine, rule: DocumentId, operation: Operation) -> Result<Submitted, ApiError> {
    let mutation = Mutation::Automate(Box::new(Automate { rule, operation }));
    Ok(match engine.try_mutate(&mutation, Note::default()).await? {
        Ok(done) if engine.is_granted(done.mid).await => Submitted::Taken,
        Ok(_) => Submitted::Unconfirmed,
        Err(reject) => Submitted::Refused(reject),
    })
}

// only its handlers are used
use engine_week as _;

/// Marks this crate's command handlers.
#[derive(Debug)]
pub struct Handlers;
