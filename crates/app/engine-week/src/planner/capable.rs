//! Has the chosen model plan from the brief. [`Conversation`] does the talking.

use std::sync::Arc;

use assistant::week::looks::Remarks;
use assistant::week::{Plan, Post, Week, assign, follow_up};
use contract::ApiError;
use contract::week_brief::WeekImported;
use contract::week_plan::ShortContext;
use engine_assistant::ai::conversation::Conversation;
use engine_assistant::ai::model::Model;
use engine_core::blocking::blocking;

use super::Planner;
use super::brief::numbers;
use super::news_import::store_items;
use super::slots::Place;
use super::steps::{CheckedPlan, check};

/// Tokens of one post in an answer, with room to spare.
const POST_TOKENS: u32 = 650;
/// Bytes of notes whose items take as many tokens as a post.
const NOTES_PER_POST: usize = 400;
/// A brief has no room for more.
const NOTE_BYTES_MAX: usize = 12_000;

impl Planner {
    /// Asks for a post in each place, and once more for those that are missing or doubtful. `None` if the model isn't capable.
    #[boxed::boxed]
    pub(super) async fn ask_for_plan(
        &self,
        model: &Model,
        week: Week,
        places: &[Place],
        short_context: &mut Option<ShortContext>,
    ) -> Result<Option<CheckedPlan>, ApiError> {
        if week.sources.is_empty() && week.notes.is_empty() {
            return Ok(None);
        }
        let mut week = Arc::new(week);
        let shared = Arc::clone(&week);
        let brief = blocking(move || shared.brief()).await?;
        let notes = week.notes.iter().map(|note| note.text.len()).sum::<usize>().min(NOTE_BYTES_MAX);
        let size = places.len() + 1 + notes.div_ceil(NOTES_PER_POST);
        let answer_tokens = POST_TOKENS.saturating_mul(u32::try_from(size).unwrap_or(u32::MAX));
        let mut conversation = match Conversation::prepare(&self.call.engine, model, brief, answer_tokens).await? {
            Ok(conversation) => conversation,
            Err(short) => {
                *short_context = Some(short);
                return Ok(None);
            }
        };
        let contact_sheet = engine_cards::contact_sheet(&self.call, numbers(&week)).await?;
        let Some(answer) = conversation.first_answer(contact_sheet).await? else { return Ok(None) };

        let plan = read(answer).await?;
        let mut stored = WeekImported::default();
        if let Some(persona) = self.call.persona() {
            let items = store_items(&self.call, persona, &plan.items, &mut stored).await?;
            Arc::make_mut(&mut week).sources.extend(items.sources);
        }
        let places = self.with_extra_places(places, &week, &plan.posts);
        let places = places.as_slice();
        let first = check(week, Remarks::of(&plan), in_places(plan.posts, places)).await?;
        let failed = first.failures();
        let has_mostly_failed = 2 * failed.len() > first.placed.len();
        let is_empty = first.placed.is_empty() && stored.items.is_empty() && !places.is_empty();
        if is_empty || (model.local && has_mostly_failed) {
            conversation.give_up();
            return Ok(None);
        }

        let is_missing = |place: &&Place| plan.is_incomplete && first.post_in(place).is_none();
        let missing: Vec<_> = places.iter().filter(is_missing).map(|place| place.slot.when.local).collect();
        let Some(request) = follow_up(&first.week.code, &missing, &failed) else { return Ok(Some(first)) };
        let Some(answer) = conversation.follow_up(request).await else { return Ok(Some(first)) };
        let Ok(second) = read(answer).await else { return Ok(Some(first)) };
        let posts = corrected(&first, second.posts, places);
        check(first.week, first.remarks, posts).await.map(Some)
    }

    /// The `places`, and those of the week's extra slots that a post names, in order.
    fn with_extra_places(&self, places: &[Place], week: &Week, posts: &[Post]) -> Vec<Place> {
        let mut extra = self.urgent_slots(places);
        extra.retain(|slot| {
            week.extra_slots.contains(&slot.when.local) && posts.iter().any(|post| post.is_for(slot.when.local))
        });
        let mut all = places.to_vec();
        all.extend(extra.into_iter().map(|slot| Place { slot, entry: None }));
        all.sort_by_key(|place| place.slot.at);
        all
    }
}

/// An unreadable answer is a plan without posts.
async fn read(answer: String) -> Result<Plan, ApiError> {
    blocking(move || Plan::read(&answer).unwrap_or_default()).await
}

fn in_places(posts: Vec<Post>, places: &[Place]) -> Vec<(Place, Post)> {
    let slots: Vec<_> = places.iter().map(|place| place.slot.when.local).collect();
    let filled = places.iter().zip(assign::requested(posts, &slots));
    filled.filter_map(|(place, post)| Some((place.clone(), post?))).collect()
}

/// The first answer's posts, with the second answer's for those that were missing or doubtful.
fn corrected(first: &CheckedPlan, mut second: Vec<Post>, places: &[Place]) -> Vec<(Place, Post)> {
    let mut posts = Vec::new();
    for place in places {
        let earlier = first.post_in(place);
        let has_passed = earlier.is_some_and(|one| one.checked.problems.is_empty());
        let correction = if has_passed { None } else { assign::take_for(&mut second, place.slot.when.local) };
        let post = correction.or_else(|| earlier.map(|one| one.post.clone()));
        posts.extend(post.map(|post| (place.clone(), post)));
    }
    posts
}
