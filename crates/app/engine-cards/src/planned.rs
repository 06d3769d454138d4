//! A new picture isn't an edit of a planned draft's words: the draft keeps its warnings, and the plan learns nothing from it.

use contract::ApiError;
use domain::document::chosen_picture::ChosenPicture;
use domain::document::planned_draft::{PlannedDraft, Proposal};
use domain::id::PostId;
use domain::post::{Draft, Post};
use engine_core::engine::Engine;

/// Why a post gets another picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Reason {
    /// The user chose it for this post, so no later plan may replace the post.
    Choice,
    Redraw,
    /// The plan finished its Reel. The rules refuse that if a person has touched the draft, on whichever computer.
    Plan,
    /// Its words change too, so the proposal no longer describes it.
    Words,
}

/// Whether the user chose the picture for this proposal, and not for one that it replaced.
pub fn is_chosen_for(chosen: &ChosenPicture, proposal: &Proposal) -> bool {
    chosen.text == Some(ChosenPicture::text_of(proposal))
}

#[boxed::boxed]
async fn has_chosen_picture(engine: &Engine, post: PostId, proposal: &Proposal) -> Result<bool, ApiError> {
    let chosen = engine.document::<ChosenPicture>(ChosenPicture::id_of(post)).await?;
    Ok(chosen.is_some_and(|chosen| is_chosen_for(&chosen.text, proposal)))
}

/// Adds `current` again for the `changed` draft. Of its earlier copies only the first stays: the list is short, and they would
/// push other proposals out.
fn repeated(proposals: &[Proposal], current: &Proposal, changed: &Draft) -> Vec<Proposal> {
    let is_copy = |one: &Proposal| *one == Proposal { hash: one.hash, ..current.clone() };
    let first = proposals.iter().find(|one| is_copy(one));
    let kept = proposals.iter().filter(|one| !is_copy(one) || Some(*one) == first || *one == current);
    let added = Proposal { hash: Proposal::hash_of(changed), ..current.clone() };
    kept.filter(|one| **one != added).chain([&added]).cloned().collect()
}

/// Call it before the post is changed. It does nothing unless the post is a planned draft that nobody has edited. Returns what
/// undoes it, oldest first.
pub(crate) async fn follow(
    engine: &Engine,
    post: &Post,
    changed: &Draft,
    reason: Reason,
) -> Result<Vec<u64>, ApiError> {
    let Some(stored) = engine.document::<PlannedDraft>(PlannedDraft::id(post.id)).await? else { return Ok(Vec::new()) };
    let base = &stored.text;
    let hash = Proposal::hash_of(&post.draft);
    let Some(current) = base.proposals.iter().rfind(|one| one.hash == hash) else { return Ok(Vec::new()) };
    let planned = PlannedDraft { proposals: repeated(&base.proposals, current, changed), ..base.clone() };
    let mut undo = Vec::from_iter(engine.save_document(Some(stored.id), &planned, Some(base)).await?.1);
    if reason == Reason::Choice && !has_chosen_picture(engine, post.id, current).await? {
        let blank = ChosenPicture { persona: base.persona, post: Some(post.id), text: None };
        let chosen = ChosenPicture { text: Some(ChosenPicture::text_of(current)), ..blank.clone() };
        undo.extend(engine.save_document(Some(ChosenPicture::id_of(post.id)), &chosen, Some(&blank)).await?.1);
    }
    Ok(undo)
}
