//! One look at a rule's source: the baseline, floods, conditions and the start of runs.

use std::collections::BTreeSet;

use automation::matching::{MAX_AGE_S, Matcher, is_flood, lacks_link};
use automation::times::occurrences;
use contract::automations::{FloodChoice, Trouble};
use contract::{ApiError, Code};
use domain::Reject;
use domain::automation::{Baseline, DAY_S, Item, Operation, Trigger, Why};
use domain::job::plus;
use jiff::Timestamp;

use super::repeats::{Memory, Sorted};
use super::sources::{self, Found, Span};
use super::storage::{self, Check};
use super::{Rule, Runner, Submitted, managed, submit};

/// The longest pause after repeated failures.
const BACK_OFF_MAX_S: i64 = 4 * 60 * 60;

/// How a look ended.
enum Looked {
    /// With whether anything was new.
    Done(bool),
    Flood(usize),
    /// The team server hasn't confirmed something, so the items are read again.
    Unfinished,
}

fn next_check(trigger: &Trigger, now: Timestamp) -> Timestamp {
    let minutes = match trigger {
        Trigger::Schedule { .. } => {
            let next = occurrences(trigger, now, plus(now, 32 * DAY_S));
            return next.first().map_or(plus(now, DAY_S), |time| time.at);
        }
        Trigger::Webhook { .. } => 1,
        Trigger::Trend => 5,
        _ => 15,
    };
    plus(now, minutes * 60)
}

impl Runner {
    /// Returns the check as it is afterwards, and whether anything was new.
    #[boxed::boxed]
    pub(super) async fn check(&self, rule: &Rule, last: Check, flood: FloodChoice) -> Result<(Check, bool), ApiError> {
        let (engine, now) = (&*self.engine, self.engine.now());
        let span = Span { since: rule.state.started_at.max(plus(now, -MAX_AGE_S)), is_past: false };
        let is_feed = matches!(rule.text.when, Trigger::Feed { .. });
        let memory = if is_feed { Some(Memory::load(engine, rule.id).await?) } else { None };
        // an unchanged feed is read too if its items aren't remembered yet
        let cursor =
            if memory.as_ref().is_some_and(Memory::is_blank) { serde_json::Value::Null } else { last.cursor.clone() };
        let found = Box::pin(sources::find(engine, Some(rule.id), &rule.text, span, &cursor)).await;
        let mut check = Check {
            generation: rule.state.generation,
            last: Some(now),
            next: Some(next_check(&rule.text.when, now)),
            cursor: last.cursor,
            trouble: None,
        };
        let found = match found {
            Ok(Some(found)) => found,
            Ok(None) => return Ok((check, false)),
            Err(failure) => {
                let failures = match last.trouble {
                    Some(Trouble::Check { failures, .. }) => failures.saturating_add(1),
                    _ => 1,
                };
                let pause = (60_i64 << failures.min(8)).min(BACK_OFF_MAX_S);
                check.next = Some(plus(now, pause.max(i64::from(failure.retry_after_s).min(DAY_S))));
                check.trouble =
                    Some(Trouble::Check { feed: failure.found_feed(), sentence: failure.sentence, failures });
                return Ok((check, false));
            }
        };
        let looked = Box::pin(self.take(rule, &found, memory.as_ref(), flood)).await?;
        match looked {
            Looked::Done(_) => {
                if let Some(memory) = memory {
                    memory.add(engine, &found.entries).await?;
                }
                check.cursor = found.cursor;
            }
            Looked::Flood(items) => {
                check.trouble = Some(Trouble::Flood { items: items.try_into().unwrap_or(u32::MAX) })
            }
            Looked::Unfinished => check.next = Some(plus(now, 5)),
        }
        Ok((check, !matches!(looked, Looked::Done(false))))
    }

