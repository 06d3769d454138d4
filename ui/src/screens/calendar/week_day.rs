//! One day of the week's hour grid: its posts and free slots at their times, and what a click or a drop there means.

use std::rc::Rc;

use contract::analytics::ExternalPost;
use contract::calendar::CalendarDay;
use contract::ideas::DatedIdea;
use contract::posts::PostLine;
use contract::queues::FreeSlot;
use domain::schedule::Fold;
use jiff::Timestamp;
use web_sys::Element;
use yew::prelude::*;

use super::event::{Event, Owners, pending};
use super::external::External;
use super::free::Free;
use super::grid::{Acts, Marks};
use super::ideas::{chip, time_of};
use crate::frame::context::{Clock, use_frame};
use crate::state::current::Place;
use crate::state::hours::{Row, minute_at};

/// Minutes that a drop and a click snap to.
const DROP_STEP: i8 = 15;
const CLICK_STEP: i8 = 30;

#[derive(Properties, PartialEq)]
pub struct WeekDayProps {
    pub day: CalendarDay,
    pub rows: Rc<Vec<Row>>,
    pub ideas: Vec<DatedIdea>,
    pub pending: Option<Timestamp>,
    pub marks: Marks,
    pub acts: Rc<Acts>,
    pub owners: Rc<Owners>,
}

