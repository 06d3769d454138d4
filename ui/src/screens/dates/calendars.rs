//! The calendars, each with its state and its coming events.

use contract::dates::{CalendarSaved, CalendarView, DeleteCalendar, EventTime, EventView, RefreshCalendar, TickEvent};
use domain::id::{DocumentId, PersonaId};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::import::Import;
use super::report::Report;
use crate::backend::{call, use_action};
use crate::components::{Button, Icon, IconButton, Look, Notice, NoticeTone};
use crate::frame::context::{Clock, use_frame};

const SHOWN_FIRST: usize = 8;
const SHOWN_NEXT: usize = 50;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub calendars: Vec<CalendarView>,
    pub may: bool,
}

#[component]
pub fn Calendars(props: &Props) -> Html {
    let ((texts, ..), persona, may) = (use_frame(), props.persona, props.may);
    let report = use_state_eq(|| None::<CalendarSaved>);
    let cards = props.calendars.iter().filter_map(|calendar| {
        calendar.id.map(|id| html! { <Card key={id.to_string()} {id} {persona} calendar={calendar.clone()} {may} /> })
    });
    html! {
        <>
            <p class="sm muted">{ texts.dates.events_hint() }</p>
            <>{ for cards }</>
            if may { <Import {persona} ondone={report.setter().to_callback().reform(Some)} /> }
            <Report saved={(*report).clone()} onclose={report.setter().to_callback().reform(|()| None)} />
        </>
    }
}

#[derive(Properties, PartialEq)]
struct CardProps {
    id: DocumentId,
    persona: PersonaId,
    calendar: CalendarView,
    may: bool,
}

fn row(event: &EventView, clock: &Clock, may: bool, tick: &Callback<(String, bool)>) -> Html {
    let (t, id) = (clock.texts.dates, event.id.clone());
    let day = |day| clock.texts.time.short_day(day, clock.today());
    let hour = |time: &EventTime| time.start.map(|start| crate::state::time::time(time.day.to_datetime(start)));
    let (next, change) = (event.times.first(), event.changes.first());
    let details = [
        next.and_then(|time| time.title.clone()),
        event.former_title.as_ref().map(|title| t.renamed_from(title)),
        next.and_then(hour),
        next.and_then(|time| time.last_day).map(|last| t.until(&day(last))),
        Some(next.and_then(|time| time.place.as_ref()).unwrap_or(&event.place).clone())
            .filter(|place| !place.is_empty()),
        (event.times.len() > 1).then(|| t.more_dates(event.times.len() - 1)),
    ];
    let changed = change.map(|change| match &change.to {
        _ if next.is_none() => t.cancelled().to_owned(),
        Some(to) => t.moved_from(
            &hour(&change.from).filter(|_| to.day == change.from.day).unwrap_or_else(|| day(change.from.day)),
        ),
        None => t.cancelled_on(&day(change.from.day)),
    });
    let onchange =
        tick.reform(move |event: Event| (id.clone(), event.target_unchecked_into::<HtmlInputElement>().checked()));
    html! {
        <li key={event.id.clone()} class="row">
            <label class="row grow">
                <input type="checkbox" checked={event.ticked} disabled={!may || next.is_none()} {onchange} />
                <span class="date-day sm muted">{ next.or(change.map(|change| &change.from)).map(|time| day(time.day)).unwrap_or_default() }</span>
                <span class="grow">
                    <bdi>{ &event.title }</bdi>
                    <span class="date-details xs muted cut">{ details.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</span>
                </span>
                if let Some(changed) = changed { <span class="tag">{ changed }</span> }
            </label>
        </li>
    }
}

#[component]
fn Card(props: &CardProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, view, calendar) = (texts.dates, &props.calendar, props.id);
    let (shown, replaces, checking) = (use_state_eq(|| SHOWN_FIRST), use_state_eq(|| false), use_action());
    let more = use_callback((shown.setter(), *shown), |_: MouseEvent, (shown, count)| shown.set(count + SHOWN_NEXT));
    let (replace, is_replacing, is_checking) = (replaces.setter().to_callback(), *replaces, checking.is_busy());
    let report = use_state_eq(|| None::<CalendarSaved>);
    let replaced = {
        let replace = replace.clone();
        let report = report.setter();
        Callback::from(move |saved| {
            replace.emit(false);
            report.set(Some(saved));
        })
    };
    let tick = {
        let toaster = toaster.clone();
        Callback::from(move |(event, ticked)| toaster.run_quietly(TickEvent { calendar, event, ticked: Some(ticked) }))
    };
    // a failure comes back as the calendar's problem
    let refresh = move |_: MouseEvent| checking.spawn(async move { drop(call(RefreshCalendar { calendar }).await) });
    let remove = move |_: MouseEvent| {
        let toaster = toaster.clone();
        spawn_local(async move {
            match call(DeleteCalendar { calendar }).await {
                Ok(saved) => toaster.done_in_steps(t.removed(&saved.calendar.name), &saved.undo),
                Err(error) => toaster.fail(&error),
            }
        });
    };
    let state = [
        (view.source != view.name).then(|| view.source.clone()),
        Some(if is_checking {
            t.reading().to_owned()
        } else {
            t.updated(&clock.relative(view.read_at.min(clock.now)))
        }),
        Some(t.until(&texts.time.date(view.until))),
        (view.zone != clock.zone_name.as_str()).then(|| view.zone.clone()),
    ];
    html! {
        <section class="card stack date-calendar">
            <div class="row">
                <div class="grow">
                    <h3 class="cut"><bdi>{ &view.name }</bdi></h3>
                    <p class="xs muted">{ state.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</p>
                </div>
                if props.may {
                    if view.checked_here { <IconButton icon={Icon::Refresh} label={t.check_now()} onclick={refresh} /> }
                    <IconButton icon={Icon::Compose} label={t.replace()} pressed={is_replacing} onclick={replace.reform(move |_: MouseEvent| !is_replacing)} />
                    <IconButton icon={Icon::Trash} label={t.remove(&view.name)} onclick={remove} />
                }
            </div>
            if let Some(problem) = &view.problem { <Notice tone={NoticeTone::Warn}>{ format!("{problem} {}", t.last_copy()) }</Notice> }
            if view.unreadable > 0 {
                <Notice tone={NoticeTone::Warn}>
                    <p>{ t.unreadable(view.unreadable) }</p>
                    if !view.unreadable_titles.is_empty() { <p dir="auto">{ view.unreadable_titles.join(" · ") }</p> }
                </Notice>
            }
            if view.subscribed && !view.checked_here { <p class="sm muted">{ t.elsewhere() }</p> }
            if is_replacing { <Import persona={props.persona} {calendar} ondone={replaced} /> }
            <Report saved={(*report).clone()} onclose={report.setter().to_callback().reform(|()| None)} />
            if view.events.is_empty() { <p class="muted">{ t.no_events() }</p> }
            <ul class="date-list">{ for view.events.iter().take(*shown).map(|event| row(event, &clock, props.may, &tick)) }</ul>
            if view.events.len() > *shown { <Button look={Look::Quiet} onclick={more}>{ t.show_more() }</Button> }
        </section>
    }
}
