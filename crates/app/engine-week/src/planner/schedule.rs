//! `schedule_planned_drafts`: an ordinary sign-off of exactly what the user saw, at the planned times.
//! `get_week_schedule` applies the same checks without signing anything.

use std::collections::{BTreeMap, BTreeSet};

use contract::ApiError;
use contract::reels::ReelProblem;
use contract::week_plan::{
    NotScheduled, PlanProblem, PlannedDraftView, PlannedDraftsScheduled, SchedulePlannedDrafts, SeenDraft,
};
use contract::week_schedule::{GetWeekSchedule, HeldDraft, Hold, UnconfirmedPost, WeekSchedule};
use domain::clearance::Obstacle;
use domain::id::PersonaId;
use domain::job::plus;
use domain::mutation::{PostsChange, When};
use domain::network::Network;
use domain::post::{Post, PostStatus};
use domain::{Key, Mutation, Reject};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;
use engine_delivery::clearance::obstacles;
use engine_delivery::publisher::remote_scheduling::Survey;
use engine_planning::posts::many::refusal;
use engine_planning::posts::policies::review_needed;
use store::PostFilter;

use super::commands::{check_count, views};
use super::period::{self, Period};
use super::stored::{self, Entry};
use super::{Planner, missed, persona_of, stories};

#[handler]
async fn schedule_planned_drafts(
    call: &Call,
    command: SchedulePlannedDrafts,
) -> Result<PlannedDraftsScheduled, ApiError> {
    check_count(command.drafts.len())?;
    let engine = &*call.engine;
    let _alone = engine.queueing.lock().await;
    let (mut result, mut ready, mut asked) = (PlannedDraftsScheduled::default(), Vec::new(), BTreeSet::new());
    for SeenDraft { post, seen } in command.drafts {
        if !asked.insert(post) {
            continue;
        }
        let why = match stored::find(engine, post).await?.filter(|entry| !entry.post.deleted) {
            // the same request again, after a lost reply
            Some(entry) if entry.post.is_signed() && entry.post.seen() == seen => {
                add(call, &mut result, &entry.post).await?;
                None
            }
            Some(entry) if entry.is_open() && entry.seen() == seen => {
                let view = views(engine, std::slice::from_ref(&entry)).await?.pop().ok_or(Reject::NotFound)?;
                let why = obstacle(call, &entry, &view, &ready).await?.map(|(_, why)| why);
                ready.extend(why.is_none().then_some(entry));
                why
            }
            Some(_) => Some(Reject::NotAsRead.into()),
            None => Some(Reject::NotFound.into()),
        };
        if let Some(why) = why {
            result.left.push(NotScheduled { post, title: call.subject(Key::Post(post)).await, why });
        }
    }
    if ready.is_empty() {
        return Ok(result);
    }
    let times: BTreeMap<_, _> = ready.iter().map(|entry| (entry.post.id, entry.when())).collect();
    let seen = ready.iter().map(|entry| (entry.post.id, entry.post.seen())).collect();
    let (posts, keys) = (times.keys().copied().collect(), engine.fresh_keys(ready.len())?);
    let done =
        engine.mutate(Mutation::ChangePosts { posts, change: PostsChange::MoveEach { times }, seen, keys }).await?;
    for Entry { post, .. } in ready {
        match done.post(post.id) {
            Some(post) => add(call, &mut result, post).await?,
            None => {
                let (title, why) = (post.draft.shown_title(), Reject::NotAsRead.into());
                result.left.push(NotScheduled { post: post.id, title, why });
            }
        }
    }
    Ok(PlannedDraftsScheduled { undo: done.undo(), ..result })
}

#[handler]
async fn get_week_schedule(call: &Call, command: GetWeekSchedule) -> Result<WeekSchedule, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let mut week = WeekSchedule::default();
    let mut ready = Vec::new();
    let mut scheduled = Vec::new();
    let mut held = Vec::new();
    let recent = stored::recent(engine, Some(persona)).await?;
    let (open, others): (Vec<Entry>, Vec<Entry>) = recent.into_iter().partition(Entry::is_open);
    for (view, entry) in views(engine, &open).await?.into_iter().zip(open) {
        match obstacle(call, &entry, &view, &ready).await? {
            Some((hold, why)) => {
                week.held.push(HeldDraft { post: entry.post.id, hold, why });
                held.push(entry);
            }
            None => ready.push(entry),
        }
    }
    for mut entry in others {
        if let Some(time) = entry.post.schedule.clone().filter(|time| time.at > engine.now())
            && !entry.post.deleted
            && entry.post.status.is_ahead()
        {
            if awaits_sign_off(&entry.post) {
                week.unconfirmed.push(UnconfirmedPost { post: entry.post.id, read: entry.post.version });
            } else if awaits_approval(call, &entry.post).await? {
                week.in_review.push(entry.post.id);
            }
            // it may have been moved in the calendar since
            entry.time = time;
            scheduled.push(entry);
        }
    }
    scheduled.sort_by_key(|entry| (entry.time.at, entry.post.id));
    week.ready = ready.iter().map(|entry| entry.post.id).collect();
    week.new_times = missed::new_times(call, persona, &held).await?;
    week.scheduled = views(engine, &scheduled).await?;
    if command.weeks.is_some() {
        week.missing = missing(call, persona, &command).await?;
        let coming = ready.iter().chain(&held).chain(&scheduled).filter(|entry| entry.time.at > engine.now());
        let posts = Vec::from_iter(coming.map(|entry| (&entry.post, entry.time.at)));
        week.needs_sendoff = Survey::take(engine).await?.needs_sendoff(&posts).await?;
    }
    Ok(week)
}

