//! The week: seven days as cards, or on an hour grid. An hour grows with its posts, so they never cover each other (ADR 108).

use std::rc::Rc;

use contract::calendar::CalendarDay;
use contract::personas::PersonaView;
use domain::schedule::Fold;
use jiff::civil::{Date, Time};
use web_sys::Element;
use yew::prelude::*;

use super::campaigns::{lanes, segment};
use super::drag::{on_drop, use_hover};
use super::empty::EmptyNote;
use super::entries::{Strip, add_entry};
use super::event::use_owners;
use super::focus::{VIEW, element_id};
use super::grid::Grid;
use super::ideas::chip;
use super::month::clock_mark;
use super::use_calendar;
use super::week_cards::WeekCards;
use super::week_day::WeekDay;
use crate::frame::context::use_frame;
use crate::platform;
use crate::state::hours::{Row, rows};
use crate::state::time_format;

/// A week opens at this hour, or as early as the second one if a post is there.
const WORKING_DAY: i8 = 8;
const EARLY: i8 = 6;

const REMEMBERED: &str = "calendar-week";

/// Whether the week is an hour grid, and what changes that. The choice is remembered on this computer.
#[hook]
pub fn use_hours() -> (bool, Callback<bool>) {
    let by_hour = use_state_eq(|| platform::recall(REMEMBERED).is_some_and(|value| value == "hours"));
    let choose = use_callback(by_hour.setter(), |by_hour: bool, chosen| {
        platform::remember(REMEMBERED, if by_hour { "hours" } else { "cards" });
        chosen.set(by_hour);
    });
    (*by_hour, choose)
}

#[derive(Properties, PartialEq)]
pub struct WeekProps {
    pub grid: Grid,
    pub by_hour: bool,
    pub personas: Option<Rc<Vec<PersonaView>>>,
}

#[component]
pub fn Week(props: &WeekProps) -> Html {
    let (t, clock, _) = use_frame();
    let (grid, is_filtered) = (&props.grid, use_calendar().is_filtered());
    let days = &grid.calendar.days;
    let node = use_node_ref();
    let (by_hour, owners) = (props.by_hour, use_owners(props.personas.clone()));
    let (over, hover) = use_hover();
    let dates: Vec<Date> = days.iter().map(|day| day.day).collect();
    let hours = use_memo((dates, clock.zone.clone()), |(dates, zone)| rows(dates, zone));
    use_scrolling(&node, grid, by_hour);
    let head = |day: &CalendarDay| {
        let drop = on_drop(&grid.acts, day.day, &hover);
        html! {
            <div
                key={day.day.to_string()}
                class={classes!("week-top", (day.day == grid.today).then_some("now"), (over == Some(day.day)).then_some("over"))}
                ondragover={drop.over}
                data-day={day.day.to_string()}
                ondragleave={drop.leave}
                ondrop={drop.drop}
            >
                <div class="day-head">
                    <span>{ t.time.weekday_short(day.day) }</span>
                    <b>{ day.day.day() }</b>
                    { clock_mark(day, t) }
                    if day.post_count() > 0 && day.clock_change_min == 0 {
                        <span class="week-count cut">{ t.calendar.count(day.post_count()) }</span>
                    }
                    { add_entry(day.day, &grid.acts.pressed, t) }
                </div>
                { for lanes(&grid.calendar, day.day).into_iter().map(|campaign| segment(campaign, day.day, &grid.acts.pressed, t)) }
                { for grid.calendar.entries_on(day.day).map(|entry| html! {
                    <Strip key={format!("entry {}", entry.id)} entry={Rc::new(entry.clone())} day={day.day} pressed={grid.acts.pressed.clone()} />
                }) }
                { for grid.ideas.iter().filter(|idea| idea.day == day.day && idea.time.is_none()).map(|idea| chip(idea, &grid.acts)) }
            </div>
        }
    };
    let label = |row: &Row| {
        html! {
            <span data-hour={row.hour.to_string()}>
                { time_format::show(Time::new(row.hour, 0, 0, 0).unwrap_or_default()) }
                if row.fold == Fold::Second { <b>{ t.calendar.hour_again() }</b> }
            </span>
        }
    };
    let is_empty = days.iter().all(|day| day.post_count() == 0);
    html! {
        <div class={classes!("week-grid", (!by_hour).then_some("of-cards"))} ref={node}>
            <div class="week-head">
                if by_hour { <span /> }
                { for days.iter().map(head) }
                if is_empty && !is_filtered { <p class="week-hint sm muted">{ if by_hour { t.calendar.week_empty() } else { t.calendar.week_drop() } }</p> }
            </div>
            if by_hour {
                // without posts nothing in it takes the focus, and the keyboard must still be able to scroll
                <div class="week-hours" role="group" aria-label={t.calendar.week()} tabindex={is_empty.then_some("0")}>
                    <div class="week-times" aria-hidden="true">{ for hours.iter().map(label) }</div>
                    { for days.iter().map(|day| html! {
                        <WeekDay
                            key={day.day.to_string()}
                            day={day.clone()}
                            rows={hours.clone()}
                            ideas={grid.ideas_on(day.day)}
                            pending={grid.pending.filter(|at| clock.local(*at).date() == day.day)}
                            marks={grid.marks.among(&day.lines)}
                            acts={grid.acts.clone()}
                            owners={owners.clone()}
                        />
                    }) }
                </div>
            } else {
                <WeekCards grid={grid.clone()} owners={owners.clone()} {over} hover={hover.clone()} />
            }
            if is_filtered { <EmptyNote grid={grid.clone()} /> }
        </div>
    }
}

