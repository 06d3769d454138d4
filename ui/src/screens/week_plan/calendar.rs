//! Planned drafts in the calendar and in the editor, where they have a time although they aren't scheduled.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use contract::calendar::Calendar;
use contract::posts::{Filter, PostLine};
use contract::week_plan::{ListPlannedDrafts, MovePlannedDraft, PlannedDrafts};
use domain::id::PostId;
use domain::mutation::PostsChange;
use domain::mutation::When;
use domain::schedule::Schedule;
use gloo_timers::future::TimeoutFuture;
use jiff::Timestamp;
pub use ui_state::screens::week_plan::calendar::is_planned;
use ui_state::screens::week_plan::calendar::with_drafts;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{Query, use_query};
use crate::frame::context::{Clock, Toaster, use_clock, use_frame};
use crate::frame::moves::before_move;
use crate::later::{AHEAD_MS, Later, Part, load};
use crate::parts::Group;
use crate::screens::compose::desk::wish_for;

thread_local! {
    /// The times that the editor was last told. Telling it again would replace a time that the user has chosen since.
    static TOLD: RefCell<BTreeMap<PostId, Timestamp>> = RefCell::default();
}

fn when(at: Timestamp, zone: &str) -> Option<When> {
    let Schedule { local, zone, fold, .. } = Schedule::at_instant(at, zone).ok()?;
    Some(When { local, zone, fold })
}

/// The chosen persona's planned drafts. The editor then proposes their times, wherever it opens one.
#[hook]
pub(super) fn use_planned_drafts() -> Query<PlannedDrafts> {
    let planned = use_query(ListPlannedDrafts::default());
    for draft in planned.data.iter().flat_map(|planned| &planned.drafts) {
        if TOLD.with_borrow_mut(|told| told.insert(draft.post, draft.at)) != Some(draft.at) {
            wish_for(draft.post, draft.when.clone());
        }
    }
    planned
}

#[hook]
pub fn use_with_planned(calendar: Query<Calendar>, filter: &Filter) -> Query<Calendar> {
    let (planned, zone) = (use_planned_drafts().data, use_clock().zone);
    let planned = planned.filter(|planned| !planned.drafts.is_empty());
    let data =
        use_memo((calendar.clone(), planned, filter.clone(), zone), |(calendar, planned, filter, zone)| {
            match (&calendar.data, planned) {
                (Some(data), Some(planned)) => Some(Rc::new(with_drafts(data, &planned.drafts, filter, zone))),
                (data, _) => data.clone(),
            }
        });
    Query { data: (*data).clone(), ..calendar }
}

/// Loads the plan's code and answers, once there are drafts to review. Draws nothing.
#[component]
pub fn PlanAhead() -> Html {
    let has_drafts = use_planned_drafts().data.is_some_and(|planned| !planned.drafts.is_empty());
    let is_fetching = use_state_eq(|| false);
    let set_fetching = is_fetching.setter();
    use_effect_with(has_drafts, move |has_drafts| {
        if *has_drafts {
            spawn_local(async move {
                TimeoutFuture::new(AHEAD_MS).await;
                set_fetching.set(load(Group::Plan).await);
            });
        }
    });
    let ondone = is_fetching.setter().to_callback().reform(|()| false);
    html! { if *is_fetching { <Later part={Part::PlanAnswers(ondone)} wanted=false /> } }
}

/// Moves a planned draft without scheduling it.
pub fn move_planned(line: &PostLine, to: Timestamp, toaster: &Toaster, clock: &Clock) {
    let t = clock.texts;
    match when(to, line.zone.as_deref().unwrap_or(&clock.zone_name)).filter(|_| to > clock.now) {
        Some(when) => {
            let post = line.post;
            let said = t.calendar.moved(&line.title, &clock.moment(to));
            let toaster = toaster.clone();
            before_move(vec![post], PostsChange::MoveTo { when: when.clone() }, move |is_wanted| {
                if is_wanted {
                    toaster.run(MovePlannedDraft { post, when }, said);
                }
            });
        }
        None => toaster.point_out(t.planner.time_passed()),
    }
}

/// Stores the time that the user chooses for a planned draft in the side panel.
#[hook]
pub fn use_chosen_time(chosen: Option<(PostId, Timestamp)>) {
    let (_, clock, toaster) = use_frame();
    let planned = use_planned_drafts().data;
    use_effect_with(chosen, move |chosen| {
        let Some((post, at)) = *chosen else { return };
        let draft = planned.iter().flat_map(|planned| &planned.drafts).find(|draft| draft.post == post);
        let moved = draft.filter(|draft| draft.at != at && at > clock.now);
        if let Some(when) = moved.and_then(|draft| when(at, &draft.when.zone)) {
            toaster.run_quietly(MovePlannedDraft { post, when });
        }
    });
}
