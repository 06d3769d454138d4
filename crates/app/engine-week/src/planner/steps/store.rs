//! Step 5: saves each draft, unless somebody has touched its place meanwhile.

use assistant::week::findings;
use contract::ApiError;
use contract::week_brief::WeekImported;
use domain::Reject;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::planned_draft::Proposal;
use domain::id::PostId;
use domain::post::Draft;

use super::Placed;
use super::design::DesignedPlan;
use crate::planner::compose::Composed;
use crate::planner::findings::Findings;
use crate::planner::slots::Place;
use crate::planner::stored::Entry;
use crate::planner::{Planner, notes};

/// The drafts get `label`. Returns the new ones that suit a Reel.
#[boxed::boxed]
pub(in crate::planner) async fn store(
    planner: &Planner,
    designed: DesignedPlan,
    label: Option<&str>,
    result: &mut WeekImported,
) -> Result<Vec<PostId>, ApiError> {
    let engine = &*planner.call.engine;
    let DesignedPlan { plan, drafts } = designed;
    let mut for_reels = Vec::new();
    for (Placed { place, post, checked }, composed) in plan.placed.iter().zip(drafts) {
        let Composed { mut draft, proposal, note, suits_reel } = composed;
        draft.labels.extend(label.map(str::to_owned));
        let poll_note = notes::unused_poll(engine, post, &draft, &plan.week.accounts);
        let is_doubtful = !proposal.problems.is_empty();
        let text = ChosenPicture::text_of(&proposal);
        let Some(id) = save(planner, place, draft, proposal, result).await? else {
            result.notes.push(notes::left_out(engine, post));
            continue;
        };
        let findings = Findings { persona: planner.call.persona(), post: id, proposal: text };
        // Z starts from the newest change, and undoes the whole import only if that is a part of it
        result.undo.splice(0..0, findings.add(engine, findings::of(checked).to_vec()).await?);
        for_reels.extend((suits_reel && result.added.contains(&id)).then_some(id));
        result.doubtful.extend(is_doubtful.then_some(id));
        result.notes.extend(note);
        result.notes.extend(poll_note);
        result.notes.extend(notes::other_zone(engine, post, &place.slot));
        result.notes.extend(notes::marks(engine, post, &checked.marks));
    }
    planner.keep_preferences(&plan.remarks.preferences, result).await?;
    Ok(for_reels)
}

/// Whether the entry is this draft already, or the Reel that was made from it.
pub(super) fn is_stored(entry: &Entry, draft: &Draft, proposal: &Proposal) -> bool {
    let files = draft.images();
    let is_its_reel = entry.reel.as_ref().is_some_and(|reel| {
        let was_proposed = entry.planned.proposals.iter().any(|earlier| earlier.hash == proposal.hash);
        was_proposed
            && entry.proposal.text == proposal.text
            && reel.replaced.iter().all(|image| files.contains(&image.media))
    });
    (entry.proposal.hash == proposal.hash || is_its_reel) && entry.proposal.problems == proposal.problems
}

/// Counts the draft as added or unchanged. `None` if somebody else changed its place first.
async fn save(
    planner: &Planner,
    place: &Place,
    draft: Draft,
    proposal: Proposal,
    result: &mut WeekImported,
) -> Result<Option<PostId>, ApiError> {
    if let Some(entry) = &place.entry
        && is_stored(entry, &draft, &proposal)
    {
        result.unchanged += 1;
        return Ok(Some(entry.post.id));
    }
    match planner.put(place, (draft, proposal)).await {
        Ok((post, undo)) => {
            result.added.push(post);
            result.undo.splice(0..0, undo.into_iter().rev());
            Ok(Some(post))
        }
        Err(error) => match error.reject.as_deref() {
            Some(Reject::Stale { .. } | Reject::NotFound | Reject::Exists) => Ok(None),
            _ => Err(error),
        },
    }
}
