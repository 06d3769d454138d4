//! `import_week_plan`: gives each post of a writer's answer a slot, checks it and stores it.

use std::sync::Arc;

use assistant::week::looks::Remarks;
use assistant::week::pasted;
use assistant::week::{Checked, Checker, Plan, Post, Unreadable, Week, follow_up};
use assistant::week_plan::shortened;
use contract::ApiError;
use contract::assistant::Problem;
use contract::week_brief::{ImportWeekPlan, WeekImported};
use contract::week_plan::Topic;
use domain::Reject;
use domain::id::{IdeaId, PersonaId};
use domain::job::plus;
use domain::post::Draft;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use futures::future::join_all;
use jiff::ToSpan as _;
use jiff::civil::Date;

use super::brief::code_of;
use super::compose::Composed;
use super::runs::Run;
use super::slots::Place;
use super::stored::{self, Entry};
use super::{DAY_S, Planner, check_accounts, name, notes, persona_of, slots};
use crate::ai::bad_request;

/// For a writer that doesn't say what it is called.
const UNKNOWN_WRITER: &str = "chat";
/// A post whose slot is gone gets a free one within this many days of the plan's start.
const REACH_DAYS: i64 = 15;

/// A post with its slot and what the checks found.
pub(super) type Placed = (Place, Post, Checked);

/// A writer's plan after the checks.
pub(super) struct Planned {
    pub week: Arc<Week>,
    pub remarks: Remarks,
    /// In the order of their times.
    pub placed: Vec<Placed>,
}

#[handler]
async fn import_week_plan(call: &Call, command: ImportWeekPlan) -> Result<WeekImported, ApiError> {
    import_plan(call, command, None).await
}

fn refusal(engine: &Engine, why: Unreadable) -> ApiError {
    let t = engine.texts().week_plan;
    bad_request(match why {
        Unreadable::IsBrief => t.answer_is_brief(),
        Unreadable::CutOff => t.answer_cut_off(),
        Unreadable::TooLarge => t.answer_too_large(),
        _ => t.answer_no_plan(),
    })
}

/// The first day of the week that a plan is for.
fn first_day(engine: &Engine, persona: PersonaId, plan: &Plan) -> Result<Option<Date>, ApiError> {
    let code = plan.code.as_deref().and_then(|code| code.trim().split_once('-'));
    let code = code.filter(|(whose, _)| whose.len() == 6 && whose.bytes().all(|byte| byte.is_ascii_hexdigit()));
    if code.is_some_and(|(whose, _)| !whose.eq_ignore_ascii_case(&code_of(persona))) {
        return Err(bad_request(engine.texts().week_plan.answer_other_persona()));
    }
    let of_code = code.and_then(|_| pasted::first_day(plan));
    Ok(of_code.or_else(|| plan.posts.iter().filter_map(|post| post.day).min()))
}

