//! A queue's times of the week, one row each.

use domain::queue::Day;
use yew::prelude::*;

use crate::components::{Icon, IconButton, TimeField};
use crate::i18n::use_texts;
use crate::state::slots::{Fault, Row, day_name};
use crate::state::time_format;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub rows: Vec<Row>,
    pub fault: Option<Fault>,
    pub onchange: Callback<Vec<Row>>,
}

#[component]
pub fn SlotRows(props: &Props) -> Html {
    let texts = use_texts();
    let t = &texts.queues;
    let first = usize::try_from(time_format::first_weekday().to_monday_zero_offset()).unwrap_or(0);
    let rows = props.rows.iter().enumerate().map(|(at, row)| {
        // replaces or removes this row
        let replace = {
            let rows = props.rows.clone();
            props.onchange.reform(move |row: Option<Row>| {
                rows.iter().take(at).cloned().chain(row).chain(rows.iter().skip(at + 1).cloned()).collect()
            })
        };
        let days = row.days.clone();
        let on_time = replace.reform(move |time: String| Some(Row { time, days: days.clone() }));
        let days = Day::ALL.into_iter().cycle().skip(first).take(Day::ALL.len()).map(|day| {
            let (on, mut toggled) = (row.days.contains(&day), row.clone());
            toggled.toggle(day);
            html! {
                <button type="button" class={classes!("chip", "day-chip", on.then_some("on"))} aria-pressed={if on { "true" } else { "false" }} onclick={replace.reform(move |_: MouseEvent| Some(toggled.clone()))}>
                    { day_name(day, &texts.time) }
                </button>
            }
        });
        let wrong = match props.fault {
            Some(Fault::NoTime(wrong)) if wrong == at => Some(t.fault_time()),
            Some(Fault::NoDay(wrong)) if wrong == at => Some(t.fault_day()),
            _ => None,
        };
        html! {
            <li key={at}>
                <div class="row wrap">
                    <TimeField class="slot-time" id={format!("slot-{at}")} label={t.time()} value={row.time.clone()} onchange={on_time} />
                    <span class="row day-chips" role="group" aria-label={row.time.clone()}>{ for days }</span>
                    if props.rows.len() > 1 {
                        <IconButton icon={Icon::Cross} label={t.remove_time(&row.time)} onclick={replace.reform(|_: MouseEvent| None)} />
                    }
                </div>
                if let Some(wrong) = wrong { <p class="field-error" role="alert">{ wrong }</p> }
            </li>
        }
    });
    html! { <ul class="slot-rows" aria-label={t.times()}>{ for rows }</ul> }
}
