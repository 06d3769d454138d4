//! What the screens read.

use std::collections::BTreeMap;

use contract::calendar::{Calendar, CalendarDay, GetCalendar};
use contract::posts::{
    CountPosts, DayCount, Filter, FindPosts, GetToday, Hit, Label, ListLabels, ListPosts, Page, SnippetPart, Today,
};
use contract::{ApiError, Code};
use domain::account::Health;
use domain::entry::Entry;
use domain::job::JobState;
use domain::planning::is_displaced;
use domain::post::PostStatus;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{internal, storage};
use engine_core::lines::line;
use engine_delivery::publisher::overdue::commands::trouble_and_late;
use engine_delivery::series::commands::halted_series;
use engine_metrics::search::external_posts;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};
use store::{Cursor, FoundPost, Order, PostFilter};

use super::upcoming::blocked;
use crate::campaigns::campaigns_between;
use crate::entries::entries_between;
use crate::queues::free_in_calendar;

const DRAFTS_SHOWN: u32 = 5;
/// Among this many of the newest drafts, those that lost their slot to a colleague are shown too.
const DISPLACED_AMONG: u32 = 100;
const WAITING_SHOWN: u32 = 50;
const HELD_SHOWN: u32 = 50;
const DAYS_MAX: i32 = 366;
/// Free times of queues are shown in months and weeks, not in longer lists.
const SLOT_DAYS_MAX: i32 = 45;
/// What has a time.
pub(crate) const PLANNED: [PostStatus; 11] = [
    PostStatus::Scheduled,
    PostStatus::Held,
    PostStatus::InReview,
    PostStatus::ChangesRequested,
    PostStatus::Rejected,
    PostStatus::Publishing,
    PostStatus::Published,
    PostStatus::YourTurn,
    PostStatus::Unsure,
    PostStatus::Missed,
    PostStatus::Failed,
];

pub(crate) fn filter(call: &Call, filter: Filter) -> PostFilter {
    let text = Some(filter.text).filter(|text| !text.trim().is_empty());
    PostFilter {
        text,
        statuses: filter.statuses,
        personas: filter.personas,
        accounts: filter.accounts,
        labels: filter.labels,
        audiences: filter.audiences,
        ..call.post_filter()
    }
}

fn time_zone(call: &Call) -> Result<(String, TimeZone), ApiError> {
    let zone = call.engine.zone();
    let tz = TimeZone::get(&zone).map_err(|error| internal(&error))?;
    Ok((zone, tz))
}

async fn first(call: &Call, filter: &PostFilter, order: Order, limit: u32) -> Result<Vec<store::PostRow>, ApiError> {
    let page = call.engine.store.posts_page(filter, order, None, limit).await;
    Ok(page.map_err(storage)?.rows)
}

/// How many posts went out on each of the seven days up to today.
async fn published(call: &Call, today: Date, tz: &TimeZone) -> Result<Vec<DayCount>, ApiError> {
    let day = |back: i64| today.checked_sub(Span::new().days(back)).map_err(|error| internal(&error));
    let (start, end) = (midnight(day(6)?, tz)?, midnight(next_day(today)?, tz)?);
    let times = if call.persona().is_some() {
        let filter = PostFilter { statuses: vec![PostStatus::Published], ..call.post_filter() };
        let rows = call.engine.store.posts_between(start, end, &filter).await;
        rows.map(|rows| rows.iter().filter(|row| row.id.is_original()).filter_map(|row| row.due_at).collect())
    } else {
        call.engine.store.due_times(PostStatus::Published, start, end).await
    };
    let mut times = times.map_err(storage)?;
    // a post also went out if it reached only some of its accounts, or was deleted afterwards
    let partly = PLANNED.into_iter().filter(|status| *status != PostStatus::Published).collect();
    for (statuses, deleted) in [(partly, false), (PLANNED.to_vec(), true)] {
        let (store, filter) = (&call.engine.store, PostFilter { statuses, deleted, ..call.post_filter() });
        for rows in store.posts_between(start, end, &filter).await.map_err(storage)?.chunks(1_000) {
            let ids: Vec<_> = rows.iter().map(|row| row.id).collect();
            let mut jobs = store.jobs_of_posts(&ids).await.map_err(storage)?;
            jobs.retain(|job| job.post.is_original() && (job.state == JobState::Published || job.remote().is_some()));
            let sent = rows.iter().filter(|row| jobs.iter().any(|job| job.post == row.id));
            times.extend(sent.filter_map(|row| row.due_at));
        }
    }
    let mut counts = BTreeMap::<Date, u32>::new();
    for at in times {
        *counts.entry(tz.to_datetime(at).date()).or_default() += 1;
    }
    let count = |day: Date| DayCount { day, posts: counts.get(&day).copied().unwrap_or(0) };
    (0..7).rev().map(|back| Ok(count(day(back)?))).collect()
}

