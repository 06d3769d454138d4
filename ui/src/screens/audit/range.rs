//! Whose lines are shown, and of which days.

use contract::teams::GetTeam;
pub use ui_state::screens::audit::range::Chosen;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{DateField, Field, Select};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub chosen: Chosen,
    pub onchange: Callback<Chosen>,
}

#[component]
pub fn RangeFields(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.audit;
    let team = use_query(GetTeam {}).data;
    let team = team.as_deref().and_then(Option::as_ref);
    let members = team.into_iter().flat_map(|team| &team.members).map(|one| (one.person, one.name.clone()));
    let former = team.into_iter().flat_map(|team| &team.former).map(|one| (one.person, t.former(&one.name)));
    let options = members.chain(former).map(|(person, name)| (person.to_string().into(), name.into()));
    let options: Vec<(AttrValue, AttrValue)> =
        std::iter::once((AttrValue::default(), t.everybody().into())).chain(options).collect();
    let person = props.chosen.person.map(|person| person.to_string()).unwrap_or_default();
    let on_person = {
        let chosen = props.chosen.clone();
        props.onchange.reform(move |key: AttrValue| Chosen { person: key.parse().ok(), ..chosen.clone() })
    };
    let on_since = {
        let chosen = props.chosen.clone();
        props.onchange.reform(move |since| Chosen { since, ..chosen.clone() })
    };
    let on_until = {
        let chosen = props.chosen.clone();
        props.onchange.reform(move |until| Chosen { until, ..chosen.clone() })
    };
    html! {
        <div class="audit-range">
            <Field id="audit-person" label={t.who()}><Select id="audit-person" {options} value={person} onchange={on_person} /></Field>
            <Field id="audit-since" label={t.since()}><DateField id="audit-since" past=true value={props.chosen.since.clone()} onchange={on_since} /></Field>
            <Field id="audit-until" label={t.until()}><DateField id="audit-until" past=true value={props.chosen.until.clone()} onchange={on_until} /></Field>
        </div>
    }
}
