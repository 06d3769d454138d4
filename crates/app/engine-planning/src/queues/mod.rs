use std::collections::{BTreeMap, BTreeSet};

use contract::many::{Left, PostsChanged};
use contract::posts::Filter;
use contract::program::Saved;
use contract::queues::{
    DeleteQueue, FreeSlot, ListQueues, NextSlots, QueuePost, QueuePosts, QueueSaved, Queued, SaveQueue,
};
use contract::{ApiError, BadInput};
use domain::days::Days;
use domain::id::{AccountId, PersonaId, QueueId};
use domain::job::{DAY_S, plus};
use domain::mutation::{PostsChange, When};
use domain::post::Post;
use domain::queue::Queue;
use domain::reject::Field;
use domain::{Key, Mutation, Record, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use jiff::Timestamp;
use store::{PostFilter, PostRow};

use crate::posts::many::{change, refusal};
use crate::posts::reading::PLANNED;

/// A time that is so near is not offered: the post could not be made ready, and nobody would look at it once more.
const LEAD_S: i64 = 5 * 60;
/// How far ahead a free time is looked for, in steps that grow: the next one is nearly always within the first.
const LOOK_DAYS: [i64; 3] = [14, 90, 366];

#[handler]
async fn list_queues(call: &Call, _: ListQueues) -> Result<Vec<Queue>, ApiError> {
    call.queues().await
}

#[handler]
async fn save_queue(call: &Call, command: SaveQueue) -> Result<QueueSaved, ApiError> {
    let text = command.text;
    let (queue, mutation) = match command.queue {
        Some(queue) => (queue, Mutation::EditQueue { queue, text, base: command.base }),
        None => {
            let queue = QueueId::new(call.engine.fresh_id()?);
            (queue, Mutation::AddQueue { queue, text })
        }
    };
    let done = call.engine.mutate(mutation).await?;
    match call.engine.record(Key::Queue(queue)).await? {
        Record::Queue(queue) => Ok(QueueSaved { queue, undo: done.undo() }),
        _ => Err(Reject::NotFound.into()),
    }
}

#[handler]
async fn delete_queue(call: &Call, command: DeleteQueue) -> Result<Saved, ApiError> {
    let done = call.engine.mutate(Mutation::DeleteQueue { queue: command.queue }).await?;
    Ok(Saved { undo: done.undo() })
}

#[handler]
async fn next_slots(call: &Call, command: NextSlots) -> Result<Vec<FreeSlot>, ApiError> {
    let limit = usize::try_from(command.limit.clamp(1, 20)).unwrap_or(1);
    next_slots(call, None, command.persona, &command.accounts, Days::ALL, limit).await
}

fn no_free_time(days: Days) -> ApiError {
    if days.is_all() { BadInput::NoFreeTime.into() } else { Reject::OutsideDays { days }.into() }
}

#[handler]
async fn queue_post(call: &Call, command: QueuePost) -> Result<Queued, ApiError> {
    let QueuePost { post, read, queue } = command;
    let current = call.engine.post(post).await?;
    engine_delivery::replaced::refuse_post(&call.engine, post).await?;
    // two posts at once: the second one looks after the first one has its time
    let _alone = call.engine.queueing.lock().await;
    let days = current.draft.days;
    let found = next_slots(call, queue, current.draft.persona, &accounts(&current), days, 1).await?.pop();
    let slot = found.ok_or_else(|| no_free_time(days))?;
    let (when, keys) = (slot.when.clone(), call.engine.fresh_keys(1)?);
    let written = call.write(post, Mutation::SchedulePost { post, read, seen: None, when, keys }).await?;
    Ok(Queued { written, slot })
}

#[handler]
async fn queue_posts(call: &Call, command: QueuePosts) -> Result<PostsChanged, ApiError> {
    let posts = command.posts;
    if posts.len() > PostsChange::POSTS_MAX {
        let (measured, limit) = (posts.len() as u64, PostsChange::POSTS_MAX as u64);
        return Err(Reject::TooLong { field: Field::Posts, measured, limit }.into());
    }
    let _alone = call.engine.queueing.lock().await;
    let (queues, now) = (call.queues().await?, call.engine.now());
    let [.., days] = LOOK_DAYS;
    let mut free = free_between(&call.engine, &queues, plus(now, LEAD_S), plus(now, days * DAY_S)).await?;
    let (mut times, mut left) = (BTreeMap::new(), Vec::new());
    let known = call.engine.store.posts(&posts).await.map_err(storage)?;
    let personas = call.engine.store.personas().await.map_err(storage)?;
    for id in posts {
        let Some(post) = known.get(&id) else { continue };
        if post.deleted || post.schedule.is_some() || times.contains_key(&id) {
            continue;
        }
        let accounts = accounts(post);
        let takes = |queue: &&Queue| queue.takes(post.draft.persona, &accounts);
        let taking: BTreeSet<QueueId> = queues.iter().filter(takes).map(|queue| queue.id).collect();
        let fits = |slot: &&FreeSlot| taking.contains(&slot.queue) && post.draft.days.contains(slot.when.local.date());
        let why = match free.iter().find(fits).cloned() {
            // what cannot be scheduled leaves its time to the next one
            Some(slot) => match refusal(call, id, &PostsChange::MoveTo { when: slot.when.clone() }).await? {
                None => {
                    let is_filled = |queue: &&Queue| queue.is_filled_by(post.draft.persona, &accounts, &personas);
                    let filled: BTreeSet<QueueId> = queues.iter().filter(is_filled).map(|queue| queue.id).collect();
                    free.retain(|other| minute(other.at) != minute(slot.at) || !filled.contains(&other.queue));
                    times.insert(id, slot.when);
                    continue;
                }
                Some(why) => ApiError::from(why),
            },
            None => no_free_time(post.draft.days),
        };
        left.push(Left { post: id, title: post.draft.shown_title(), why });
    }
    if let (true, Some(first)) = (times.is_empty(), left.first()) {
        return Err(first.why.clone());
    }
    let answer = change(call, times.keys().copied().collect(), PostsChange::MoveEach { times }).await?;
    left.extend(answer.left);
    left.truncate(PostsChanged::LEFT_MAX);
    Ok(PostsChanged { left, ..answer })
}

fn accounts(post: &Post) -> Vec<AccountId> {
    post.draft.targets.iter().map(|target| target.account).collect()
}

async fn next_slots(
    call: &Call,
    only: Option<QueueId>,
    persona: Option<PersonaId>,
    accounts: &[AccountId],
    within: Days,
    limit: usize,
) -> Result<Vec<FreeSlot>, ApiError> {
    let mut queues = call.queues().await?;
    queues.retain(|queue| only.is_none_or(|only| queue.id == only) && queue.takes(persona, accounts));
    if queues.is_empty() {
        return Ok(Vec::new());
    }
    let (now, mut found) = (call.engine.now(), Vec::new());
    let mut from = plus(now, LEAD_S);
    for days in LOOK_DAYS {
        let to = plus(now, days * DAY_S);
        let free = free_between(&call.engine, &queues, from, to).await?;
        found.extend(free.into_iter().filter(|slot| within.contains(slot.when.local.date())));
        if found.len() >= limit {
            break;
        }
        from = to;
    }
    found.truncate(limit);
    Ok(found)
}

/// The free times that a calendar shows from `from` to `to`: those of queues whose posts would pass the filter. `rows` is
/// everything that stands there, if that is known.
pub(crate) async fn free_in_calendar(
    call: &Call,
    filter: &Filter,
    rows: Option<&[PostRow]>,
    from: Timestamp,
    to: Timestamp,
) -> Result<Vec<FreeSlot>, ApiError> {
    let from = from.max(plus(call.engine.now(), LEAD_S));
    // a free time says nothing and is in no state
    if from >= to || !filter.text.trim().is_empty() || !filter.statuses.is_empty() {
        return Ok(Vec::new());
    }
    let mut queues = call.queues().await?;
    queues.retain(|Queue { text, .. }| {
        (filter.personas.is_empty() || text.persona.is_some_and(|persona| filter.personas.contains(&persona)))
            && (filter.accounts.is_empty() || text.accounts.iter().any(|account| filter.accounts.contains(account)))
    });
    match rows {
        Some(rows) if !queues.is_empty() => free(&call.engine, &queues, rows, from, to).await,
        _ => free_between(&call.engine, &queues, from, to).await,
    }
}

/// The free times of these queues from now on, by time.
pub async fn free_until(engine: &Engine, queues: &[Queue], until: Timestamp) -> Result<Vec<FreeSlot>, ApiError> {
    free_between(engine, queues, plus(engine.now(), LEAD_S), until).await
}

async fn free_between(
    engine: &Engine,
    queues: &[Queue],
    from: Timestamp,
    to: Timestamp,
) -> Result<Vec<FreeSlot>, ApiError> {
    if queues.is_empty() || from >= to {
        return Ok(Vec::new());
    }
    let planned = PostFilter { statuses: PLANNED.to_vec(), ..PostFilter::default() };
    let rows = engine.store.posts_between(minute(from), to, &planned).await.map_err(storage)?;
    free(engine, queues, &rows, from, to).await
}

/// The slots of these queues from `from` to `to` that none of these posts fills, by time.
async fn free(
    engine: &Engine,
    queues: &[Queue],
    rows: &[PostRow],
    from: Timestamp,
    to: Timestamp,
) -> Result<Vec<FreeSlot>, ApiError> {
    let personas = engine.store.personas().await.map_err(storage)?;
    let mut standing = BTreeMap::<Timestamp, Vec<&PostRow>>::new();
    for (due, row) in rows.iter().filter_map(|row| Some((row.due_at?, row))) {
        standing.entry(minute(due)).or_default().push(row);
    }
    let mut slots = Vec::new();
    for queue in queues {
        let taken = |at: Timestamp| {
            let here = standing.get(&minute(at)).into_iter().flatten();
            here.into_iter().any(|row| queue.is_filled_by(row.persona, &row.accounts, &personas))
        };
        slots.extend(queue.times(from, to).into_iter().filter(|time| !taken(time.at)).map(|time| FreeSlot {
            queue: queue.id,
            name: queue.text.name.clone(),
            persona: queue.text.persona,
            accounts: queue.text.accounts.clone(),
            at: time.at,
            when: When { local: time.local, zone: time.zone, fold: time.fold },
        }));
    }
    slots.sort_by_key(|slot| slot.at);
    Ok(slots)
}

/// The minute that an instant lies in: posts and times of queues meet by it.
fn minute(at: Timestamp) -> Timestamp {
    Timestamp::from_second(at.as_second().div_euclid(60) * 60).unwrap_or(at)
}