/// Midnight of a local day.
fn midnight(day: Date, tz: &TimeZone) -> Result<Timestamp, ApiError> {
    Ok(day.to_zoned_datetime(tz.clone()).map_err(|error| internal(&error))?.timestamp())
}

fn next_day(day: Date) -> Result<Date, ApiError> {
    day.tomorrow().map_err(|_| ApiError::new(Code::BadRequest, "This date is out of range."))
}

#[handler]
async fn get_today(call: &Call, _: GetToday) -> Result<Today, ApiError> {
    let store = &call.engine.store;
    let (_, tz) = time_zone(call)?;
    let now = call.engine.now();
    let today = tz.to_datetime(now).date();
    let (start, end) = (midnight(today, &tz)?, midnight(next_day(today)?, &tz)?);
    let accounts = call.engine.accounts().await?;
    let of_day = PostFilter { statuses: PLANNED.to_vec(), ..call.post_filter() };
    let going_out = store.posts_between(start, end, &of_day).await.map_err(storage)?;
    let later = PostFilter {
        statuses: vec![PostStatus::Scheduled, PostStatus::InReview, PostStatus::ChangesRequested],
        from: Some(end.max(now)),
        ..call.post_filter()
    };
    let next = first(call, &later, Order::DueFirst, 1).await?.pop();
    let in_review = vec![PostStatus::InReview, PostStatus::ChangesRequested, PostStatus::Rejected];
    let waiting = PostFilter { statuses: in_review, ..call.post_filter() };
    let waiting = first(call, &waiting, Order::DueFirst, WAITING_SHOWN).await?;
    let held = PostFilter { statuses: vec![PostStatus::Held], ..call.post_filter() };
    let held_count = store.posts_count(&held).await.map_err(storage)?;
    let held = match held_count {
        0 => Vec::new(),
        _ => first(call, &held, Order::DueFirst, HELD_SHOWN).await?,
    };
    let drafts = PostFilter { statuses: vec![PostStatus::Draft], ..call.post_filter() };
    let draft_count = store.posts_count(&drafts).await.map_err(storage)?;
    let among = if call.engine.team.is_some() { DISPLACED_AMONG } else { DRAFTS_SHOWN };
    let drafts = (0..).zip(first(call, &drafts, Order::Changed, among).await?);
    let drafts = drafts.filter(|(at, row)| *at < DRAFTS_SHOWN || is_displaced(row.id)).map(|(_, row)| row).collect();
    let published = published(call, today, &tz).await?;
    let beside = call.engine.beside(&accounts).await?;
    let lines = |rows: Vec<store::PostRow>| rows.into_iter().map(|row| line(row, &beside)).collect();
    let (trouble, late) = trouble_and_late(call).await?;
    Ok(Today {
        trouble,
        late,
        next: next.map(|row| line(row, &beside)),
        blocked: blocked(call, &accounts).await?,
        going_out: lines(going_out),
        waiting: lines(waiting),
        held: lines(held),
        held_count: u32::try_from(held_count).unwrap_or(u32::MAX),
        drafts: lines(drafts),
        draft_count: u32::try_from(draft_count).unwrap_or(u32::MAX),
        accounts: accounts
            .values()
            .filter(|account| !account.removed && account.health != Health::Healthy && call.has_account(account.id))
            .cloned()
            .collect(),
        halted: halted_series(call).await?,
        published,
    })
}

#[handler]
async fn list_labels(call: &Call, command: ListLabels) -> Result<Vec<Label>, ApiError> {
    let known = match call.persona().filter(|_| command.posts.is_empty()) {
        Some(persona) => call.engine.store.owned_labels(persona).await,
        None => call.engine.store.labels(&command.posts).await,
    };
    let known = known.map_err(storage)?;
    let mut labels: Vec<Label> = known.into_iter().map(|(name, posts)| Label { name, posts }).collect();
    labels.sort_by_key(|label| std::cmp::Reverse(label.posts));
    Ok(labels)
}