/// Weeks that can't be planned, such as those that are over, miss nothing.
#[boxed::boxed]
async fn missing(call: &Call, persona: PersonaId, command: &GetWeekSchedule) -> Result<Vec<When>, ApiError> {
    period::span(&call.engine, command.from, command.weeks)?;
    let Ok(Period { days, .. }) = Period::new(&call.engine, command.from, command.weeks) else { return Ok(Vec::new()) };
    let planner = Planner::for_slots(call, persona, days.start).await?;
    let places = planner.places(&days, &planner.ideas().await?, Entry::is_unwritten).await?;
    Ok(places.into_iter().map(|place| place.slot.when).collect())
}

/// A merge is settled in the editor first.
fn awaits_sign_off(post: &Post) -> bool {
    post.status == PostStatus::InReview && !post.is_signed() && post.merge.is_none()
}

async fn awaits_approval(call: &Call, post: &Post) -> Result<bool, ApiError> {
    let obstacle = obstacles(&call.engine, &[post]).await?.of_post(post.id);
    Ok(post.status.is_in_review() || obstacle.is_some_and(Obstacle::is_clients))
}

/// A post counts as scheduled only if it needs nobody's approval any more.
async fn add(call: &Call, result: &mut PlannedDraftsScheduled, post: &Post) -> Result<(), ApiError> {
    let list = if awaits_approval(call, post).await? { &mut result.in_review } else { &mut result.scheduled };
    list.push(post.id);
    Ok(())
}

/// Why this draft can't be scheduled with the `others`.
#[boxed::boxed]
async fn obstacle(
    call: &Call,
    entry: &Entry,
    view: &PlannedDraftView,
    others: &[Entry],
) -> Result<Option<(Hold, ApiError)>, ApiError> {
    // another process may be making it
    match engine_cards::reel::refuse_while_rendering(&call.engine, &[entry.post.id]).await {
        Err(error) if ReelProblem::of(&error).is_some() => return Ok(Some((Hold::Rendering, error))),
        checked => checked?,
    }
    let obstacle = obstacles(&call.engine, &[&entry.post]).await?.of_post(entry.post.id);
    if let Some(Obstacle::ClientRejected { .. }) = obstacle {
        return Ok(Some((Hold::Client, bad_request(call.engine.texts().week_plan.client_stops()))));
    }
    if let Some(reject) = refusal(call, entry.post.id, &PostsChange::MoveTo { when: entry.when() }).await? {
        return Ok(Some((Hold::Rule, reject.into())));
    }
    if let Some(contradiction) = view.contradictions.first() {
        return Ok(Some((Hold::Warning, PlanProblem::Contradiction { found: contradiction.found.clone() }.into())));
    }
    let missed = view.missed_by_edit();
    if !missed.is_empty() {
        let message = format!(
            "This draft was edited, and its text for {} has other words. Edit that too, or keep the draft as it is.",
            missed.iter().map(Network::name).collect::<Vec<_>>().join(", ")
        );
        return Ok(Some((Hold::Warning, ApiError { message, ..PlanProblem::NeedsReview.into() })));
    }
    if view.needs_review() {
        return Ok(Some((Hold::Warning, PlanProblem::NeedsReview.into())));
    }
    if view.is_starting_point() {
        return Ok(Some((Hold::StartingPoint, PlanProblem::StartingPoint.into())));
    }
    if !view.kept {
        let batch: Vec<_> = others.iter().map(|other| other.post.draft.clone()).collect();
        if let Some(error) = review_needed(&call.engine, Some(entry.post.id), &entry.post.draft, &batch).await? {
            return Ok(Some((Hold::Warning, error)));
        }
    }
    if entry.is_story() {
        let waits = stories::waits_for_post(&call.engine, entry, others).await?;
        return Ok(waits.then(|| (Hold::Rule, bad_request(call.engine.texts().week_plan.story_waits()))));
    }
    let filter = PostFilter { accounts: view.accounts.clone(), ..PostFilter::default() };
    let scheduled = call.engine.store.posts_between(view.at, plus(view.at, 60), &filter).await;
    let collides = |other: &Entry| {
        !other.is_story() && other.time.at == view.at && other.accounts().iter().any(|id| view.accounts.contains(id))
    };
    let is_taken = !scheduled.map_err(storage)?.is_empty() || others.iter().any(collides);
    Ok(is_taken.then(|| (Hold::Rule, PlanProblem::TimeTaken.into())))
}
