//! Step 2: gives each post a slot. This reads the calendar and reports, and the pure function [`pasted`] decides.

use std::collections::BTreeSet;
use std::sync::Arc;

use assistant::topics::Candidate;
use assistant::week::assign::{Opening, Outcome, Takes, keep_first, pasted};
use assistant::week::pasted::polishes;
use assistant::week::{Post, Source, Week};
use contract::ApiError;
use contract::week_brief::WeekImported;
use domain::days::Days;
use domain::job::{DAY_S, plus};
use engine_assistant::facts::news::{CurrentNews, business_name};
use engine_core::engine::Engine;
use jiff::ToSpan as _;
use jiff::civil::{Date, DateTime};

use super::Round;
use super::parse::Answer;
use super::parts::place_parts;
use crate::planner::news_items::{source_of, today};
use crate::planner::slots::{self, Place};
use crate::planner::stored::Entry;
use crate::planner::{AHEAD_S, Planner, notes};

/// A post whose slot is gone gets a free one within this many days of the plan's start.
const REACH_DAYS: i64 = 15;

pub(in crate::planner) struct Assigned {
    /// What the posts are checked against, without the drafts that give way.
    pub week: Arc<Week>,
    /// In the order of their times.
    pub posts: Vec<(Place, Post)>,
    /// The slots that an incomplete answer has no post for.
    pub missing: Vec<DateTime>,
}

#[boxed::boxed]
pub(in crate::planner) async fn assign(
    planner: &Planner,
    answer: &Answer,
    result: &mut WeekImported,
) -> Result<Assigned, ApiError> {
    let candidates = planner.candidates(planner.first_day()).await?;
    let items = current_items(planner).await?;
    let mut places = open_places(planner, answer, &candidates).await?;
    if let Some(asked) = &answer.asked {
        places.retain(|place| asked.admits(place));
    }
    let is_about_changes = answer.plan.is_about_changes();
    // such an answer may only add posts, and only about the owner's items
    places.retain(|place| !is_about_changes || place.entry.is_none());
    let mut others = answer.plan.posts.clone();
    let parts = place_parts(planner, answer, &mut others, &mut places).await?;
    let usual = places.clone();
    let openings: Vec<Opening<'_>> = usual.iter().map(|place| opening(planner, place)).collect();
    let mut written: Vec<&str> = planner.history.iter().filter_map(written_text).collect();
    // pasting the week again mustn't bring back what a wish has replaced
    let wished = planner.history.iter().filter(|entry| entry.is_wished());
    written.extend(wished.flat_map(|entry| &entry.planned.proposals).map(|earlier| earlier.text.as_str()));

    let (rewrites, mut offered): (Vec<Post>, Vec<Post>) =
        others.into_iter().partition(|post| rewrites_own_words(post, &openings));
    let has_stories = !planner.story_accounts().is_empty();
    let mut stories = Vec::from_iter(offered.extract_if(.., |post| has_stories && post.is_story));
    stories.retain(|post| !is_about_changes || items.iter().any(|item| post.quotes(&item.topic.source.text)));
    if let Some(count) = number_asked_for(planner, answer) {
        let is_news = |post: &Post| items.iter().any(|item| post.quotes(&item.topic.source.text));
        let in_feed = parts.posts.iter().filter(|(_, post)| !post.is_story).count();
        keep_first(
            &mut offered,
            (count * weeks_answered(answer)).saturating_sub(in_feed),
            is_news,
            &openings,
            &written,
        );
    }
    offered.retain(|post| !is_about_changes || items.iter().any(|item| post.quotes(&item.topic.source.text)));
    let mut outcomes = pasted(&offered, &openings, &written);
    if answer.asked.as_ref().is_none_or(|asked| asked.round == Round::Whole) {
        add_extra_places(planner, &offered, &items, &parts.posts, &mut outcomes, &mut places).await?;
    } else {
        // a post that is yet to arrive may name the slot that another would move to, and a correction is for one slot
        let is_placed = |(_, outcome): &(Post, Outcome)| matches!(outcome, Outcome::Placed(_));
        (offered, outcomes) = offered.into_iter().zip(outcomes).filter(is_placed).unzip();
    }
    report(&planner.call.engine, &offered, &outcomes, &places, result);
    result.notes.extend(rewrites.iter().map(|post| notes::rewrite(&planner.call.engine, post)));

    let mut replaced = Vec::from_iter(parts.posts.iter().map(|(place, _)| place.clone()));
    let mut posts = parts.posts;
    let mut missing = Vec::new();
    for (at, place) in places.iter().enumerate() {
        let taker = outcomes.iter().position(|outcome| [Outcome::Placed(at), Outcome::Moved(at)].contains(outcome));
        // the drafts that stay must not be repeated, but those of the rules give way sooner or later
        let is_by_rules = place.entry.is_some() && matches!(opening(planner, place).takes, Takes::AnyPost);
        if taker.is_some() || is_by_rules {
            replaced.push(place.clone());
        }
        if let Some(post) = taker.and_then(|taker| offered.get(taker)) {
            posts.push((place.clone(), post.clone()));
        } else if answer.plan.is_incomplete && awaits_post(answer, place) {
            missing.push(place.slot.when.local);
        }
    }
    places.extend(replaced.iter().cloned());
    for (place, post) in place_stories(planner, stories, &places, &written, result) {
        replaced.push(place.clone());
        posts.push((place, post));
    }
    posts.sort_by_key(|(place, _)| place.slot.at);
    replaced.sort_by_key(|place| place.slot.at);
    let mut week = planner.week(&replaced, candidates).await?.week;
    // a post that comes too late for its item has still quoted it
    for item in items.into_iter().chain(parts.sources) {
        if week.sources.iter().all(|known| known.topic != item.topic) {
            week.sources.push(item);
        }
    }
    Ok(Assigned { week: Arc::new(week), posts, missing })
}

