//! How a file is read, with the controls to correct that.

use std::rc::Rc;

use contract::import::DateOrder;
use contract::metrics_import::{ColumnChoice, ImportMetrics, MetricField, MetricTable, MetricsImported, ReadingNote};
use yew::prelude::*;

use crate::components::{Field, Notice, NoticeTone, Segmented, Select, Switch, ZonePicker};
use crate::frame::context::use_frame;
use crate::frame::persona::use_accounts;
use crate::i18n::MetricsImportTexts;

#[derive(Properties, PartialEq)]
pub struct PreviewProps {
    pub request: Rc<ImportMetrics>,
    pub preview: Rc<MetricsImported>,
    pub onchange: Callback<ImportMetrics>,
}

#[component]
pub fn Preview(props: &PreviewProps) -> Html {
    let (texts, clock, _) = use_frame();
    let (t, preview) = (&texts.metrics_import, &props.preview);
    let accounts = use_accounts();
    let change = |set: fn(&mut ImportMetrics, AttrValue)| {
        let request = props.request.clone();
        props.onchange.reform(move |value: AttrValue| {
            let mut next = (*request).clone();
            set(&mut next, value);
            next
        })
    };
    let fitting = (accounts.data.iter().flat_map(|list| list.iter()).map(|view| &view.account))
        .filter(|account| preview.networks.is_empty() || preview.networks.contains(&account.network))
        .map(|account| {
            (account.id.to_string().into(), format!("{} · {}", account.network.name(), account.full_handle()).into())
        });
    let options: Vec<(AttrValue, AttrValue)> =
        std::iter::once(("".into(), t.choose_account().into())).chain(fitting).collect();
    let networks = preview.networks.iter().map(|network| network.name()).collect::<Vec<_>>().join(" / ");
    let lacking = Some(networks).filter(|names| !names.is_empty() && accounts.data.is_some() && options.len() == 1);
    let order = match preview.order {
        Some(DateOrder::DayFirst) => "day",
        Some(DateOrder::MonthFirst) => "month",
        Some(DateOrder::YearFirst) | None => "",
    };
    let orders: Vec<(AttrValue, AttrValue)> =
        vec![("day".into(), texts.import.day_first().into()), ("month".into(), texts.import.month_first().into())];
    let set_order =
        change(|next, key| next.order = Some(if key == "day" { DateOrder::DayFirst } else { DateOrder::MonthFirst }));
    let is_recognised = preview.tables.iter().any(|table| table.kind.is_some());
    let is_suggested = preview.notes.contains(&ReadingNote::SuggestedColumns);
    let years: Vec<(AttrValue, AttrValue)> =
        (2010..=clock.today().year()).rev().map(|year| (year.to_string().into(), year.to_string().into())).collect();
    let set_replies =
        change(|next, on| next.include_replies = on == "true").reform(|on: bool| AttrValue::from(on.to_string()));
    html! {
        <>
            <div class="files-columns">
                <Field id="metrics-account" label={t.account()}>
                    <Select id="metrics-account" {options} value={preview.account.map(|id| id.to_string()).unwrap_or_default()}
                        onchange={change(|next, key| next.account = key.parse().ok())} />
                </Field>
                if let Some(example) = &preview.time_example {
                    <Field id="metrics-zone" label={t.zone()} hint={t.zone_example(&example.written, &clock.full(example.read_as))}>
                        <ZonePicker id="metrics-zone" value={preview.zone.clone()}
                            onchange={change(|next, zone| next.zone = Some(zone.to_string()))} />
                    </Field>
                }
                if let Some(year) = preview.year {
                    <Field id="metrics-year" label={t.year()} hint={t.year_hint()}>
                        <Select id="metrics-year" options={years} value={year.to_string()}
                            onchange={change(|next, year| next.year = year.parse().ok())} />
                    </Field>
                }
            </div>
            if let Some(network) = lacking { <Notice tone={NoticeTone::Warn}><p>{ t.no_account(&network) }</p></Notice> }
            if !is_recognised { <Notice tone={NoticeTone::Warn}><p>{ t.unrecognised() }</p></Notice> }
            if preview.needs_order { <Notice tone={NoticeTone::Warn}><p>{ t.needs_order() }</p></Notice> }
            if preview.needs_order || !order.is_empty() {
                <div class="row"><Segmented label={texts.import.order()} options={orders} value={order} onchange={set_order} /></div>
            }
            { for preview.notes.iter().map(|note| match note {
                ReadingNote::SuggestedColumns | ReadingNote::PeriodFigures | ReadingNote::GuessedEncoding => {
                    html! { <Notice tone={NoticeTone::Warn}><p>{ t.note(*note) }</p></Notice> }
                }
                _ => html! { <p class="sm muted">{ t.note(*note) }</p> },
            }) }
            { summary(t, preview) }
            if preview.replies_left_out > 0 || props.request.include_replies {
                <Switch id="metrics-replies" label={t.include_replies()} on={props.request.include_replies} onchange={set_replies} />
            }
            { for (0_u32..).zip(&preview.tables).map(|(at, table)| mapping(props, t, at, table, !is_recognised || is_suggested)) }
        </>
    }
}

