//! Takes open runs through their steps. Progress is stored with each step, so a run goes on after a restart or on another device.

use std::collections::BTreeSet;

use automation::matching::MAX_AGE_S;
use automation::template::fill;
use contract::reels::ReelProblem;
use contract::{ApiError, Code};
use domain::Reject;
use domain::automation::{Effect, Level, Operation, Outcome, Run, Step, Why};
use domain::id::DocumentId;
use domain::idea::{Idea, IdeaText};
use domain::job::plus;
use engine_core::engine::Engine;
use engine_core::errors::storage as stored;
use engine_planning::posts::policies::review_needed;
use jiff::Timestamp;
use uuid::Uuid;

use crate::features::model::cause;
use crate::features::{inbox, week_plan};
use crate::{Rule, Runner, Submitted, cut, date, drafts, keep, managed, outside, storage, submit, timing};

/// Setting: names this computer in leases.
const DEVICE: &str = "automation_device";
/// Tries of a step that fails for a reason that may pass.
pub(super) const ATTEMPTS: u32 = 5;
/// Until a run that can't go on is looked at again.
const LATER_S: i64 = 5 * 60;

/// Why a step has no effect to submit.
#[derive(Debug)]
pub(crate) enum Halt {
    Failed(ApiError),
    Ends(Outcome, Why),
    Waits(Why),
    /// This computer lacks what the step needs. Another one may have it.
    NotHere(&'static str),
    Refused(Reject),
    Unconfirmed,
}

impl From<ApiError> for Halt {
    fn from(error: ApiError) -> Self {
        Self::Failed(error)
    }
}

/// One step of one run.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Turn<'a> {
    pub engine: &'a Engine,
    pub rule: &'a Rule,
    pub id: DocumentId,
    pub run: &'a Run,
    device: Uuid,
}

impl Turn<'_> {
    async fn submit(&self, effect: Effect) -> Result<(), Halt> {
        let operation = Operation::Advance { run: self.id, step: self.run.step, effect };
        match submit(self.engine, self.run.rule, operation).await? {
            Submitted::Taken => Ok(()),
            Submitted::Refused(reject) => Err(Halt::Refused(reject)),
            Submitted::Unconfirmed => Err(Halt::Unconfirmed),
        }
    }

    /// Call it before anything leaves this computer: only one device gets the step.
    pub(super) async fn claim(&self) -> Result<(), Halt> {
        self.submit(Effect::Claim { device: self.device }).await
    }

    pub(super) fn fill(&self, template: &str) -> String {
        fill(template, &self.run.item, &date(self.engine, self.run.item.at))
    }

    fn idea(&self) -> Effect {
        let item = &self.run.item;
        let title = [&item.title, &item.summary, &self.rule.text.name].into_iter().find(|text| !text.trim().is_empty());
        let title = title.map(|title| cut(title, Idea::TITLE_MAX)).unwrap_or_default();
        Effect::Idea { text: IdeaText { title, note: item.summary.clone(), link: item.link.clone(), tags: Vec::new() } }
    }
}

async fn device(engine: &Engine) -> Result<Uuid, ApiError> {
    if let Some(device) = engine.setting(DEVICE).await? {
        return Ok(device);
    }
    let device = engine.fresh_id()?;
    engine.store.put_setting(DEVICE, &device.to_string().into()).await.map_err(stored)?;
    Ok(device)
}

impl Runner {
    /// Returns when the next run is due.
    #[boxed::boxed]
    pub(super) async fn advance_all(&self) -> Result<Option<Timestamp>, ApiError> {
        let open = storage::open_runs(&self.engine).await?;
        if open.is_empty() {
            return Ok(None);
        }
        let device = device(&self.engine).await?;
        let (mut times, mut capped) = (BTreeSet::new(), BTreeSet::new());
        for stored in open {
            // the run before it has just met the same cap
            if stored.run.why.is_cap() && capped.contains(&(stored.run.rule, stored.run.step)) {
                continue;
            }
            let (next, last) = Box::pin(self.advance(stored.id, device)).await?;
            times.extend(next);
            if last.as_ref() != Some(&stored.run) {
                keep::announce(&self.engine);
            }
            capped.extend(last.filter(|run| run.open && run.why.is_cap()).map(|run| (run.rule, run.step)));
        }
        Ok(times.first().copied())
    }