/// A Story gets a time beside the `slots`, on the day that it names. It replaces an untouched one that an earlier answer planned for that day.
fn place_stories(
    planner: &Planner,
    stories: Vec<Post>,
    slots: &[Place],
    written: &[&str],
    result: &mut WeekImported,
) -> Vec<(Place, Post)> {
    let is_spare = |entry: &&Entry| {
        entry.is_story()
            && entry.is_untouched()
            && entry.proposal.topic.part.is_none()
            && entry.time.at >= planner.around
    };
    let spare = Vec::from_iter(planner.history.iter().filter(is_spare).cloned().map(Place::from));
    let openings =
        Vec::from_iter(spare.iter().map(|place| Opening { takes: Takes::NamedPost, ..opening(planner, place) }));
    let outcomes = pasted(&stories, &openings, written);
    let unclaimed = spare.iter().enumerate().filter(|(at, _)| !outcomes.contains(&Outcome::Placed(*at)));
    let mut unclaimed = Vec::from_iter(unclaimed.map(|(_, place)| place.clone()));
    let mut taken = Vec::from_iter(slots.iter().map(|place| place.slot.at));
    let mut placed = Vec::new();
    for (post, outcome) in stories.into_iter().zip(outcomes) {
        let day = post.day.unwrap_or_else(|| planner.first_day());
        let place = match outcome {
            Outcome::Unchanged => {
                result.unchanged += 1;
                continue;
            }
            Outcome::Placed(at) | Outcome::Moved(at) => spare.get(at).cloned(),
            Outcome::NoRoom => match unclaimed.iter().position(|place| place.slot.day() == day) {
                Some(at) => Some(unclaimed.remove(at)),
                None => planner.story_slot(day, post.time, &taken).map(|slot| Place { slot, entry: None }),
            },
        };
        let Some(place) = place else {
            result.notes.push(notes::left_out(&planner.call.engine, &post));
            continue;
        };
        taken.push(place.slot.at);
        placed.push((place, post));
    }
    placed
}