/// What changes and what is left out, before and after the import.
pub fn summary(t: &MetricsImportTexts, preview: &MetricsImported) -> Html {
    let counts = [(t.posts(), preview.posts), (t.days(), preview.days), (t.demographics(), preview.demographics)];
    let counts = counts.into_iter().filter(|(_, count)| count.new + count.changed + count.same > 0);
    html! {
        <>
            <div role="status" id="metrics-changes">
                if let Some((from, to)) = preview.from.zip(preview.to) { <p>{ format!("{from} – {to}") }</p> }
                { for counts.map(|(name, count)| html! { <p><b>{ name }</b>{ ": " }{ t.changes(count.new, count.changed, count.same) }</p> }) }
                if preview.linked > 0 { <p class="sm muted">{ t.linked(preview.linked) }</p> }
                if preview.replies_left_out > 0 { <p class="sm muted">{ t.replies(preview.replies_left_out) }</p> }
                if preview.replies_removed > 0 { <p class="sm muted">{ t.replies_removed(preview.replies_removed) }</p> }
                if !preview.unused_columns.is_empty() {
                    <p class="sm muted">{ t.unused() }{ " " }<bdi>{ preview.unused_columns.join(" · ") }</bdi></p>
                }
            </div>
            if preview.skipped > 0 {
                <details class="files-table" open=true>
                    <summary>{ t.skipped(preview.skipped) }</summary>
                    <ul class="sm">
                        { for preview.problems.iter().map(|row| html! {
                            <li><bdi>{ format!("{} {} {}: {}", row.sheet, t.line(), row.line, t.reason(row)) }</bdi></li>
                        }) }
                    </ul>
                </details>
            }
        </>
    }
}

/// One table's columns, each with what it is read as.
fn mapping(
    props: &PreviewProps,
    t: &'static MetricsImportTexts,
    table_at: u32,
    table: &MetricTable,
    open: bool,
) -> Html {
    let fields =
        MetricField::ALL.into_iter().enumerate().map(|(at, field)| (at.to_string().into(), t.field(field).into()));
    let options: Vec<(AttrValue, AttrValue)> = std::iter::once(("".into(), t.ignore().into())).chain(fields).collect();
    let columns = (0_u32..).zip(&table.columns).map(|(column_at, column)| {
        let request = props.request.clone();
        let onchange = props.onchange.reform(move |key: AttrValue| {
            let field = key.parse().ok().and_then(|at: usize| MetricField::ALL.get(at).copied());
            let mut next = (*request).clone();
            next.columns.push(ColumnChoice { table: table_at, column: column_at, field });
            next
        });
        let id = format!("metrics-column-{table_at}-{column_at}");
        let value = MetricField::ALL.into_iter().position(|field| Some(field) == column.field);
        let label = if column.name.is_empty() { (column_at + 1).to_string() } else { column.name.clone() };
        html! {
            <Field id={id.clone()} {label} hint={column.example.clone()}>
                <Select {id} options={options.clone()} value={value.map(|at| at.to_string()).unwrap_or_default()} {onchange} />
            </Field>
        }
    });
    let sheet =
        [table.sheet.as_str(), table.title.as_str()].into_iter().find(|name| !name.is_empty()).unwrap_or(t.columns());
    html! {
        <details class="files-table" {open}>
            <summary><bdi>{ sheet }</bdi><span class="muted">{ format!(" · {}", t.kind(table)) }</span></summary>
            <div class="import-columns">{ for columns }</div>
        </details>
    }
}
