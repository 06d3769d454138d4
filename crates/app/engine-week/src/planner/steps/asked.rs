//! What the steps remember about the connected writer's answer, which takes them again whenever another post has arrived.

use std::ops::Range;

use assistant::week::looks::{Picture, Remarks};
use assistant::week::{Checked, Post};
use jiff::Timestamp;

use super::store::is_stored;
use super::{CheckedPlan, Placed};
use crate::planner::compose::Composed;
use crate::planner::slots::Place;
use crate::planner::stored::Entry;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::planner) enum Round {
    /// More posts may come.
    Arriving,
    Whole,
    /// The answer to the request for the missing and the doubtful posts.
    FollowUp,
}

/// Whether a plan is stored although most of its posts fail their checks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::planner) enum Trust {
    Full,
    /// It isn't, because the model may be too small to plan.
    OnTrial,
    /// On trial, and most of its posts so far have failed.
    Lost,
}

pub(in crate::planner) struct Asked {
    pub days: Range<Timestamp>,
    pub round: Round,
    pub trust: Trust,
    /// Those that the writer was asked to fill, unless somebody has taken them over since.
    slots: Vec<Timestamp>,
    /// The latest for each slot.
    drafted: Vec<Drafted>,
}

/// A draft, and what it was made from.
struct Drafted {
    at: Timestamp,
    post: Post,
    checked: Checked,
    picture: Picture,
    /// The business's name is on the card.
    remarks: Remarks,
    composed: Composed,
}

impl Drafted {
    /// Whether the entry is this draft, and nobody has touched or moved it.
    fn is_intact(&self, entry: &Entry) -> bool {
        let Composed { draft, proposal, .. } = &self.composed;
        entry.time.at == self.at && entry.is_untouched() && is_stored(entry, draft, proposal)
    }
}

impl Asked {
    pub fn new(days: Range<Timestamp>, places: &[Place], trust: Trust) -> Self {
        let slots = places.iter().map(|place| place.slot.at).collect();
        Self { days, round: Round::Arriving, trust, slots, drafted: Vec::new() }
    }

    /// How many slots have got a post.
    pub const fn count(&self) -> usize {
        self.drafted.len()
    }

    /// Drops the `posts` whose drafts somebody has changed, moved or discarded, and gives up their slots.
    pub(super) fn leave_touched(&mut self, history: &[Entry], posts: &mut Vec<Post>) {
        for touched in self.drafted.iter().filter(|one| !history.iter().any(|entry| one.is_intact(entry))) {
            posts.retain(|post| post.text != touched.post.text);
            self.slots.retain(|at| *at != touched.at);
        }
    }

    /// Whether a post may go there. A follow-up leaves the drafts that have passed their checks.
    pub(super) fn admits(&self, place: &Place) -> bool {
        let was_asked_for = self.slots.contains(&place.slot.at);
        let Some(entry) = &place.entry else { return was_asked_for };
        match self.drafted.iter().find(|one| one.is_intact(entry)) {
            Some(own) => {
                self.round != Round::FollowUp || !(own.checked.problems.is_empty() && own.checked.lapses.is_empty())
            }
            None => was_asked_for && entry.is_unwritten(),
        }
    }

    /// Drops a follow-up's posts that would be held in place of a draft that isn't.
    pub fn keep_sound_drafts(&self, plan: &mut CheckedPlan) {
        let is_sound = |at| self.drafted.iter().any(|one| one.at == at && one.checked.problems.is_empty());
        if self.round == Round::FollowUp {
            plan.placed.retain(|one| one.checked.problems.is_empty() || !is_sound(one.place.slot.at));
        }
    }

    /// Updates the trust in the writer, and returns whether its plan is stored.
    pub fn accepts(&mut self, plan: &CheckedPlan) -> bool {
        if self.trust != Trust::Full && self.round != Round::FollowUp {
            let has_mostly_failed = 2 * plan.failures().len() > plan.placed.len();
            self.trust = if has_mostly_failed { Trust::Lost } else { Trust::OnTrial };
        }
        self.trust != Trust::Lost
    }

    /// The draft that was made from the same post before, which saves drawing it again.
    pub(super) fn draft_of(&self, placed: &Placed, picture: &Picture, remarks: &Remarks) -> Option<&Composed> {
        let earlier = self.drafted.iter().find(|one| one.at == placed.place.slot.at)?;
        let made_from = (&earlier.post, &earlier.checked, &earlier.picture, &earlier.remarks);
        (made_from == (&placed.post, &placed.checked, picture, remarks)).then_some(&earlier.composed)
    }

    pub(super) fn remember(&mut self, placed: &Placed, picture: Picture, remarks: &Remarks, composed: &Composed) {
        let at = placed.place.slot.at;
        self.drafted.retain(|earlier| earlier.at != at);
        self.drafted.push(Drafted {
            at,
            post: placed.post.clone(),
            checked: placed.checked.clone(),
            picture,
            remarks: remarks.clone(),
            composed: composed.clone(),
        });
    }
}
