//! A planned draft that a person has touched is theirs, whatever a computer that didn't know of it has done to its slot.

use super::{Decided, View};
use crate::hash::ContentHash;
use crate::mutation::Since;
use crate::planning::SlotDraft;
use crate::post::{Draft, Post};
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