#[handler]
async fn count_posts(call: &Call, _: CountPosts) -> Result<BTreeMap<PostStatus, u64>, ApiError> {
    let counts = match call.persona() {
        Some(persona) => call.engine.store.owned_by_status(persona).await,
        None => call.engine.store.counts_by_status().await,
    };
    counts.map_err(storage)
}

#[handler]
async fn list_posts(call: &Call, command: ListPosts) -> Result<Page, ApiError> {
    let bad = || ApiError::new(Code::BadRequest, "This page cursor is not valid for this list.");
    let after: Option<Cursor> = command.after.map(|text| text.parse()).transpose().map_err(|_| bad())?;
    let filter = filter(call, command.filter);
    let store = &call.engine.store;
    let limit = command.limit.clamp(1, 200);
    let page = store.posts_page(&filter, Order::Changed, after, limit).await.map_err(storage)?;
    let total = store.posts_count(&filter).await.map_err(storage)?;
    let accounts = call.engine.accounts().await?;
    let beside = call.engine.beside(&accounts).await?;
    let lines = page.rows.into_iter().map(|row| line(row, &beside)).collect();
    Ok(Page { lines, next: page.next.map(|cursor| cursor.to_string()), total })
}

#[handler]
async fn find_posts(call: &Call, command: FindPosts) -> Result<Vec<Hit>, ApiError> {
    let limit = command.limit.clamp(1, 50);
    let found = call.engine.store.posts_found_for(call.persona(), &command.text, limit).await;
    let found = found.map_err(storage)?;
    let accounts = call.engine.accounts().await?;
    let beside = call.engine.beside(&accounts).await?;
    let hits = found.into_iter().map(|FoundPost { mut row, in_title }| {
        let snippet = if in_title { Vec::new() } else { std::mem::take(&mut row.snippet) };
        let snippet = snippet.into_iter().map(|part| SnippetPart { text: part.text, hit: part.hit }).collect();
        Hit { line: line(row, &beside), snippet }
    });
    Ok(hits.collect())
}

#[handler]
async fn get_calendar(call: &Call, command: GetCalendar) -> Result<Calendar, ApiError> {
    let GetCalendar { from, to, filter: wanted } = command;
    let days = to.since(from).map_err(|error| internal(&error))?.get_days();
    if !(0..DAYS_MAX).contains(&days) {
        return Err(ApiError::new(Code::BadRequest, "The date range must be between one day and one year."));
    }
    let (zone, tz) = time_zone(call)?;
    let accounts = call.engine.accounts().await?;
    let (start, end) = (midnight(from, &tz)?, midnight(next_day(to)?, &tz)?);
    let rows = call.engine.store.posts_between(start, end, &filter(call, wanted.clone())).await.map_err(storage)?;
    let free = if days < SLOT_DAYS_MAX {
        let everything = (wanted == Filter::default() && call.persona().is_none()).then_some(rows.as_slice());
        free_in_calendar(call, &wanted, everything, start, end).await?
    } else {
        Vec::new()
    };
    let beside = call.engine.beside(&accounts).await?;
    let (mut rows, mut free) = (rows.into_iter().peekable(), free.into_iter().peekable());
    let mut external = external_posts(&call.engine, &wanted, (start, end), u32::MAX).await?;
    external.retain(|post| call.has_account(post.account));
    let mut external = external.into_iter().rev().peekable();
    let mut calendar = Vec::new();
    let mut day = from;
    while day <= to {
        let tomorrow = next_day(day)?;
        let ends = midnight(tomorrow, &tz)?;
        let mut lines = Vec::new();
        while let Some(row) = rows.next_if(|row| row.due_at.is_some_and(|due| due < ends)) {
            lines.push(line(row, &beside));
        }
        let free = std::iter::from_fn(|| free.next_if(|slot| slot.at < ends)).collect();
        let external = std::iter::from_fn(|| external.next_if(|post| post.published_at < ends)).collect();
        let before = tz.to_offset(midnight(day, &tz)?).seconds();
        let clock_change_min = (tz.to_offset(ends).seconds() - before) / 60;
        calendar.push(CalendarDay { day, lines, external, free, clock_change_min });
        day = tomorrow;
    }
    let mut entries = entries_between(call, from, to).await?;
    // whoever looks for words does not look for other entries
    let words = wanted.text.to_lowercase();
    entries.retain(|Entry { text, .. }| {
        let said = format!("{} {}", text.title, text.note).to_lowercase();
        words.split_whitespace().all(|word| said.contains(word))
    });
    let campaigns = campaigns_between(call, from, to, &wanted).await?;
    Ok(Calendar { zone, days: calendar, entries, campaigns })
}
