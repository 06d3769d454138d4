//! Scheduling the weeks that are shown: what it would take, what it leaves out, and what is already scheduled.

use std::collections::BTreeSet;
use std::rc::Rc;

use contract::ApiError;
use contract::posts::SignOff;
use contract::week_plan::{PlannedDraftView, PlannedDraftsScheduled, SchedulePlannedDrafts};
use contract::week_schedule::{HeldDraft, Hold, NeedsSendoff, UnconfirmedPost, WeekSchedule};
use domain::id::{PersonaId, PostId};
use domain::mutation::When;
use ui_state::screens::week_plan::period::Period;
use yew::prelude::*;

use super::notices::summary;
use super::period::{day_of, schedule_request};
use super::tile::caption;
use crate::backend::{call, use_action, use_query};
use crate::frame::context::{Toaster, Undoable, use_frame};

impl Undoable for PlannedDraftsScheduled {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

#[derive(PartialEq)]
struct Sent {
    drafts: Vec<PlannedDraftView>,
    done: PlannedDraftsScheduled,
}

#[derive(Clone, PartialEq)]
pub struct Scheduling {
    /// The drafts that `run` would schedule.
    pub ready: Vec<PlannedDraftView>,
    pub held: Vec<(PlannedDraftView, HeldDraft)>,
    /// The drafts that are left out because somebody has asked for a change.
    pub changing: Vec<PlannedDraftView>,
    /// The planned posts that are scheduled and not yet due.
    pub scheduled: Vec<PlannedDraftView>,
    /// Those of them that wait for approval.
    pub in_review: Vec<PostId>,
    /// Those of them that were changed, and go out only after `confirm`.
    pub unconfirmed: Vec<PostId>,
    /// Those that `confirm` couldn't sign off, until they change.
    pub refused: Vec<(PlannedDraftView, ApiError)>,
    /// The slots that have no post.
    pub missing: Vec<When>,
    /// Of `ready`, and of the posts that are scheduled in any week. The soonest is first.
    pub needs_sendoff: Vec<NeedsSendoff>,
    /// Takes back the last `run`, while its posts are still scheduled.
    pub undo: Option<u64>,
    pub is_loading: bool,
    pub is_busy: bool,
    pub error: Option<ApiError>,
    pub run: Callback<()>,
    pub confirm: Callback<()>,
}

impl Scheduling {
    /// Whether this is a Story that can't be scheduled because its post waits for something.
    pub fn follows_post(&self, draft: &PlannedDraftView, held: &HeldDraft) -> bool {
        let mut drafts = self.held.iter().map(|(draft, _)| draft).chain(&self.changing);
        let waits = |post: PostId| {
            self.unconfirmed.contains(&post) || self.in_review.contains(&post) || drafts.any(|one| one.post == post)
        };
        held.hold == Hold::Rule && draft.story_of.is_some_and(waits)
    }
}

/// A post that is refused doesn't hold up the others. Returns the refused ones.
async fn sign_off(posts: Vec<UnconfirmedPost>, toaster: Toaster) -> Vec<(UnconfirmedPost, ApiError)> {
    let mut signed = Vec::new();
    let mut refusals = Vec::new();
    for UnconfirmedPost { post, read } in posts {
        match call(SignOff { post, read }).await {
            Ok(written) => signed.push(written),
            Err(error) => refusals.push((UnconfirmedPost { post, read }, error)),
        }
    }
    if !signed.is_empty() {
        let undo: Vec<u64> = signed.iter().rev().filter_map(Undoable::undo).collect();
        toaster.done_in_steps(toaster.texts.week_bar.confirmed(signed.len()), &undo);
    }
    refusals
}

/// `drafts` are the period's, by time. The `unsettled` ones are left out.
#[hook]
pub fn use_scheduling(
    persona: PersonaId,
    period: Period,
    drafts: &[PlannedDraftView],
    unsettled: &BTreeSet<PostId>,
) -> Scheduling {
    let (texts, clock, toaster) = use_frame();
    let query = use_query(schedule_request(persona, period));
    let action = use_action();
    let sent = use_state(|| None::<Rc<Sent>>);
    let refusals = use_state(Vec::<(UnconfirmedPost, ApiError)>::new);
    let week: Rc<WeekSchedule> = query.data.clone().unwrap_or_default();
    let is_draft = |post: PostId| drafts.iter().any(|draft| draft.post == post);

    let (changing, settled): (Vec<_>, Vec<_>) =
        drafts.iter().cloned().partition(|draft| unsettled.contains(&draft.post));
    let mut ready = Vec::new();
    let mut held = Vec::new();
    for draft in &settled {
        match week.held.iter().find(|held| held.post == draft.post) {
            Some(why) => held.push((draft.clone(), why.clone())),
            None if week.ready.contains(&draft.post) || !(draft.needs_review() || draft.is_starting_point()) => {
                ready.push(draft.clone())
            }
            None => {}
        }
    }

    // the two lists arrive one after the other, and a tile must not vanish in between
    let in_between = sent.iter().flat_map(|sent| &sent.drafts).filter(|draft| week.ready.contains(&draft.post));
    let mut scheduled: Vec<PlannedDraftView> = week.scheduled.iter().chain(in_between).cloned().collect();
    scheduled.retain(|post| !is_draft(post.post) && period.has(day_of(post, &clock)));
    let is_scheduled = |post: &PostId| scheduled.iter().any(|one| one.post == *post);
    let in_review = week.in_review.iter().copied().filter(is_scheduled).collect();
    let unconfirmed = week.unconfirmed.iter().map(|one| one.post).filter(is_scheduled).collect();
    let still_refused = |(one, why): &(UnconfirmedPost, ApiError)| {
        let view = scheduled.iter().find(|view| view.post == one.post && week.unconfirmed.contains(one))?;
        Some((view.clone(), why.clone()))
    };
    let refused = refusals.iter().filter_map(still_refused).collect();
    let done = sent.as_ref().map(|sent| &sent.done);
    let undo =
        done.filter(|done| done.scheduled.iter().chain(&done.in_review).all(is_scheduled)).and_then(|it| it.undo);

    let is_free = |slot: &&When| !query.previous && drafts.iter().all(|draft| draft.when.local != slot.local);
    let missing = week.missing.iter().filter(is_free).cloned().collect();
    let goes_out = |need: &&NeedsSendoff| ready.iter().chain(&week.scheduled).any(|post| post.post == need.post);
    let needs_sendoff = week.needs_sendoff.iter().filter(goes_out).copied().collect();

    let confirm = {
        let action = action.clone();
        let toaster = toaster.clone();
        let refusals = refusals.setter();
        let is_contradicted = |one: &UnconfirmedPost| {
            week.scheduled.iter().any(|view| view.post == one.post && !view.contradictions.is_empty())
        };
        let shown = week.unconfirmed.iter().copied().filter(|one| is_scheduled(&one.post));
        let (contradicted, posts): (Vec<_>, Vec<_>) = shown.partition(is_contradicted);
        Callback::from(move |()| {
            if !contradicted.is_empty() {
                toaster.complain(texts.plan_warnings.not_confirmed(contradicted.len()));
            }
            if !action.is_busy() {
                let signing = sign_off(posts.clone(), toaster.clone());
                let refusals = refusals.clone();
                action.try_spawn(async move {
                    refusals.set(signing.await);
                    Ok(())
                });
            }
        })
    };
    let run = {
        let action = action.clone();
        let sent = sent.setter();
        let drafts = settled;
        let announced: Vec<PostId> = ready.iter().map(|draft| draft.post).collect();
        Callback::from(move |()| {
            if action.is_busy() {
                return;
            }
            let toaster = toaster.clone();
            let sent = sent.clone();
            let drafts = drafts.clone();
            let announced = announced.clone();
            action.try_spawn(async move {
                let seen = caption::seen(&drafts).await?;
                let done = call(SchedulePlannedDrafts { drafts: seen }).await?;
                // the bar already names the drafts that the button didn't count
                let is_left = |post: &&PostId| !done.scheduled.contains(post) && !done.in_review.contains(post);
                let left =
                    if announced.is_empty() { done.left.len() } else { announced.iter().filter(is_left).count() };
                toaster.done(summary(done.scheduled.len(), done.in_review.len(), left, texts), &done);
                sent.set(Some(Rc::new(Sent { drafts, done })));
                Ok(())
            });
        })
    };
    Scheduling {
        ready,
        held,
        changing,
        scheduled,
        in_review,
        unconfirmed,
        refused,
        missing,
        needs_sendoff,
        undo,
        is_loading: query.data.is_none() && query.error.is_none(),
        is_busy: action.is_busy(),
        error: action.error().or(query.error.as_deref()).cloned(),
        run,
        confirm,
    }
}