/// Its drafts get `label`.
///
/// # Errors
/// The answer has no whole post or is for another persona, or the workspace can't be read or written.
#[boxed::boxed]
pub async fn import_plan(call: &Call, command: ImportWeekPlan, label: Option<&str>) -> Result<WeekImported, ApiError> {
    let (engine, persona) = (&*call.engine, persona_of(call, command.persona).await?);
    let (call, t) = (&call.for_persona(Some(persona)).await?, engine.texts().week_plan);
    let ImportWeekPlan { text, accounts, model, .. } = command;
    check_accounts(call, &accounts)?;
    if text.chars().nth(ImportWeekPlan::TEXT_MAX).is_some() {
        return Err(refusal(engine, Unreadable::TooLarge));
    }
    let today = engine.time_zone().to_datetime(engine.now()).date();
    let plan = blocking(move || pasted::read_near(&text, Some(today))).await?.map_err(|why| refusal(engine, why))?;
    let first = first_day(engine, persona, &plan)?;
    let piece = plan
        .code
        .as_deref()
        .filter(|code| code.starts_with(&code_of(persona)))
        .and_then(|code| code.trim().split('-').nth(2));
    // a queue's day may begin before this computer's
    let eve = first.filter(|_| piece.is_none()).map(|day| day.saturating_sub(1.day()));
    let start = slots::week(engine, eve).or_else(|_| slots::week(engine, None))?.start;

    let run = Run::of(engine, persona);
    let _choosing = run.choosing.lock().await;
    let mut planner = Planner::new(call, Some(persona), &accounts, start).await?;
    if let Some(piece) = piece {
        planner.choose_piece(piece).await?;
    }
    let candidates = planner.candidates(planner.first_day()).await?;
    let days = start..plus(start, REACH_DAYS * DAY_S);
    let mut free = match piece {
        Some(_) => planner.all_piece_places().await?,
        None => planner.places(&days, &candidates, Entry::is_untouched).await?,
    };
    free.retain(|place| first.is_none_or(|first| place.slot.day() >= first) || eve != Some(planner.first_day()));
    let mut result = WeekImported::default();
    let remarks = Remarks::of(&plan);
    result.left_over = plan.left_over;
    let posts = planner.assign(plan.posts, &mut free, &mut result);
    // the drafts that stay must not be repeated, but those of the rules give way sooner or later
    let by_rules = free.iter().filter(|place| planner.is_vacant(place) && place.entry.is_some());
    let mut replaced: Vec<Place> = posts.iter().map(|(place, _)| place).chain(by_rules).cloned().collect();
    replaced.sort_by_key(|place| place.slot.at);
    let week = Arc::new(planner.week(&replaced, candidates).await?.week);
    let assigned: Vec<_> = posts.iter().map(|(place, post)| (place.slot.at, notes::left_out(engine, post))).collect();
    let placed = check(&week, posts).await?;
    let unplaced = assigned.into_iter().filter(|(at, _)| placed.iter().all(|(place, ..)| place.slot.at != *at));
    result.notes.extend(unplaced.map(|(_, note)| note));
    result.notes.extend(plan.superseded.iter().map(|post| notes::superseded(engine, post)));
    let is_foreign = placed.iter().all(|(.., checked)| checked.topic.source.text.is_empty());
    if plan.code.is_none() && is_foreign && result.unchanged == 0 && !placed.is_empty() {
        return Err(bad_request(t.answer_other_persona()));
    }

    let failed = failures(&placed);
    let writer = [model.trim(), plan.writer.trim(), UNKNOWN_WRITER].into_iter().find(|name| !name.is_empty());
    let planned = Planned { week: Arc::clone(&week), remarks, placed };
    planner.store(planned, &shortened(writer.unwrap_or_default(), Draft::MODEL_MAX), label, &mut result).await?;
    let is_missing = |place: &&Place| {
        let is_in_week = first.is_some_and(|first| place.slot.day() < first.saturating_add(7.days()));
        plan.is_incomplete
            && (if piece.is_some() { place.entry.is_some() } else { is_in_week })
            && place.entry.as_ref().is_none_or(Entry::is_unwritten)
    };
    let missing: Vec<_> = free.iter().filter(is_missing).map(|place| place.slot.when.local).collect();
    result.notes.extend((!missing.is_empty()).then(|| t.answer_incomplete(missing.len())));
    result.notes.extend((missing.is_empty() && plan.is_incomplete).then(|| t.answer_unread().to_owned()));
    result.follow_up = follow_up(
        plan.code.as_deref().filter(|code| code.starts_with(&code_of(persona))).unwrap_or(&week.code),
        &missing,
        &failed,
    );
    Ok(result)
}

