//! When an item's days are corrected, its parts move to their new days.

use assistant::news::Reading;
use contract::ApiError;
use contract::week_plan::{DiscardPlannedDrafts, MovePlannedDraft};
use domain::document::news::News;
use domain::id::{DocumentId, PersonaId, PostId};
use domain::mutation::When;
use domain::post::PostStatus;
use domain::promotion::{Due, Subject};
use engine_core::dispatch::Call;

use super::day_of;
use crate::planner::news_items::today;
use crate::planner::{Planner, slots, stored};

/// What has to become of a part's post.
pub(in crate::planner) struct Misplaced {
    pub post: PostId,
    pub is_scheduled: bool,
    is_untouched: bool,
    /// `None` if the part has no day any more, or its words aren't true then.
    when: Option<When>,
}

impl Misplaced {
    /// Moves its draft, or else discards an untouched one, whose part is then written again. Returns the undo.
    pub(in crate::planner) async fn follow(self, call: &Call) -> Result<Option<u64>, ApiError> {
        let Self { post, when, is_untouched, .. } = self;
        if stored::find(&call.engine, post).await?.is_none_or(|entry| !entry.is_open()) {
            return Ok(None);
        }
        Ok(match when {
            Some(when) => call.run(MovePlannedDraft { post, when }).await?.undo,
            None if is_untouched => call.run(DiscardPlannedDrafts { posts: vec![post] }).await?.undo,
            None => None,
        })
    }
}

/// The written parts of an item that don't suit the days of its `corrected` news. Drafts in the owner's words are made anew instead.
#[boxed::boxed]
pub(in crate::planner) async fn misplaced_parts(
    call: &Call,
    persona: PersonaId,
    item: DocumentId,
    corrected: &News,
) -> Result<Vec<Misplaced>, ApiError> {
    let engine = &*call.engine;
    let planner = Planner::new(call, Some(persona), &[], slots::week(engine, None)?.start).await?;
    let mut promotions = planner.promotions(today(engine)).await?;
    let subject = Subject::Item(item);
    promotions.closures.retain(|(closure, _)| *closure != subject);
    let at = promotions.all.iter().position(|one| one.subject == subject);
    let Some((mut one, promotion)) =
        at.map(|at| promotions.all.remove(at)).zip(Reading::new(corrected.clone()).promotion())
    else {
        return Ok(Vec::new());
    };
    one.promotion = promotion;
    let standing = promotions.standing(engine, &one, &planner.history);
    let mut taken = Vec::new();
    let mut misplaced = Vec::new();
    for (part, entry) in standing.posts {
        let topic = &entry.proposal.topic;
        let due = standing.dues.iter().find(|due| due.part == part);
        let is_in_place = due.is_some_and(|due| promotions.suits(due, day_of(entry)));
        if is_in_place || topic.part.is_none() || topic.is_own() || entry.post.status == PostStatus::Published {
            continue;
        }
        let usual = |due: &Due| planner.vacant_slot(due.day, entry.time.local.time(), &taken);
        let slot = due.and_then(|due| usual(due).or_else(|| planner.slot_within(due.near, Some(due.day), &taken)));
        let slot = slot.filter(|slot| entry.post.draft.days.contains(slot.day()));
        taken.extend(slot.as_ref().map(|slot| slot.at));
        misplaced.push(Misplaced {
            post: entry.post.id,
            is_scheduled: entry.post.schedule.is_some(),
            is_untouched: entry.is_untouched(),
            when: slot.map(|slot| slot.when),
        });
    }
    Ok(misplaced)
}
