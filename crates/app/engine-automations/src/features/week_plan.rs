//! The step that plans next week. It makes drafts as "Plan my week" does, and schedules none (ADR 188).

use contract::models::ModelFault;
use contract::week_plan::{DraftWeek, DraftedBy, ListPlannedDrafts, Shortfall};
use domain::automation::{Effect, Level, Outcome, Trigger, Why};
use engine_assistant::ai::model::has_model;
use engine_core::dispatch::Call;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;

use crate::Runner;
use crate::run::{Halt, Turn};

pub(crate) async fn prepare(runner: &Runner, turn: Turn<'_>) -> Result<Effect, Halt> {
    let Turn { engine, rule, run, .. } = turn;
    let t = engine.texts().automations;
    if rule.level < Level::Draft {
        return Err(Halt::Ends(Outcome::Stopped, Why::LevelSuggest));
    }
    // the drafts get the name and the rights of whoever plans
    if engine.person != rule.state.owner {
        return Err(Halt::NotHere(t.plan_elsewhere()));
    }
    let accounts: Vec<_> = crate::accounts(engine, &rule.text).await?.iter().map(|account| account.id).collect();
    if accounts.is_empty() {
        return Err(Halt::Ends(Outcome::Stopped, Why::NoAccounts));
    }
    turn.claim().await?;
    let zone = match &rule.text.when {
        Trigger::Schedule { zone, .. } => TimeZone::get(zone).ok(),
        _ => None,
    };
    // counted from when the rule was due, so that a computer that was off until Monday still plans that week
    let due = zone.unwrap_or(TimeZone::UTC).to_datetime(run.item.at).date();
    let from = due.nth_weekday(1, Weekday::Monday).ok();
    let call = Call::background(runner.host.clone(), runner.engine.clone());
    let by = has_model(engine, rule.text.persona).await.then_some(DraftedBy::Writer);
    let week = call.run(DraftWeek { persona: rule.text.persona, accounts, from, by, ..DraftWeek::default() }).await?;
    // the next attempt writes the missing posts, as after a computer has woken up without its network
    match week.stopped.filter(|_| by.is_some()) {
        Some(error) if error.model != Some(ModelFault::Cancelled) => return Err(error.into()),
        _ => {}
    }
    let mut count = week.added.len();
    // an earlier attempt ended with the program, after it had stored drafts
    if run.lease.is_some() || run.attempts > 0 {
        let drafts = call.run(ListPlannedDrafts { persona: rule.text.persona }).await?.drafts;
        count = drafts.iter().filter(|draft| Some(draft.when.local.date()) >= from).count();
    }
    Ok(match (count, week.shortfall) {
        (0, Some(Shortfall::NoTopics)) => Effect::Pass { notice: t.plan_no_topics().to_owned() },
        (0, _) => Effect::End { outcome: Outcome::Skipped, why: Why::Matched, detail: t.plan_full().to_owned() },
        _ => Effect::Pass { notice: t.plan_ready(count) },
    })
}
