//! The planned drafts that were never scheduled move with their week's missed posts. They stay drafts.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::missed::MovedDraft;
use domain::Mutation;
use domain::document::Write;
use domain::document::planned_draft::PlannedDraft;
use domain::id::{PersonaId, PostId};
use domain::job::plus;
use domain::mutation::When;
use domain::schedule::Schedule;
use engine_core::dispatch::Call;
use engine_core::engine::{Engine, History, Note};

use super::days::{Days, WEEK_DAYS};
use super::{AGE_MAX_S, Missed, cutoff, outdated};
use crate::planner::slots::Slot;
use crate::planner::stored::{self, Entry};
use crate::planner::{Planner, WEEK_S};

/// A draft that waited too long for its client, and fits no free slot, gets the quietest of so many days.
const SOON_DAYS: usize = 3;

/// Whether they share an account, and were due within a week of each other.
fn belongs_with(draft: &Entry, missed: &Missed) -> bool {
    let accounts = draft.accounts();
    let shares_account = missed.post.draft.targets.iter().any(|target| accounts.contains(&target.account));
    shares_account && (draft.time.at.as_second() - missed.from.at.as_second()).abs() < WEEK_S
}

/// Finds days for the drafts that belong with these `posts`, or for those in `only`. It changes nothing.
#[boxed::boxed]
pub(super) async fn place(
    call: &Call,
    posts: &[(Missed, Schedule)],
    only: Option<&[PostId]>,
    days: &mut Days,
) -> Result<Vec<MovedDraft>, ApiError> {
    let engine = &*call.engine;
    let mut entries = stored::since(engine, call.persona(), plus(engine.now(), -AGE_MAX_S)).await?;
    entries.retain(|entry| entry.is_open() && entry.time.at < cutoff(engine));
    entries.retain(|entry| only.is_none_or(|only| only.contains(&entry.post.id)));
    entries.retain(|entry| posts.iter().any(|(missed, _)| belongs_with(entry, missed)));
    let mut moves = Vec::new();
    for entry in entries {
        let from = entry.when();
        let post = entry.post.id;
        let Some(to) = take_time(engine, entry, &mut Vec::new(), days, WEEK_DAYS).await? else { continue };
        let to = When { local: to.local, zone: to.zone, fold: to.fold };
        moves.push(MovedDraft { post, from, to });
    }
    Ok(moves)
}

/// Finds times for the `drafts` that were sent to a client, and whose own have passed. It changes nothing.
/// They take the slots that the plan would fill next, so that a week keeps its number of posts.
#[boxed::boxed]
pub(in crate::planner) async fn new_times(
    call: &Call,
    persona: PersonaId,
    drafts: &[Entry],
) -> Result<BTreeMap<PostId, Schedule>, ApiError> {
    let engine = &*call.engine;
    let is_overdue = |entry: &&Entry| entry.was_sent && !entry.is_story() && entry.time.at < engine.now();
    let overdue = Vec::from_iter(drafts.iter().filter(is_overdue).cloned());
    let mut times = BTreeMap::new();
    if overdue.is_empty() {
        return Ok(times);
    }
    let mut days = Days::read(engine).await?;
    let ahead = days.range();
    let mut slots = Planner::for_slots(call, persona, ahead.start).await?.free_slots(&ahead).await?;
    for entry in overdue {
        let post = entry.post.id;
        times.extend(take_time(engine, entry, &mut slots, &mut days, SOON_DAYS).await?.map(|to| (post, to)));
    }
    Ok(times)
}

/// Takes the first of the `slots` that suits the draft, or else a time `within` so many days.
/// One that contradicts the facts gets a time too, since it can't be scheduled until it is fixed.
async fn take_time(
    engine: &Engine,
    entry: Entry,
    slots: &mut Vec<Slot>,
    days: &mut Days,
    within: usize,
) -> Result<Option<Schedule>, ApiError> {
    let true_days = outdated::true_days(engine, &entry.post, entry.time.local.date()).await?;
    let accounts = entry.accounts();
    let suits = |slot: &Slot| {
        let is_for_it = slot.accounts.is_empty() || slot.accounts.iter().any(|id| accounts.contains(id));
        is_for_it && true_days.contains(slot.day())
    };
    let slot = slots.iter().position(suits).map(|at| slots.remove(at).when);
    let slot = slot.and_then(|when| Schedule::resolve(when.local, &when.zone, when.fold).ok()).map(|(to, _)| to);
    let draft = Missed { post: entry.post, from: entry.time, jobs: Vec::new(), manual: Vec::new(), true_days };
    let to = slot.or_else(|| days.times_for(&draft, None, within).into_iter().next());
    Ok(to.inspect(|to| days.take(&draft.post, to.at)))
}

/// Moves a draft if it is still at `from`, and returns whether it did. The list of changes omits it, as it omits the posts' move.
#[boxed::boxed]
pub(super) async fn shift(engine: &Engine, post: PostId, from: &When, to: &When) -> Result<bool, ApiError> {
    let found = stored::find(engine, post).await?;
    let Some(entry) = found.filter(|entry| entry.is_open() && entry.when() == *from) else { return Ok(false) };
    if Schedule::resolve(to.local, &to.zone, to.fold).is_err() {
        return Ok(false);
    }
    let moved = PlannedDraft { when: Some(to.clone()), ..entry.planned.clone() };
    let write = Mutation::WriteDocument(Write::edit(PlannedDraft::id(post), &moved, Some(&entry.planned)));
    Ok(engine.try_mutate(&write, Note { history: History::Unlisted, ..Note::default() }).await?.is_ok())
}