/// Checks each post against its sources, for its slot's day. One that would displace the owner's own words is left out.
#[boxed::boxed]
pub(super) async fn check(week: &Arc<Week>, posts: Vec<(Place, Post)>) -> Result<Vec<Placed>, ApiError> {
    let week = Arc::clone(week);
    blocking(move || {
        let (checker, mut placed) = (Checker::new(&week), Vec::<Placed>::new());
        let mut topics = Vec::new();
        for (place, mut post) in posts {
            let own = place.own_words().filter(|_| !week.is_piece);
            if let Some(own) = &own {
                if !pasted::polishes(&post, own) {
                    continue;
                }
                // an answer leaves out what its question names
                post.support.push(own.origin.clone());
                post.source = week.sources.iter().position(|source| source.topic == *own);
                if place.entry.as_ref().is_some_and(|entry| !entry.own_photos().is_empty()) {
                    (post.photo, post.card, post.slides, post.poll) = Default::default();
                }
            }
            let others: Vec<&str> = placed.iter().map(|(_, other, _)| other.text.as_str()).collect();
            let mut checked = checker.check(&post, place.slot.day(), &others);
            match own {
                Some(own) => checked.topic = Topic { source: checked.topic.source, ..own },
                None if checked.problems.iter().any(|one| matches!(one, Problem::TooSimilar { .. })) => {}
                None => checked.problems.extend(week.repeat(&post, &checked.topic, place.slot.day(), &topics)),
            }
            topics.push((place.slot.day(), checked.topic.clone()));
            let versions = week.versions(&post, &checked.topic.source.link).into_iter();
            let receives = |account| place.slot.accounts.is_empty() || place.slot.accounts.contains(&account);
            for problem in versions.filter(|version| receives(version.account)).flat_map(|version| version.problems) {
                if !checked.problems.contains(&problem) {
                    checked.problems.push(problem);
                }
            }
            placed.push((place, post, checked));
        }
        placed
    })
    .await
}

pub(super) fn failures(placed: &[Placed]) -> Vec<(jiff::civil::DateTime, Vec<Problem>)> {
    let failed = placed.iter().filter(|(.., checked)| !checked.problems.is_empty());
    failed.map(|(place, _, checked)| (place.slot.when.local, checked.problems.clone())).collect()
}

/// Whether this draft was made from the post.
fn is_from(entry: &Entry, post: &Post) -> bool {
    let letters = |text: &str| text.split_whitespace().collect::<String>();
    let proposed = letters(&entry.proposal.text);
    let has = |text: &String| !text.is_empty() && proposed.contains(&letters(text));
    !entry.post.deleted && !entry.proposal.model.is_empty() && (has(&post.text) || has(&post.short))
}

impl Planner {
    /// Any post may take it.
    fn is_vacant(&self, place: &Place) -> bool {
        let is_wanted = |topic: &Topic| topic.idea.is_some() || (topic.is_own() && self.piece.is_none());
        place.entry.as_ref().is_none_or(|entry| entry.is_unwritten() && !is_wanted(&entry.proposal.topic))
    }

    /// Takes a place from `free` for each post: that of its draft, its own slot, or else the next one without a written draft.
    fn assign(&self, posts: Vec<Post>, free: &mut Vec<Place>, result: &mut WeekImported) -> Vec<(Place, Post)> {
        let engine = &*self.call.engine;
        let t = engine.texts().week_plan;
        let (mut placed, mut new, mut homeless) = (Vec::new(), Vec::new(), Vec::new());
        for post in posts {
            let has_draft = |place: &Place| place.entry.as_ref().is_some_and(|entry| is_from(entry, &post));
            match free.iter().position(has_draft) {
                Some(at) => placed.push((free.remove(at), post)),
                None if self.history.iter().any(|entry| is_from(entry, &post)) => result.unchanged += 1,
                None => new.push(post),
            }
        }
        for post in new {
            let suits = |place: &Place| {
                self.piece.is_some() || place.own_words().is_none_or(|own| pasted::polishes(&post, &own))
            };
            match free.iter().position(|place| post.is_for(place.slot.when.local) && suits(place)) {
                Some(at) => placed.push((free.remove(at), post)),
                None => homeless.push(post),
            }
        }
        let mut other_days = 0_usize;
        let mut moved = Vec::new();
        let mut left = Vec::new();
        for post in homeless {
            let is_vacant = |place: &Place| self.is_vacant(place);
            let later = free.iter().position(|place| is_vacant(place) && Some(place.slot.day()) >= post.day);
            match later.or_else(|| free.iter().position(is_vacant)).map(|at| free.remove(at)) {
                Some(place) => {
                    other_days += usize::from(post.day.is_some_and(|day| day != place.slot.day()));
                    moved.extend(notes::moved(engine, &post, &place.slot));
                    placed.push((place, post));
                }
                None => left.push(notes::left_out(engine, &post)),
            }
        }
        result.notes.extend((other_days > 0).then(|| t.answer_moved(other_days)));
        result.notes.extend(moved);
        result.notes.extend((!left.is_empty()).then(|| t.answer_no_room(left.len())));
        result.notes.extend(left);
        placed.sort_by_key(|(place, _)| place.slot.at);
        placed
    }

