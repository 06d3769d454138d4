//! A planned draft that a person has touched is theirs, whatever a computer that didn't know of it has done to its slot.

use super::clients::written;
use super::{Decided, View};
use crate::document::reserved_draft::ReservedDraft;
use crate::hash::ContentHash;
use crate::mutation::{Mutation, Since};
use crate::planning::SlotDraft;
use crate::post::{Draft, Post};
use crate::record::Key;
use crate::reject::Reject;

/// `None` for any other post, and in an earlier release's log.
fn slot_draft(view: View<'_>, post: &Post) -> Decided<Option<SlotDraft>> {
    if !post.id.is_from_plan() || !view.is_after_0_5() || planted!(SlotsAreNotGuarded) {
        return Ok(None);
    }
    view.need(SlotDraft::keys(post))?;
    Ok(Some(SlotDraft::read(post, |key| view.whole().find(key).ok().flatten())))
}

/// Refuses a plan's text in place of a reserved draft, and an edit that would merge two different drafts.
pub(super) fn check_edit(view: View<'_>, old: &Post, read: u32, draft: &Draft, since: &Since) -> Decided<()> {
    let is_exact = since.saves == 0;
    if !is_exact && old.draft == since.base {
        return Ok(());
    }
    let Some(slot) = slot_draft(view, old)? else { return Ok(()) };
    let is_refused = if is_exact {
        slot.is_reserved() && slot.is_replaced_by(draft)
    } else {
        !slot.is_version_of(&since.base) || (slot.is_replaced_by(draft) && !slot.is_version_of(draft))
    };
    if is_refused { Err(Reject::Stale { read, current: old.version }.into()) } else { Ok(()) }
}

/// A deletion names what was `seen` only if that wasn't reserved. It must not take a person's or a writer's draft unseen.
pub(super) fn check_deletion(view: View<'_>, old: &Post, seen: Option<ContentHash>) -> Decided<()> {
    let Some(seen) = seen else { return Ok(()) };
    let Some(slot) = slot_draft(view, old)? else { return Ok(()) };
    let is_refused = slot.is_reserved() || (slot.is_worth_keeping() && seen != old.seen());
    if is_refused { Err(Reject::NotAsRead.into()) } else { Ok(()) }
}

/// Reserves a planned draft after a person's action that leaves no trace in the post.
pub(super) fn follow(view: View<'_>, mutation: &Mutation) -> Decided {
    let (Mutation::AddComment { post, .. } | Mutation::RestorePost { post, as_draft: true, .. }) = mutation else {
        return Ok(Vec::new());
    };
    let view = view.whole();
    let id = ReservedDraft::id_of(*post);
    if !post.is_from_plan() || !view.is_after_0_5() || view.find(Key::Document(id))?.is_some() {
        return Ok(Vec::new());
    }
    let Some(persona) = view.post(*post)?.draft.persona else { return Ok(Vec::new()) };
    Ok(vec![written(view, id, &ReservedDraft { persona: Some(persona), post: Some(*post) })?])
}
