//! Automations: the state of a rule, its standing sign-off and the start of its runs.

mod caps;
mod steps;

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::approvals::organisation;
use super::{Context, Decided, Halt, View};
use crate::automation::{
    Automate, Baseline, Effect, Item, Level, Managed, Operation, Outcome, Run, SeenKey, Standing, State, Why,
};
use crate::document::automation::Automation;
use crate::document::automation_level::AutomationLevel;
use crate::document::automation_pause::AutomationPause;
use crate::document::automation_policy::AutomationPolicy;
use crate::document::{Body, Document, FieldError, Problem};
use crate::id::DocumentId;
use crate::record::{Key, Record};
use crate::reject::Reject;
use crate::scope::Scope;

/// A rule with its state.
struct Rule {
    id: DocumentId,
    text: Automation,
    created_at: Timestamp,
    state: State,
}

impl Rule {
    fn load(set: View<'_>, id: DocumentId) -> Decided<Option<Self>> {
        set.need([Key::Document(id), Key::Document(State::id_of(id))])?;
        let typed = document(set, id)?.and_then(Document::read::<Automation>);
        let found = typed.zip(managed::<State>(set, State::id_of(id))?);
        Ok(found.map(|(typed, state)| Self { id, text: typed.text, created_at: typed.created_at, state }))
    }

    fn with_state(&self, state: &State, now: Timestamp) -> Record {
        state.record(State::id_of(self.id), self.text.scope(), self.created_at, now)
    }

    /// The level that applies. Refused if the rule may do nothing now.
    fn level(&self, set: View<'_>) -> Decided<Level> {
        let own = self.text.persona.map(AutomationLevel::id_of);
        set.need([AutomationPause::id(), AutomationPolicy::id()].into_iter().chain(own).map(Key::Document))?;
        if setting::<AutomationPause>(set, AutomationPause::id())?.paused {
            return Err(refuse(Why::Paused));
        }
        if !self.text.enabled {
            return Err(refuse(Why::SwitchedOff));
        }
        let level = match (self.text.persona, own) {
            (Some(persona), _) if set.persona(persona)?.deleted => Level::Off,
            (_, Some(own)) => setting::<AutomationLevel>(set, own)?.level,
            (_, None) => Level::Suggest,
        };
        match level.min(setting::<AutomationPolicy>(set, AutomationPolicy::id())?.cap) {
            Level::Off => Err(refuse(Why::LevelOff)),
            level => Ok(level),
        }
    }

    /// A rule writes in its owner's name, so only the owner and the organisation's publishers may run it.
    fn runs_here(&self, set: View<'_>) -> Decided<()> {
        let actor = set.context().actor;
        let Some(organisation) = organisation(set)? else { return Ok(()) };
        let may = actor == self.state.owner || organisation.publishers.iter().any(|known| known.person == actor);
        if may { Ok(()) } else { Err(refuse(Why::NotRunner)) }
    }
}

fn refuse(why: Why) -> Halt {
    Reject::Automation { why }.into()
}

fn document(set: View<'_>, id: DocumentId) -> Decided<Option<&Document>> {
    Ok(match set.find(Key::Document(id))? {
        Some(Record::Document(document)) => Some(document),
        _ => None,
    })
}

fn managed<M: Managed>(set: View<'_>, id: DocumentId) -> Decided<Option<M>> {
    Ok(document(set, id)?.and_then(M::read))
}

fn setting<B: Body>(set: View<'_>, id: DocumentId) -> Decided<B> {
    Ok(document(set, id)?.and_then(Document::read::<B>).map(|typed| typed.text).unwrap_or_default())
}

/// The state of a rule after a person wrote it. An edit ends its standing sign-off.
pub(super) fn written(context: &Context, set: View<'_>, old: Option<&Document>, new: &Document) -> Decided<Record> {
    let id = State::id_of(new.id);
    let mut state = managed::<State>(set, id)?.unwrap_or_else(|| State {
        owner: context.actor,
        writers: [context.actor].into(),
        generation: 0,
        started_at: context.now,
        sign_off: None,
        made: Vec::new(),
        waiting: Vec::new(),
        recycled: BTreeMap::new(),
    });
    let text = |document: &Document| document.read::<Automation>().map(|typed| typed.text);
    let (before, after) = (old.and_then(text), text(new));
    if before.as_ref().map(Automation::version) != after.as_ref().map(Automation::version) {
        state.sign_off = None;
        state.owner = context.actor;
        state.writers.insert(context.actor);
    }
    let source = |rule: Option<Automation>| rule.map(|rule| (rule.enabled, rule.persona, rule.when));
    let (before, after) = (source(before), source(after));
    if before != after {
        state.generation = state.generation.saturating_add(1);
        state.started_at = context.now;
        // nobody else can revive a sign-off by switching the rule back on
        if after.is_some_and(|(enabled, ..)| enabled) && state.owner != context.actor {
            (state.owner, state.sign_off) = (context.actor, None);
        }
    }
    Ok(state.record(id, new.scope, new.created_at, context.now))
}