    async fn take(
        &self,
        rule: &Rule,
        found: &Found,
        memory: Option<&Memory>,
        flood: FloodChoice,
    ) -> Result<Looked, ApiError> {
        let (engine, generation, items) = (&*self.engine, rule.state.generation, &found.items);
        let baseline = managed::<Baseline>(engine, Baseline::id_of(rule.id, generation)).await?;
        let keys: Vec<&String> = items.iter().flat_map(|item| &item.keys).collect();
        let mut known = storage::known(engine, rule.id, &keys).await?;
        let is_new = |item: &&Item, known: &BTreeSet<String>| !item.keys.iter().any(|key| known.contains(key));
        let Some(baseline) = baseline.or_else(|| (!sources::has_baseline(&rule.text.when)).then(Baseline::default))
        else {
            let keys = keys.into_iter().cloned().chain(found.entries.iter().map(feeds::Item::edition_key)).collect();
            let first = submit(engine, rule.id, Operation::Baseline { generation, first: true, keys }).await?;
            if !matches!(first, Submitted::Taken) {
                return Ok(Looked::Unfinished);
            }
            let unlogged = items.iter().filter(|item| is_new(item, &known));
            storage::skip(engine, rule.id, &unlogged.map(|item| (item, Why::Baseline)).collect::<Vec<_>>()).await?;
            return Ok(Looked::Done(true));
        };
        known.extend(baseline.keys);
        let Sorted { new, repeats, moved } = match memory {
            Some(memory) => Box::pin(memory.sort(engine, found, known)).await?,
            None => {
                Sorted { new: items.iter().filter(|item| is_new(item, &known)).cloned().collect(), ..Sorted::default() }
            }
        };
        storage::skip(engine, rule.id, &repeats.iter().map(|item| (item, Why::Repeat)).collect::<Vec<_>>()).await?;
        if new.is_empty() {
            return Ok(Looked::Done(!repeats.is_empty()));
        }
        let mut new = Box::pin(sources::candidates(engine, &rule.text, new)).await?;
        // a message's text stays in the inbox
        new.iter_mut().filter(|one| one.item.is_message).for_each(|one| one.item.summary.clear());
        let (matcher, now) = (Matcher::new(&rule.text), engine.now());
        let (mut starting, mut skipped) = (Vec::new(), Vec::new());
        for candidate in &new {
            match matcher.skips(candidate, now) {
                Some(why) => skipped.push((&candidate.item, why)),
                None if lacks_link(&rule.text, rule.level, &candidate.item) => {
                    skipped.push((&candidate.item, Why::NoLink))
                }
                None => starting.push(&candidate.item),
            }
        }
        if memory.is_some() && is_flood(items.len(), new.len() + moved, starting.len()) {
            match flood {
                FloodChoice::Ask => return Ok(Looked::Flood(new.len() + moved)),
                FloodChoice::Run => {}
                FloodChoice::Skip => {
                    let keys = new.iter().flat_map(|candidate| candidate.item.keys.clone()).collect();
                    let seen = submit(engine, rule.id, Operation::Baseline { generation, first: false, keys }).await?;
                    if !matches!(seen, Submitted::Taken) {
                        return Err(ApiError::new(Code::Unreachable, "The items couldn’t be skipped. Try again."));
                    }
                    skipped.extend(starting.drain(..).map(|item| (item, Why::Flood)));
                }
            }
        }
        let mut looked = Looked::Done(true);
        for item in starting {
            match submit(engine, rule.id, Operation::Start { generation, item: item.clone() }).await? {
                // another device was first
                Submitted::Taken | Submitted::Refused(Reject::Exists) => {}
                Submitted::Refused(Reject::Automation { why: why @ (Why::Loop | Why::Baseline) }) => {
                    skipped.push((item, why))
                }
                Submitted::Refused(Reject::Automation { .. }) | Submitted::Unconfirmed => {
                    looked = Looked::Unfinished;
                    break;
                }
                Submitted::Refused(_) => skipped.push((item, Why::Error)),
            }
        }
        storage::skip(engine, rule.id, &skipped).await?;
        Ok(looked)
    }
}
