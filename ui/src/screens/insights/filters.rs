//! The period and the filters above every view.

use std::collections::BTreeSet;
use std::rc::Rc;

use contract::analytics::{Collection, Compare, Filter};
use contract::audiences::ListAudiences;
use contract::personas::ListPersonas;
use domain::metrics::Format;
use domain::network::Network;
use jiff::civil::Date;
use yew::prelude::*;

use super::selection::{Range, Selection, Tab};
use crate::backend::use_query;
use crate::components::{Button, DateField, Look, Select, use_labels};
use crate::frame::context::use_clock;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub selection: Selection,
    pub accounts: Rc<Vec<Collection>>,
    pub onselect: Callback<Selection>,
}

/// A choice with its key and its text.
type Choice = (AttrValue, AttrValue);

fn choice(key: impl ToString, text: impl ToString) -> Choice {
    (key.to_string().into(), text.to_string().into())
}

#[component]
pub fn Filters(props: &Props) -> Html {
    let clock = use_clock();
    let t = &clock.texts.insights;
    let (selection, filter) = (&props.selection, &props.selection.filter);
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let audiences = use_query(ListAudiences {}).data.unwrap_or_default();
    let labels = use_labels(filter.label.clone());
    // a select that the user has changed may ignore its `selected` attributes, so clearing creates new ones
    let cleared = use_state(|| 0_u32);

    // a filter with nothing to choose from is left out, unless it is in use
    let menu = |id: &'static str,
                [label, all]: [&'static str; 2],
                value: Option<String>,
                choices: Vec<Choice>,
                set: fn(&mut Filter, &str)| {
        if choices.is_empty() && value.is_none() {
            return Html::default();
        }
        let selection = selection.clone();
        let onchange = props.onselect.reform(move |key: AttrValue| {
            let mut selection = selection.clone();
            set(&mut selection.filter, &key);
            selection
        });
        let options: Vec<Choice> = std::iter::once(choice("", all)).chain(choices).collect();
        let class = classes!("insights-filter", value.is_some().then_some("on"));
        html! { <span {class}><Select {id} {label} {options} value={value.unwrap_or_default()} {onchange} /></span> }
    };
    let accounts =
        props.accounts.iter().map(|own| choice(own.account, format!("{} · {}", own.handle, own.network.name())));
    let networks: BTreeSet<Network> = props.accounts.iter().map(|account| account.network).collect();
    let menus = [
        menu(
            "insights-persona",
            [t.persona(), t.all_personas()],
            filter.persona.map(|id| id.to_string()),
            personas.iter().map(|view| choice(view.persona.id, &view.persona.text.name)).collect(),
            |filter, key| filter.persona = key.parse().ok(),
        ),
        menu(
            "insights-account",
            [t.account(), t.all_accounts()],
            filter.accounts.first().map(ToString::to_string),
            accounts.collect(),
            |filter, key| filter.accounts = key.parse().into_iter().collect(),
        ),
        menu(
            "insights-network",
            [t.network(), t.all_networks()],
            filter.networks.first().map(ToString::to_string),
            networks.iter().map(|network| choice(network, network.name())).collect(),
            |filter, key| filter.networks = Network::parse(key).into_iter().collect(),
        ),
        menu(
            "insights-audience",
            [t.audience(), t.all_audiences()],
            filter.audience.map(|id| id.to_string()),
            audiences.iter().map(|audience| choice(audience.id, &audience.text.name)).collect(),
            |filter, key| filter.audience = key.parse().ok(),
        ),
        menu(
            "insights-label",
            [t.label(), t.all_labels()],
            filter.label.clone(),
            labels.iter().map(|label| choice(label, label)).collect(),
            |filter, key| filter.label = (!key.is_empty()).then(|| key.to_owned()),
        ),
        menu(
            "insights-format",
            [t.format(), t.all_formats()],
            filter.format.map(|format| format.wire().to_owned()),
            Format::ALL.iter().map(|format| choice(format.wire(), t.format_name(*format))).collect(),
            |filter, key| filter.format = Format::ALL.into_iter().find(|format| format.wire() == key),
        ),
    ];
    // messages have no audience, post label or format
    let menus = menus.into_iter().take(if selection.tab == Tab::Inbox { 3 } else { usize::MAX });
    let clear = {
        let (selection, cleared) = (selection.clone(), cleared.clone());
        props.onselect.reform(move |_: MouseEvent| {
            cleared.set(*cleared + 1);
            Selection { filter: Filter::default(), ..selection.clone() }
        })
    };
    html! {
        <div key={*cleared} class="insights-filters" role="group" aria-label={t.filters()}>
            { for menus }
            if *filter != Filter::default() { <Button look={Look::Quiet} onclick={clear}>{ t.clear_filters() }</Button> }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct PeriodProps {
    pub selection: Selection,
    pub onselect: Callback<Selection>,
}

#[component]
pub fn PeriodPicker(props: &PeriodProps) -> Html {
    let clock = use_clock();
    let (t, selection) = (&clock.texts.insights, &props.selection);
    let (from, to) = selection.range.days(clock.today());
    let onrange = {
        let selection = selection.clone();
        props.onselect.reform(move |range| Selection { range, ..selection.clone() })
    };
    let days = [7, 30, 90, 365].map(|days| (Range::Days(days), t.last_days(days)));
    let named =
        [(Range::ThisMonth, t.this_month()), (Range::LastMonth, t.last_month()), (Range::Custom(from, to), t.custom())];
    let ranges: Vec<(Range, String)> =
        days.into_iter().chain(named.map(|(range, name)| (range, name.to_owned()))).collect();
    let options: Vec<Choice> = ranges.iter().map(|(range, name)| choice(key(*range), name)).collect();
    let onchange = onrange.reform(move |chosen: AttrValue| {
        ranges.iter().map(|(range, _)| *range).find(|range| chosen == key(*range)).unwrap_or(Range::Days(30))
    });
    let date = |id: &'static str, label: &'static str, value: Date, with: fn(Date, Date, Date) -> Range| {
        let onrange = onrange.clone();
        let onchange = move |typed: String| {
            if let Some(day) = typed.parse::<Date>().ok().filter(|day| day.year() >= 2000) {
                onrange.emit(with(from, to, day));
            }
        };
        html! { <DateField {id} {label} past=true value={value.to_string()} {onchange} /> }
    };
    let oncompare = {
        let selection = selection.clone();
        props.onselect.reform(move |key: AttrValue| {
            let compare = if key == "year" { Compare::PreviousYear } else { Compare::PreviousPeriod };
            Selection { compare, ..selection.clone() }
        })
    };
    let comparisons = vec![choice("period", t.previous_period()), choice("year", t.previous_year())];
    html! {
        <div class="insights-period">
            <Select id="insights-period" label={t.period()} {options} value={key(selection.range)} {onchange} />
            if matches!(selection.range, Range::Custom(..)) {
                { date("insights-from", t.from(), from, |_, to, day| Range::Custom(day, to.max(day))) }
                { date("insights-to", t.to(), to, |from, _, day| Range::Custom(from.min(day), day)) }
            }
            if selection.tab == Tab::Overview {
                <span class="sm muted" aria-hidden="true">{ t.versus("") }</span>
                <Select id="insights-compare" label={t.compare()} options={comparisons} value={if selection.compare == Compare::PreviousYear { "year" } else { "period" }} onchange={oncompare} />
            }
        </div>
    }
}

fn key(range: Range) -> String {
    match range {
        Range::Days(days) => days.to_string(),
        Range::ThisMonth => "this-month".to_owned(),
        Range::LastMonth => "last-month".to_owned(),
        Range::Custom(..) => "custom".to_owned(),
    }
}
