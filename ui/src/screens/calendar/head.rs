use jiff::civil::Date;
use yew::prelude::*;

use super::use_calendar;
use crate::components::{Bar, Button, Glyph, Icon, IconButton, Look, Segmented};
use crate::frame::context::{Clock, use_frame};
use crate::platform;
use crate::screens::client_review::ClientButton;
use crate::screens::settings::{ZoneChoice, use_settings};
use crate::screens::week_plan::PlanWeekButton;
use crate::state::calendar::{Action, CalendarState, View};
use crate::state::keys::Cmd;
use crate::state::month::week_start;
use crate::state::time::city;

/// Which days, in which form.
#[component]
pub fn Head() -> Html {
    let (t, clock, _) = use_frame();
    let state = use_calendar();
    let today = clock.today();
    let (from, to) = match state.view {
        View::Month => (state.day(today).first_of_month(), state.day(today).last_of_month()),
        _ => state.range(today),
    };
    let ahead = (state.view != View::Drafts && from > today).then(|| (week_start(from), to));
    let step = |by: i32| {
        let state = state.dispatcher();
        Callback::from(move |_: MouseEvent| state.dispatch(Action::Step { by, today }))
    };
    let to_today = {
        let state = state.dispatcher();
        Callback::from(move |_: MouseEvent| state.dispatch(Action::Today))
    };
    let show = {
        let state = state.dispatcher();
        Callback::from(move |key: AttrValue| state.dispatch(Action::Show(View::of(&key))))
    };
    let texts = [t.calendar.month(), t.calendar.week(), t.calendar.list(), t.calendar.drafts()];
    // the way to all drafts is under Unscheduled
    let views =
        View::ALL.into_iter().zip(texts).filter(|(view, _)| *view != View::Drafts || state.view == View::Drafts);
    let options = views.map(|(view, text)| (view.key().into(), text.into())).collect::<Vec<_>>();
    html! {
        <Bar title={title(&state, &clock, today)} beside={html! { <Zone /> }}>
            if state.view != View::Drafts {
                <div class="row calendar-steps">
                    <IconButton icon={Icon::Left} label={t.calendar.earlier()} onclick={step(-1)} />
                    <Button keys={Cmd::CalendarToday} onclick={to_today}>{ t.calendar.today() }</Button>
                    <IconButton icon={Icon::Right} label={t.calendar.later()} onclick={step(1)} />
                </div>
            }
            <Segmented label={t.calendar.form()} {options} value={state.view.key()} onchange={show} />
            <ClientButton {from} {to} />
            <PlanWeekButton {ahead} />
        </Bar>
    }
}

/// The button that tells the zone, and the field that takes its place.
const ZONE: &str = "calendar-zone";
const ZONE_FIELD: &str = "calendar-zone-field";

/// By whose clock everything stands here, and a way to another one's. The list of all zones is made for whoever asks for it.
#[component]
fn Zone() -> Html {
    let (t, clock, _) = use_frame();
    let (settings, change) = use_settings();
    let choosing = use_state_eq(|| false);
    if !*choosing {
        let choosing = choosing.setter();
        let onclick = move |_: MouseEvent| {
            choosing.set(true);
            platform::focus_when_drawn(ZONE_FIELD);
        };
        let title = AttrValue::from(format!("{}: {}", t.frame.zone_label(), clock.zone_name));
        return html! { <Button id={ZONE} look={Look::Quiet} {title} {onclick}>{ city(&clock.zone_name) }<Glyph icon={Icon::Down} /></Button> };
    }
    let close = {
        let choosing = choosing.setter();
        Callback::from(move |()| {
            choosing.set(false);
            platform::focus_when_drawn(ZONE);
        })
    };
    let onchange = {
        let close = close.clone();
        Callback::from(move |zone: AttrValue| {
            change.set(|settings| settings.zone = zone.to_string());
            close.emit(());
        })
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            close.emit(());
        }
    };
    html! { <div class="calendar-zone" {onkeydown}><ZoneChoice id={ZONE_FIELD} value={settings.zone.clone()} {onchange} /></div> }
}

fn title(state: &CalendarState, clock: &Clock, today: Date) -> String {
    let words = &clock.texts.time;
    let (from, to) = state.range(today);
    match state.view {
        View::Month => words.month_title(state.day(today)),
        View::Week => words.days(from, to),
        View::List => format!("{} – {}", words.month_title(from), words.month_title(to)),
        View::Drafts => clock.texts.calendar.drafts().to_owned(),
    }
}