    /// Stores each post as a draft, unless somebody has touched its place meanwhile. The caller holds [`Run::choosing`].
    #[boxed::boxed]
    pub(super) async fn store(
        &self,
        planned: Planned,
        writer: &str,
        label: Option<&str>,
        result: &mut WeekImported,
    ) -> Result<(), ApiError> {
        let Planned { week, remarks, mut placed } = planned;
        let engine = &*self.call.engine;
        let now = stored::since(engine, self.call.persona(), plus(engine.now(), -DAY_S)).await?;
        // an idea has one post
        let mut ideas: Vec<IdeaId> = Vec::new();
        for (place, _, Checked { topic, .. }) in &mut placed {
            let own = place.entry.as_ref().map(|entry| entry.post.id);
            let is_elsewhere = |entry: &Entry| {
                !entry.post.deleted && entry.proposal.topic.idea == topic.idea && Some(entry.post.id) != own
            };
            topic.idea = topic.idea.filter(|idea| !ideas.contains(idea) && !now.iter().any(is_elsewhere));
            ideas.extend(topic.idea);
        }
        let is_taken = |place: &Place| {
            let shares = |entry: &Entry| {
                entry.accounts().iter().any(|id| self.account_ids().contains(id)) || self.accounts.is_empty()
            };
            place.entry.is_none()
                && now.iter().any(|entry| entry.is_open() && entry.time.at == place.slot.at && shares(entry))
        };
        let taken = placed.extract_if(.., |(place, ..)| is_taken(place));
        result.notes.extend(taken.map(|(_, post, _)| notes::left_out(engine, &post)));
        let pictures = self.pictures_by_writer(&week, &remarks, &placed).await?;
        // drawing takes most of the time, and the host limits how many pictures are drawn at once
        let composing = placed.iter().zip(&pictures).map(|(post, picture)| self.compose(&week, post, picture, writer));
        let drafts = join_all(Vec::from_iter(composing)).await;
        for ((place, written, checked), composed) in placed.iter().zip(drafts) {
            let Composed { mut draft, proposal, note } = composed?;
            draft.labels.extend(label.map(str::to_owned));
            let is_doubtful = !proposal.problems.is_empty();
            let is_same = |entry: &&Entry| {
                (&entry.proposal.hash, &entry.proposal.problems) == (&proposal.hash, &proposal.problems)
            };
            let post = match place.entry.as_ref().filter(is_same) {
                Some(entry) => {
                    result.unchanged += 1;
                    entry.post.id
                }
                None => match self.put(place, (draft, proposal)).await {
                    Ok((post, undo)) => {
                        result.added.push(post);
                        result.undo.splice(0..0, undo.into_iter().rev());
                        post
                    }
                    Err(error)
                        if matches!(
                            error.reject.as_deref(),
                            Some(Reject::Stale { .. } | Reject::NotFound | Reject::Exists)
                        ) =>
                    {
                        result.notes.push(notes::left_out(engine, written));
                        continue;
                    }
                    Err(error) => return Err(error),
                },
            };
            result.doubtful.extend(is_doubtful.then_some(post));
            result.notes.extend(note);
            result.notes.extend(notes::marks(engine, written, &checked.marks));
        }
        name::suggest(&self.call, &week, &remarks, result).await
    }
}