/// Opens each week at the working day, and keeps the current post in view when it is moved.
#[hook]
fn use_scrolling(node: &NodeRef, grid: &Grid, by_hour: bool) {
    let (_, clock, _) = use_frame();
    let lines = || grid.calendar.days.iter().flat_map(|day| &day.lines);
    let hours = lines().filter_map(|line| Some(clock.local(line.due_at?).hour()));
    let first_hour = hours.filter(|hour| *hour >= EARLY).fold(WORKING_DAY, i8::min);
    let week = (grid.calendar.days.first().map(|day| day.day), by_hour);
    let current = lines().find(|line| Some(line.post) == grid.marks.selected).map(|line| (line.post, line.due_at));
    let last = use_mut_ref(|| None);
    {
        let node = node.clone();
        use_effect_with((week, current), move |&(week, current)| {
            let before = last.replace(Some((week, current)));
            let is_new = before.is_none_or(|(shown, _)| shown != week);
            if is_new && let Some(grid) = node.cast::<Element>() {
                scroll_to_hour(&grid, first_hour);
            }
            // not when another post is selected: that may be a press, and the post must stay below the pointer
            let is_moved =
                before.and_then(|(_, current)| current).map(|(post, _)| post) == current.map(|(post, _)| post);
            let element = current.and_then(|(post, _)| platform::document()?.get_element_by_id(&element_id(post)));
            if let Some(element) = element.filter(|_| is_new || is_moved) {
                platform::scroll_near(&element);
            }
        });
    }
    {
        let node = node.clone();
        use_effect_with((week, grid.pending), move |_| {
            let placeholder = node.cast::<Element>().and_then(|grid| grid.query_selector(".ev.pending").ok()?);
            placeholder.iter().for_each(platform::scroll_near);
        });
    }
}

/// The views share what scrolls, and the one after a week starts at the top.
#[hook]
pub fn use_top_after_week(is_week: bool) {
    let was_week = use_mut_ref(|| is_week).replace(is_week);
    // while rendering: once the page has changed, scrolling would lay out the week again just before it goes
    if was_week
        && !is_week
        && let Some(scroller) = platform::document().and_then(|page| page.get_element_by_id(VIEW))
    {
        scroller.set_scroll_top(0);
    }
}

/// Cards have no hours, and start at the top.
fn scroll_to_hour(grid: &Element, hour: i8) -> Option<()> {
    let top = |selector: &str| Some(grid.query_selector(selector).ok()??.get_bounding_client_rect().top());
    #[expect(clippy::cast_possible_truncation, reason = "pixels of a page")]
    let pixels =
        top(&format!("[data-hour='{hour}']")).zip(top(".week-hours")).map_or(0, |(row, first)| (row - first) as i32);
    grid.parent_element()?.set_scroll_top(pixels);
    Some(())
}