    /// Does steps until one has to wait. Returns when to come back, and the run as it is then.
    async fn advance(&self, id: DocumentId, device: Uuid) -> Result<(Option<Timestamp>, Option<Run>), ApiError> {
        let engine = &*self.engine;
        let next = loop {
            let Some(run) = managed::<Run>(engine, id).await?.filter(|run| run.open) else { break None };
            let (rule, now) = (Rule::load(engine, run.rule).await?, engine.now());
            let Some(rule) = rule.filter(|rule| rule.is_current(&run)) else {
                let effect = Effect::End { outcome: Outcome::Stopped, why: Why::RuleChanged, detail: String::new() };
                submit(engine, run.rule, Operation::Advance { run: id, step: run.step, effect }).await?;
                break None;
            };
            if rule.level == Level::Off || !rule.runs_here(engine).await {
                break None;
            }
            let leased = run.lease.filter(|lease| lease.device != device).map(|lease| lease.until);
            if let Some(until) = run.not_before.max(leased).filter(|until| *until > now) {
                break Some(until);
            }
            let turn = Turn { engine, rule: &rule, id, run: &run, device };
            let effect = match plus(run.since, MAX_AGE_S) < now {
                true => Err(Halt::Ends(Outcome::Stopped, Why::Expired)),
                false => cause(engine, &rule.text, rule.state.owner).scope(Box::pin(self.step(turn))).await,
            };
            let done = match effect {
                Ok(effect) => turn.submit(effect).await,
                Err(halt) => Err(halt),
            };
            if let Err(halt) = done {
                let (effect, again_s) = settle(turn, halt);
                if let Some(effect) = effect {
                    // if this is refused too, the next pass finds the run as it was
                    let _ = turn.submit(effect).await;
                }
                break Some(plus(engine.now(), again_s));
            }
        };
        Ok((next, managed(engine, id).await?))
    }