enum Item<'a> {
    Post(&'a PostLine),
    External(&'a ExternalPost),
    Slot(&'a FreeSlot),
    Idea(&'a DatedIdea),
    /// The post that is being written in the panel.
    Pending(Timestamp),
    Now,
}

/// The time below the pointer.
#[derive(Clone, Copy, PartialEq)]
struct Aim {
    row: Row,
    minute: i8,
    at: Timestamp,
}

#[component]
pub fn WeekDay(props: &WeekDayProps) -> Html {
    let (t, clock, _) = use_frame();
    let aim = use_state_eq(|| None::<Aim>);
    {
        let focus = props.acts.focus.clone();
        use_effect(move || focus.settle());
    }
    {
        // a post may have come to lie under the marker while the pointer stood still
        let aim = aim.setter();
        use_effect_with((props.day.day, props.day.lines.len(), props.pending), move |_| aim.set(None));
    }
    let (date, is_today) = (props.day.day, props.day.day == clock.today());
    let posts = props.day.lines.iter().filter_map(|line| Some((line.due_at?, Item::Post(line))));
    let external = props.day.external.iter().map(|post| (post.published_at, Item::External(post)));
    let slots =
        props.day.free.iter().filter(|slot| Some(slot.at) != props.pending).map(|slot| (slot.at, Item::Slot(slot)));
    let ideas = props.ideas.iter().filter_map(|idea| Some((time_of(idea, &clock)?, Item::Idea(idea))));
    let others = ideas.chain(props.pending.map(|at| (at, Item::Pending(at))));
    let mut items: Vec<_> =
        posts.chain(external).chain(slots).chain(others).chain(is_today.then_some((clock.now, Item::Now))).collect();
    items.sort_by_key(|(at, _)| *at);
    let items: Vec<_> = items.into_iter().map(|(at, item)| (Row::of(at, &clock.zone), item)).collect();

    let aimed = {
        let (rows, zone) = (props.rows.clone(), clock.zone.clone());
        move |event: &MouseEvent, step: i8| {
            let cell = event.target_dyn_into::<Element>()?.closest(".hour").ok()??;
            let row = *rows.get(cell.get_attribute("data-row")?.parse::<usize>().ok()?)?;
            let bounds = cell.get_bounding_client_rect();
            let minute = minute_at((f64::from(event.client_y()) - bounds.top()) / bounds.height(), step);
            Some(Aim { row, minute, at: row.at(date, minute, &zone)? })
        }
    };
    // where a click would begin a post
    let vacant = {
        let (aimed, now) = (aimed.clone(), clock.now);
        move |event: &MouseEvent| {
            let is_taken = event.target_dyn_into::<Element>()?.closest(".ev, .strip").ok()?.is_some();
            aimed(event, CLICK_STEP).filter(|aim| !is_taken && aim.at > now)
        }
    };
    let onmousemove = {
        let (vacant, aim) = (vacant.clone(), aim.setter());
        move |event: MouseEvent| aim.set(vacant(&event))
    };
    let onclick = {
        let (acts, marker) = (props.acts.clone(), aim.setter());
        move |event: MouseEvent| {
            if let Some(aim) = vacant(&event) {
                marker.set(None);
                acts.write_at.emit(aim.at);
            }
        }
    };
    let ondragover = {
        let (aimed, aim) = (aimed.clone(), aim.setter());
        move |event: DragEvent| {
            let target = aimed(&event, DROP_STEP);
            if target.is_some() {
                event.prevent_default();
            }
            aim.set(target);
        }
    };
    let ondrop = {
        let (acts, aim) = (props.acts.clone(), aim.setter());
        move |event: DragEvent| {
            event.prevent_default();
            aim.set(None);
            if let Some(target) = aimed(&event, DROP_STEP) {
                acts.dropped.emit((event, date, Some(target.at)));
            }
        }
    };
    let leave = aim.setter().to_callback();

    let cell = |(index, row): (usize, &Row)| {
        let end = row.end(date, &clock.zone);
        let mut before = 0;
        let mut inside = Vec::new();
        for ((_, minute), item) in items.iter().filter(|((of, _), _)| of == row) {
            inside.push(gap(before, *minute));
            inside.push(show(props, item, &clock));
            before = *minute;
        }
        if !inside.is_empty() {
            inside.push(gap(before, 60));
        }
        html! {
            <div
                class={classes!("hour", end.is_none().then_some("void"), end.is_some_and(|end| end < clock.now).then_some("past"))}
                data-row={index.to_string()}
                title={(end.is_none() && row.fold == Fold::First).then_some(t.calendar.hour_skipped())}
            >
                { for inside }
                if let Some(aim) = (*aim).filter(|aim| aim.row == *row) {
                    <span class="hour-aim" data-minute={aim.minute.to_string()} aria-hidden="true">{ clock.time(aim.at) }</span>
                }
            </div>
        }
    };
    html! {
        <section
            class="week-column"
            data-day={date.to_string()}
            data-at={aim.map(|aim| aim.at.to_string())}
            aria-label={t.calendar.day_posts(&t.time.long_day(date, clock.today()), props.day.post_count())}
            aria-current={is_today.then_some("date")}
            onmouseleave={leave.reform(|_: MouseEvent| None)}
            ondragleave={leave.reform(|_: DragEvent| None)}
            {onmousemove}
            {onclick}
            {ondragover}
            {ondrop}
        >
            { for props.rows.iter().enumerate().map(cell) }
        </section>
    }
}

/// The gaps of an hour share its spare height by the time between their neighbours, counted in steps of five minutes.
fn gap(from: i8, to: i8) -> Html {
    html! { <i class="hour-gap" data-steps={(to / 5 - from / 5).to_string()} /> }
}

fn show(props: &WeekDayProps, item: &Item<'_>, clock: &Clock) -> Html {
    let line = match item {
        Item::Now => return html! { <i class="now-line" /> },
        Item::Slot(slot) => return html! { <Free slot={(*slot).clone()} start={props.acts.start.clone()} /> },
        Item::Idea(idea) => return chip(idea, &props.acts),
        Item::Pending(at) => return pending(*at, clock),
        Item::External(post) => return html! { <External post={(*post).clone()} as_card=true /> },
        Item::Post(line) => *line,
    };
    html! {
        <Event
            line={line.clone()}
            place={Place { post: line.post, day: Some(props.day.day) }}
            mark={props.marks.of(line.post)}
            acts={props.acts.clone()}
            client={props.marks.icon(line.post)}
            owner={props.owners.of(line)}
        />
    }
}