/// The posts a week that this answer has read in a note. Its brief had the slots of the earlier number.
fn number_asked_for(planner: &Planner, answer: &Answer) -> Option<usize> {
    let is_stored = |count: &u8| {
        planner.instructions.iter().any(|one| {
            one.sets.posts_per_week == Some(*count) && one.days.from.is_none_or(|from| from < plan_end(planner))
        })
    };
    answer.plan.items.iter().rev().filter_map(|item| item.posts_per_week).find(is_stored).map(usize::from)
}

/// How many weeks of its plan have posts in it.
fn weeks_answered(answer: &Answer) -> usize {
    let week_of = |post: &Post| Some(answer.span()?.at(post.day?).week);
    BTreeSet::from_iter(answer.plan.posts.iter().filter_map(week_of)).len().max(1)
}

/// The day after its seven days.
fn plan_end(planner: &Planner) -> Date {
    planner.first_day().saturating_add(7.days())
}

/// The owner's items that aren't over today. A piece's plan has none.
#[boxed::boxed]
async fn current_items(planner: &Planner) -> Result<Vec<Source>, ApiError> {
    let engine = &*planner.call.engine;
    let Some(persona) = planner.call.persona().filter(|_| planner.piece.is_none()) else { return Ok(Vec::new()) };
    let mut facts = engine_assistant::facts::stored(engine, persona).await?;
    let business = business_name(engine, persona).await?;
    Ok(CurrentNews::take(&mut facts, today(engine), &business).0.into_iter().map(source_of).collect())
}

/// A post about an item gets the time that it names even outside the queues. Otherwise it gets an extra time, rather than none
/// or one after the item's last day.
#[boxed::boxed]
async fn add_extra_places(
    planner: &Planner,
    posts: &[Post],
    items: &[Source],
    parts: &[(Place, Post)],
    outcomes: &mut [Outcome],
    places: &mut Vec<Place>,
) -> Result<(), ApiError> {
    let last_day = |post: &Post| {
        items.iter().filter(|item| post.quotes(&item.topic.source.text)).filter_map(|item| item.days.1).min()
    };
    let is_displaced = |outcome: Outcome| matches!(outcome, Outcome::Moved(_) | Outcome::NoRoom);
    if !posts.iter().zip(outcomes.iter()).any(|(post, outcome)| is_displaced(*outcome) && last_day(post).is_some()) {
        return Ok(());
    }
    // the plan's week may start after the item is over
    let start = slots::week(&planner.call.engine, None)?.start;
    let accounts = planner.account_ids();
    let from_now = Planner::new(&planner.call, planner.call.persona(), &accounts, start).await?;
    for (post, outcome) in posts.iter().zip(outcomes.iter_mut()) {
        let days = Days { from: None, until: last_day(post) };
        if days.is_all() || !is_displaced(*outcome) {
            continue;
        }
        let taken =
            Vec::from_iter(places.iter().chain(parts.iter().map(|(place, _)| place)).map(|place| place.slot.at));
        let wanted = post.day.filter(|day| days.contains(*day));
        let is_in_time = |place: &Place| days.contains(place.slot.day());
        let (slot, next) = match wanted.zip(post.time).and_then(|(day, time)| from_now.vacant_slot(day, time, &taken)) {
            Some(named) => (Some(named), Outcome::Placed(places.len())),
            None if matches!(*outcome, Outcome::Moved(at) if places.get(at).is_some_and(is_in_time)) => continue,
            None => (from_now.slot_within(days, wanted, &taken), Outcome::Moved(places.len())),
        };
        if let Some(slot) = slot {
            places.push(Place { slot, entry: None });
            *outcome = next;
        }
    }
    Ok(())
}