    async fn step(&self, turn: Turn<'_>) -> Result<Effect, Halt> {
        let Turn { engine, rule, run, .. } = turn;
        let step = rule.text.steps.get(run.step as usize).ok_or(Halt::Ends(Outcome::Stopped, Why::RuleChanged))?;
        let pass = |notice| Ok(Effect::Pass { notice });
        match step {
            Step::Label { .. } if run.item.is_message => {
                Box::pin(inbox::act(turn, step)).await.and(pass(String::new()))
            }
            Step::Assign { .. } | Step::Hide => Box::pin(inbox::act(turn, step)).await.and(pass(String::new())),
            // the Suggest level turns a post into an idea
            _ if step.makes_post() && rule.level < Level::Draft && run.idea.is_none() => Ok(turn.idea()),
            _ if step.makes_post() && rule.level < Level::Draft => pass(String::new()),
            _ if step.needs_draft() && (run.post.is_none() || rule.level < Level::Draft) => pass(String::new()),
            // a message's text is filled in only when the notification is shown
            Step::Notify { text } if run.item.is_message && turn.fill(text).trim().is_empty() => {
                pass(run.item.title.clone())
            }
            Step::Notify { text } => pass(cut(&turn.fill(text), Run::TEXT_MAX)),
            Step::Wait { .. } => pass(String::new()),
            Step::SaveIdea => Ok(turn.idea()),
            Step::Draft { .. }
            | Step::DraftWithAssistant { .. }
            | Step::Recycle { .. }
            | Step::FollowUp { .. }
            | Step::Repost => {
                if let Some(at) = run.item.slot.filter(|_| run.post.is_none()) {
                    timing::slot(engine, &rule.text, at).await?.ok_or(Halt::Ends(Outcome::Skipped, Why::SlotTaken))?;
                }
                Box::pin(drafts::make(turn, step)).await
            }
            Step::Adapt | Step::AddCard { .. } | Step::Label { .. } | Step::AskApproval { .. } => {
                Box::pin(drafts::edit(self, turn, step)).await
            }
            Step::Schedule { .. } if rule.level < Level::Prepare => pass(String::new()),
            Step::Schedule { timing } => {
                match engine.require_finished(run.post.as_slice()).await {
                    Err(error) if ReelProblem::of(&error).is_some() => return Err(Halt::Waits(Why::Waits)),
                    checked => checked?,
                }
                // checked last, because another post may have been scheduled since this one was drafted
                if rule.text.autopilot(rule.level, rule.state.sign_off.as_ref(), run.by_model, run.doubt)
                    == Why::Autopilot
                    && let Some(post) =
                        drafts::post(engine, run.post).await?.filter(|post| Some(post.seen()) == run.seen)
                    && let Some(error) = review_needed(engine, run.post, &post.draft, &[]).await?
                {
                    return Ok(Effect::End { outcome: Outcome::Drafted, why: Why::Doubt, detail: error.message });
                }
                let time = match run.item.slot.filter(|_| !run.post.is_some_and(domain::id::PostId::is_follow_up)) {
                    Some(at) => timing::slot(engine, &rule.text, at)
                        .await?
                        .ok_or(Halt::Ends(Outcome::Drafted, Why::SlotTaken))?,
                    None => timing::choose(engine, &rule.text, *timing).await?,
                };
                Ok(Effect::Schedule { when: timing::when(time), keys: engine.fresh_keys(1)? })
            }
            Step::EmailReport { preset, to } => {
                pass(Box::pin(outside::report(turn, *preset, to, self.host.documents())).await?)
            }
            Step::PlanWeek => Box::pin(week_plan::prepare(self, turn)).await,
            Step::RunPlugin { plugin, fields } => Box::pin(outside::run_plugin(turn, plugin, fields)).await,
            Step::CallWebhook { secret, text, .. } => {
                let run = &Run { item: inbox::with_public_text(engine, &run.item).await?, ..run.clone() };
                Box::pin(outside::call(Turn { run, ..turn }, *secret, text)).await?;
                pass(String::new())
            }
        }
    }
}

/// What to record about a step that didn't happen, and the seconds until the run is looked at again.
fn settle(turn: Turn<'_>, halt: Halt) -> (Option<Effect>, i64) {
    let run = turn.run;
    let end = |outcome, why, detail| (Some(Effect::End { outcome, why, detail }), LATER_S);
    let wait = |why, detail: &str| {
        let is_news = run.why != why || run.detail != detail;
        (is_news.then(|| Effect::Defer { why, detail: detail.to_owned(), until: None }), LATER_S)
    };
    match halt {
        Halt::Unconfirmed => (None, 2),
        Halt::Ends(outcome, why) => end(outcome, why, run.detail.clone()),
        Halt::Waits(why) => wait(why, ""),
        Halt::NotHere(sentence) if turn.rule.state.owner == turn.engine.person => wait(Why::Waits, sentence),
        Halt::NotHere(_) => (None, LATER_S),
        Halt::Refused(Reject::Automation { why }) => match why {
            _ if why.is_cap() => wait(why, ""),
            Why::PostChanged | Why::NoAccounts => end(Outcome::Stopped, why, String::new()),
            _ => (None, 30),
        },
        Halt::Refused(reject) => end(Outcome::Failed, Why::Error, ApiError::from(reject).message),
        Halt::Failed(error) => {
            let may_pass = error.retry
                || !matches!(error.code, Code::Rejected | Code::NotFound | Code::BadRequest | Code::NetworkRefused);
            if !may_pass || run.attempts.saturating_add(1) >= ATTEMPTS {
                return end(Outcome::Failed, Why::Error, error.message);
            }
            // 1, 4, 16 and 64 minutes
            let pause = 60_i64 << (2 * run.attempts);
            let until = Some(plus(turn.engine.now(), pause));
            (Some(Effect::Defer { why: Why::Error, detail: error.message, until }), pause)
        }
    }
}
