//! The plan without drafts: why there are none, and the one thing to do next.

use contract::week_plan::{PlannedDraftView, Shortfall};
use ui_state::screens::week_plan::calendar::title as title_of;
use yew::prelude::*;

use crate::components::{Button, Empty, Icon, Look, Picture, To};
use crate::frame::context::{Offers, use_frame};
use crate::route::Route;
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub shortfall: Option<Shortfall>,
    /// The drafts that were just scheduled.
    pub scheduled: Vec<PlannedDraftView>,
    pub may_edit: bool,
    /// The chat is offered above, and is the better way.
    pub has_chat: bool,
    /// Plans this week (0) or the one after it (1).
    pub onplan: Callback<i32>,
}

#[component]
pub fn NoDrafts(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.week_plan;
    let offers = use_context::<Offers>().unwrap_or_default();
    let show_queues = move |_: MouseEvent| {
        offers.all().into_iter().filter(|bound| bound.cmd == Cmd::ShowQueues).take(1).for_each(|it| it.run.emit(()));
    };
    let plan = |weeks: i32| props.onplan.reform(move |_: MouseEvent| weeks);
    let (icon, title, text, actions) = match props.shortfall {
        _ if !props.scheduled.is_empty() => (
            Icon::Check,
            t.done(),
            t.done_text(),
            html! {
                <>
                    <To route={Route::Calendar} class="btn go">{ t.open_calendar() }</To>
                    <Button onclick={plan(1)}>{ t.plan_following() }</Button>
                </>
            },
        ),
        Some(Shortfall::NoFreeSlots) => (
            Icon::Queue,
            t.no_slots(),
            t.no_slots_text(),
            html! {
                <>
                    <Button id="plan-following" look={Look::Go} onclick={plan(1)}>{ t.plan_following() }</Button>
                    <Button onclick={show_queues}>{ texts.queues.title() }</Button>
                    <Button onclick={plan(0)}>{ texts.frame.retry() }</Button>
                </>
            },
        ),
        _ if props.has_chat => {
            let without =
                html! { <Button id="plan-start" onclick={plan(0)}>{ texts.week_plan.chat_without() }</Button> };
            return html! { if props.shortfall.is_none() { <div class="row plan-without">{ without }</div> } };
        }
        Some(Shortfall::NoTopics) => (
            Icon::Idea,
            t.no_topics(),
            t.no_topics_text(),
            html! {
                <>
                    <To route={Route::Facts} class="btn go">{ t.add_facts() }</To>
                    <To route={Route::Ideas} class="btn">{ t.add_ideas() }</To>
                    <Button onclick={plan(0)}>{ texts.frame.retry() }</Button>
                </>
            },
        ),
        None => (
            Icon::Sparkle,
            t.empty(),
            t.empty_text(),
            html! {
                <Button id="plan-start" look={Look::Go} icon={Icon::Sparkle} onclick={plan(0)}>{ texts.assistant.plan_week() }</Button>
            },
        ),
    };
    let week = props.scheduled.iter().map(|draft| {
        html! {
            <li>
                <To route={Route::Post { post: draft.post }} class="card stack sm">
                    if let Some(image) = &draft.image { <span class="scheduled-picture"><Picture media={image.media} alt="" /></span> }
                    <time title={clock.full(draft.at)}>{ texts.time.short_day(clock.local(draft.at).date(), clock.today()) }</time>
                    <bdi class="cut muted">{ title_of(draft) }</bdi>
                </To>
            </li>
        }
    });
    html! {
        <>
            <Empty {icon} {title} {text}>if props.may_edit { <div class="row wrap">{ actions }</div> }</Empty>
            if !props.scheduled.is_empty() { <ul class="scheduled-week">{ for week }</ul> }
        </>
    }
}
