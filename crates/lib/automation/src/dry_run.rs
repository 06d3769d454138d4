//! What a rule would have done with past items.

use domain::automation::{DAY_S, Level, Outcome, Standing, Step, Why};
use domain::document::automation::Automation;
use domain::job::plus;
use jiff::Timestamp;

use crate::matching::{Candidate, MAX_AGE_S, Matcher};

/// What applies to a rule beside its own text.
#[derive(Debug, Clone, Copy)]
pub struct Setting<'a> {
    pub level: Level,
    pub sign_off: Option<&'a Standing>,
    pub account_per_day: u32,
    pub now: Timestamp,
}

/// The outcome of each of `items`, which are oldest first. `has_text` is asked for each item that gets as far as a post: it says no
/// if no post would be made, as when there is nothing to recycle.
///
/// It assumes that drafts are dealt with in time, and that no other rule uses the accounts' cap.
pub fn simulate(
    rule: &Automation,
    setting: Setting<'_>,
    items: &[Candidate],
    has_text: &mut dyn FnMut(usize) -> bool,
) -> Vec<(Outcome, Why)> {
    let matcher = Matcher::new(rule);
    let result = result(rule, setting);
    let posts = matches!(result.0, Outcome::Drafted | Outcome::Prepared | Outcome::Scheduled);
    let cap = rule.caps.per_day.min(setting.account_per_day) as usize;
    let capped = if rule.caps.per_day <= setting.account_per_day { Why::RuleCap } else { Why::AccountCap };
    let mut made: Vec<Timestamp> = Vec::new();
    let judge = |(place, candidate): (usize, &Candidate)| {
        let at = candidate.item.at;
        if let Some(why) = matcher.skips(candidate, at) {
            return (Outcome::Skipped, why);
        }
        if !posts {
            return result;
        }
        let room = made.len().checked_sub(cap).and_then(|oldest| made.get(oldest));
        let starts = room.map_or(at, |oldest| plus(*oldest, DAY_S).max(at));
        if starts > plus(at, MAX_AGE_S) {
            return (Outcome::Stopped, Why::Expired);
        }
        if !has_text(place) {
            return (Outcome::Skipped, Why::NothingToRecycle);
        }
        made.push(starts);
        if starts > setting.now { (Outcome::Waiting, capped) } else { result }
    };
    items.iter().enumerate().map(judge).collect()
}

/// What becomes of an item that meets the conditions and the caps.
pub fn result(rule: &Automation, setting: Setting<'_>) -> (Outcome, Why) {
    match setting.level {
        Level::Off => (Outcome::Skipped, Why::LevelOff),
        Level::Suggest if rule.plans_week() => (Outcome::Stopped, Why::LevelSuggest),
        _ if !rule.makes_posts() && rule.steps.contains(&Step::SaveIdea) => (Outcome::Idea, Why::Matched),
        _ if !rule.makes_posts() => (Outcome::Done, Why::Matched),
        Level::Suggest => (Outcome::Idea, Why::LevelSuggest),
        _ if !rule.schedules() => (Outcome::Drafted, Why::Matched),
        Level::Draft => (Outcome::Drafted, Why::LevelDraft),
        level => match rule.autopilot(level, setting.sign_off, rule.steps.iter().any(Step::uses_model), false) {
            Why::Autopilot => (Outcome::Scheduled, Why::Autopilot),
            why => (Outcome::Prepared, why),
        },
    }
}
