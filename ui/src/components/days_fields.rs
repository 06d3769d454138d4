use domain::days::Days;
use yew::prelude::*;

use super::{Button, DateField, Field, Look};
use crate::i18n::use_texts;

#[derive(Properties, PartialEq)]
pub struct DaysFieldsProps {
    pub days: Days,
    pub onchange: Callback<Days>,
}

/// The first and the last day on which a post is true. For a post without any, only a link that shows the fields.
#[component]
pub fn DaysFields(props: &DaysFieldsProps) -> Html {
    let t = use_texts().post_days;
    let days = props.days;
    // they stay while the user empties them
    let is_open = use_state_eq(|| !days.is_all());
    if !*is_open && days.is_all() {
        let onclick = move |_: MouseEvent| {
            is_open.set(true);
            crate::platform::after_dialog(|| crate::platform::focus_id("true-until"));
        };
        return html! { <p><button type="button" id="limit-days" class="sm text-link" {onclick}>{ t.limit() }</button></p> };
    }
    let text = |day: Option<jiff::civil::Date>| day.map(|day| day.to_string()).unwrap_or_default();
    let onfrom = props.onchange.reform(move |day: String| Days { from: day.parse().ok(), ..days });
    let onuntil = props.onchange.reform(move |day: String| Days { until: day.parse().ok(), ..days });
    html! {
        <div class="stack" role="group" aria-label={t.title()}>
            <p class="sm muted">{ t.title() }</p>
            <div class="days-fields">
                <Field id="true-from" label={t.first_day()}><DateField id="true-from" value={text(days.from)} onchange={onfrom} /></Field>
                <Field id="true-until" label={t.last_day()}><DateField id="true-until" value={text(days.until)} onchange={onuntil} /></Field>
            </div>
            <p><Button id="clear-days" look={Look::Quiet} onclick={props.onchange.reform(|_: MouseEvent| Days::ALL)}>{ t.clear() }</Button></p>
        </div>
    }
}
