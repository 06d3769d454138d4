//! A persona's dates: the holidays that count, and its calendars. The week's plan and the calendar open them.

mod calendars;
mod holidays;
mod import;
mod report;

use std::rc::Rc;

use contract::dates::GetDates;
use contract::personas::ListPersonas;
use domain::entry::{Entry, EntryKind};
use domain::id::PersonaId;
use yew::prelude::*;

use self::calendars::Calendars;
use self::holidays::Holidays;
use crate::backend::{use_query, use_query_if};
use crate::components::{Button, Dialog, Look, Segmented, Select, Skeleton, view};
use crate::frame::context::use_frame;
use crate::frame::persona::use_persona;
use crate::frame::team::use_team;
use crate::i18n::use_texts;
use crate::later::OnDemand;
use crate::screens::week_plan::PromotionHint;

#[derive(Properties, Clone, PartialEq)]
pub struct DatesDialogProps {
    /// By default, the one in the switcher. For all personas, the dialog has a list.
    #[prop_or_default]
    pub persona: Option<PersonaId>,
    /// Starts with the calendars instead of the holidays.
    #[prop_or_default]
    pub events: bool,
    pub onclose: Callback<()>,
}

pub type DatesDialog = OnDemand<LoadedDatesDialog>;

#[component]
pub fn LoadedDatesDialog(props: &DatesDialogProps) -> Html {
    let (texts, switched, picked) = (use_texts(), use_persona(), use_state_eq(|| None::<PersonaId>));
    let (t, personas, shows_events) = (texts.dates, use_query(ListPersonas {}).data, use_state_eq(|| props.events));
    let may = use_team().is_none_or(|team| team.role.may_manage_personas());
    let all = || personas.iter().flat_map(|list| list.iter()).map(|view| &view.persona);
    let fixed = props.persona.or(switched);
    let request = GetDates { persona: fixed.or(*picked).or(all().next().map(|first| first.id)) };
    let persona = request.persona;
    let dates = use_query_if(persona.map(|_| request));
    let pick = use_callback(picked.setter(), |id: AttrValue, picked| picked.set(id.parse().ok()));
    let switch = use_callback(shows_events.setter(), |tab: AttrValue, shows| shows.set(tab == "events"));
    let options: Vec<(AttrValue, AttrValue)> =
        all().map(|one| (one.id.to_string().into(), one.text.name.clone().into())).collect();
    let tabs: Vec<(AttrValue, AttrValue)> =
        vec![("holidays".into(), t.holidays().into()), ("events".into(), t.events().into())];
    let footer = html! { <Button id="close-dates" onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.done() }</Button> };
    html! {
        <Dialog open=true title={t.title()} wide=true onclose={props.onclose.clone()} {footer}>
            if let Some(persona) = persona {
                <div class="dates">
                    <div class="row wrap dates-bar">
                        <Segmented label={t.title()} options={tabs} value={if *shows_events { "events" } else { "holidays" }} onchange={switch} />
                        if fixed.is_none() && options.len() > 1 {
                            <div><Select id="dates-persona" label={t.persona()} {options} value={persona.to_string()} onchange={pick} /></div>
                        }
                    </div>
                    if !may { <p class="muted">{ t.read_only() }</p> }
                    { view(&dates, html! { <Skeleton /> }, |dates| match *shows_events {
                        true => html! { <Calendars key={persona.to_string()} {persona} calendars={dates.calendars.clone()} {may} /> },
                        false => html! { <Holidays {persona} country={dates.country.clone()} holidays={dates.holidays.clone()} {may} /> },
                    }) }
                    if may && !*shows_events { <PromotionHint persona={Some(persona)} onleave={props.onclose.clone()} /> }
                </div>
            } else if personas.is_some() {
                <p>{ t.no_persona() }</p>
            }
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
pub struct DateNoteProps {
    pub entry: Rc<Entry>,
    pub onclose: Callback<()>,
}

/// A holiday or an event in the calendar, which can't be edited there.
#[component]
pub fn DateNote(props: &DateNoteProps) -> Html {
    let ((texts, clock, _), shows_all) = (use_frame(), use_state_eq(|| false));
    let show_all = use_callback(shows_all.setter(), |_: MouseEvent, shows| shows.set(true));
    let (text, onclose) = (&props.entry.text, props.onclose.clone());
    let events = text.kind != EntryKind::Holiday;
    if *shows_all {
        return html! { <DatesDialog persona={props.entry.owners.personas.first().copied()} {events} {onclose} /> };
    }
    let footer = html! {
        <>
            <Button id="open-dates" look={Look::Quiet} onclick={show_all}>{ texts.dates.title() }</Button>
            <Button onclick={onclose.reform(|_: MouseEvent| ())}>{ texts.frame.close() }</Button>
        </>
    };
    html! {
        <Dialog open=true title={text.title.clone()} {onclose} {footer}>
            <div class="stack">
                <p><strong>{ if text.from == text.to { texts.time.long_day(text.from, clock.today()) } else { texts.time.days(text.from, text.to) } }</strong></p>
                if events {
                    <p class="date-note" dir="auto">{ &text.note }</p>
                    <p class="sm muted">{ texts.dates.from_calendar() }</p>
                }
            </div>
        </Dialog>
    }
}