/// The free slots and the untouched drafts that the answer may fill, in the order of their times.
async fn open_places(planner: &Planner, answer: &Answer, candidates: &[Candidate]) -> Result<Vec<Place>, ApiError> {
    if planner.piece.is_some() {
        return planner.all_piece_places().await;
    }
    if let Some(asked) = &answer.asked {
        return planner.places(&asked.days, candidates, Entry::is_untouched).await;
    }
    let mut days = planner.around..plus(planner.around, REACH_DAYS * DAY_S);
    // an answer may correct an earlier week of its plan, or bring them all
    let whole = answer.span().and_then(|span| slots::between(&planner.call.engine, span.first, span.end()));
    if let Some(whole) = whole {
        days.end = days.end.max(plus(whole.end, DAY_S).min(plus(planner.around, AHEAD_S)));
    }
    let mut places = planner.places(&days, candidates, Entry::is_untouched).await?;
    if let Some(eve) = answer.eve().filter(|eve| *eve == planner.first_day()) {
        places.retain(|place| place.slot.day() > eve);
    }
    Ok(places)
}

fn opening<'a>(planner: &Planner, place: &'a Place) -> Opening<'a> {
    let entry = place.entry.as_ref();
    let is_vacant = entry.is_none_or(|entry| entry.is_unwritten() && entry.proposal.topic.idea.is_none());
    // a piece's passages count as the owner's words, but its own plan may replace them
    let takes = match place.own_words().filter(|_| planner.piece.is_none()) {
        Some(own) => Takes::PolishOf(Box::new(own)),
        None if is_vacant => Takes::AnyPost,
        None => Takes::NamedPost,
    };
    Opening { local: place.slot.when.local, written: entry.and_then(written_text), takes }
}

/// Whether it is about the owner's words in its slot, but does more than tidy them. In another slot it would repeat them,
/// maybe after the day that they announce.
fn rewrites_own_words(post: &Post, openings: &[Opening<'_>]) -> bool {
    let mut named = openings.iter().filter(|opening| post.is_for(opening.local)).peekable();
    named.peek().is_some()
        && named.all(|opening| match &opening.takes {
            Takes::PolishOf(own) => post.quotes(&own.source.text) && !polishes(post, own),
            Takes::AnyPost | Takes::NamedPost => false,
        })
}

/// What a writer proposed for this draft, unless it was discarded.
fn written_text(entry: &Entry) -> Option<&str> {
    (!entry.post.deleted && !entry.proposal.model.is_empty()).then_some(entry.proposal.text.as_str())
}

/// Whether it belongs to the answer's week or piece, and no writer has filled it.
fn awaits_post(answer: &Answer, place: &Place) -> bool {
    let belongs = match answer.piece() {
        _ if answer.asked.is_some() => true,
        Some(_) => place.entry.is_some(),
        None => answer.first_day.is_some_and(|first| place.slot.day() < first.saturating_add(7.days())),
    };
    belongs && place.entry.as_ref().is_none_or(Entry::is_unwritten)
}

/// Tells the user about each post that didn't get its slot.
fn report(engine: &Engine, posts: &[Post], outcomes: &[Outcome], places: &[Place], result: &mut WeekImported) {
    let mut other_days = 0_usize;
    let mut moved = Vec::new();
    let mut left_out = Vec::new();
    for (post, outcome) in posts.iter().zip(outcomes) {
        match *outcome {
            Outcome::Placed(_) => {}
            Outcome::Moved(at) => {
                let Some(Place { slot, .. }) = places.get(at) else { continue };
                other_days += usize::from(post.day.is_some_and(|day| day != slot.day()));
                moved.extend(notes::moved(engine, post, slot));
            }
            Outcome::Unchanged => result.unchanged += 1,
            Outcome::NoRoom => left_out.push(notes::left_out(engine, post)),
        }
    }
    let t = engine.texts().week_plan;
    result.notes.extend((other_days > 0).then(|| t.answer_moved(other_days)));
    result.notes.extend(moved);
    result.notes.extend((!left_out.is_empty()).then(|| t.answer_no_room(left_out.len())));
    result.notes.extend(left_out);
}