pub(super) fn apply(context: &Context, set: View<'_>, change: &Automate, mutation: &crate::Mutation) -> Decided {
    let (found, now) = (Rule::load(set, change.rule)?, context.now);
    let rule = || found.as_ref().ok_or(Reject::NotFound);
    match &change.operation {
        Operation::SignOff { version, model_words } => {
            let rule = rule()?;
            if rule.text.version() != *version {
                return Err(Reject::NotAsRead.into());
            }
            if !rule.text.when.is_own() {
                return Err(refuse(Why::NotOwn));
            }
            let sign_off = Some(Standing { by: context.actor, at: now, model_words: *model_words });
            Ok(vec![rule.with_state(&State { owner: context.actor, sign_off, ..rule.state.clone() }, now)])
        }
        Operation::Revoke => {
            let rule = rule()?;
            Ok(vec![rule.with_state(&State { sign_off: None, ..rule.state.clone() }, now)])
        }
        Operation::Baseline { generation, first, keys } => {
            let rule = current(set, rule()?, *generation)?;
            if keys.len() > Baseline::KEYS_MAX || keys.iter().any(|key| key.len() > Item::KEY_MAX) {
                return Err(invalid("keys"));
            }
            let id = Baseline::id_of(rule.id, *generation);
            let mut baseline = match managed::<Baseline>(set, id)? {
                Some(_) if *first => return Err(Reject::Exists.into()),
                known => known.unwrap_or_default(),
            };
            baseline.keys.extend(keys.iter().cloned());
            baseline.keys.drain(..baseline.keys.len().saturating_sub(Baseline::KEYS_MAX));
            Ok(vec![baseline.record(id, rule.text.scope(), rule.state.started_at, now)])
        }
        Operation::Start { generation, item } => start(set, current(set, rule()?, *generation)?, item, now),
        Operation::Advance { run, step, effect } => {
            let stored = document(set, *run)?.ok_or(Reject::NotFound)?;
            let old = Run::read(stored).filter(|old| old.rule == change.rule).ok_or(Reject::NotFound)?;
            if *effect == Effect::RESUME && old.ended_early() && old.step == *step {
                let next = resume(set, current(set, rule()?, old.generation)?, old, now)?;
                return Ok(vec![next.record(*run, stored.scope, stored.created_at, now)]);
            }
            if !old.open || old.step != *step {
                return Err(refuse(Why::Busy));
            }
            let (next, mut writes) = steps::advance(set, found.as_ref(), *run, old, effect, mutation)?;
            writes.push(next.record(*run, stored.scope, stored.created_at, now));
            Ok(writes)
        }
    }
}

fn current<'a>(set: View<'_>, rule: &'a Rule, generation: u32) -> Decided<&'a Rule> {
    rule.runs_here(set)?;
    if rule.state.generation == generation { Ok(rule) } else { Err(refuse(Why::RuleChanged)) }
}

fn resume(set: View<'_>, rule: &Rule, run: Run, now: Timestamp) -> Decided<Run> {
    rule.level(set)?;
    if rule.text.plan() != run.plan {
        return Err(refuse(Why::RuleChanged));
    }
    let outcome = match (run.post, run.idea) {
        (Some(_), _) => Outcome::Drafted,
        (None, Some(_)) => Outcome::Idea,
        (None, None) => Outcome::Waiting,
    };
    Ok(Run { open: true, outcome, why: Why::Matched, detail: String::new(), attempts: 0, since: now, ..run })
}

fn invalid(field: &str) -> Halt {
    Reject::Field { error: FieldError::new(field, Problem::Invalid) }.into()
}

fn start(set: View<'_>, rule: &Rule, item: &Item, now: Timestamp) -> Decided {
    rule.level(set)?;
    if !item.is_within_limits() {
        return Err(invalid("item"));
    }
    if rule.text.makes_posts() && (item.automated || item.post.is_some_and(crate::id::PostId::is_automated)) {
        return Err(refuse(Why::Loop));
    }
    let generation = rule.state.generation;
    let baseline = managed::<Baseline>(set, Baseline::id_of(rule.id, generation))?.unwrap_or_default();
    if item.keys.iter().any(|key| baseline.keys.contains(key)) {
        return Err(refuse(Why::Baseline));
    }
    let (id, scope): (DocumentId, Scope) = (Run::id_of(rule.id, item.key()), rule.text.scope());
    let run = Run {
        rule: rule.id,
        item: item.clone(),
        plan: rule.text.plan(),
        generation,
        step: 0,
        since: now,
        open: true,
        outcome: Outcome::Waiting,
        why: Why::Matched,
        detail: String::new(),
        not_before: None,
        attempts: 0,
        lease: None,
        idea: None,
        post: None,
        seen: None,
        by_model: false,
        doubt: false,
        notice: String::new(),
        notice_step: 0,
    };
    let mut writes = vec![run.record(id, scope, now, now)];
    for key in item.keys.iter().map(|key| Run::id_of(rule.id, key)) {
        set.whole().absent(Key::Document(key))?;
        if key != id {
            writes.push(SeenKey { run: id }.record(key, scope, now, now));
        }
    }
    Ok(writes)
}
