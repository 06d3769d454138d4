//! Insights: what customers did, how posts and accounts are doing, who responds, and what works.

mod audience;
mod best_time;
mod breakdown;
mod customers;
mod definitions;
mod estimates;
mod figures;
mod filters;
mod inbox;
mod overview;
mod post;
mod posts;
mod tiles;
mod works;

use contract::analytics::{Collection, Collector, GetCollection, Period};
use contract::metrics_import::MetricsImported;
use domain::metrics::Source;
use ui_state::screens::insights::{
    AUDIENCE, COLLECT, COMPETITORS, CUSTOMERS, DEFINITIONS, INBOX, OVERVIEW, POSTS, SEARCH, WORKS, selection,
};
use yew::prelude::*;

use self::audience::AudienceView;
pub use self::best_time::{BestTimeChoice, FillWithBestTimes};
use self::customers::CustomersView;
pub use self::customers::EnquiryDialog;
use self::definitions::{DefinitionsDialog, Explained};
use self::filters::{Filters, PeriodPicker};
use self::overview::Overview;
pub use self::post::{PostResults, ResultDialog};
use self::posts::PostTable;
use self::selection::{Selection, Tab, use_selection};
use self::works::Works;
use crate::backend::{use_query, use_query_if};
use crate::components::{Bar, Button, Empty, Glyph, Icon, Look, Menu, MenuItem, Segmented, Skeleton, To, view};
use crate::frame::context::{Bound, Clock, OpenResult, use_clock, use_commands, use_program};
use crate::frame::persona::use_persona;
use crate::route::Route;
use crate::screens::accounts::data_sources::{DataSourcesDialog, troubled, use_collect};
use crate::screens::insights_files::{ImportDialog, ReportButton};
use crate::screens::listening::{Competitors, use_offers_competitors};
use crate::state::keys::{Cmd, Shortcut};

const TABS: [(Tab, &Shortcut); 7] = [
    (Tab::Customers, &CUSTOMERS),
    (Tab::Posts, &POSTS),
    (Tab::Overview, &OVERVIEW),
    (Tab::Works, &WORKS),
    (Tab::Audience, &AUDIENCE),
    (Tab::Inbox, &INBOX),
    (Tab::Competitors, &COMPETITORS),
];
/// These are in the menu, and have a tab only while they are shown.
const RARE: [Tab; 3] = [Tab::Audience, Tab::Inbox, Tab::Competitors];

#[component]
pub fn InsightsScreen() -> Html {
    // another workspace has other accounts and personas to filter by
    let workspace = use_program().profile.clone();
    html! { <Screen key={workspace.clone()} workspace={workspace.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct ScreenProps {
    workspace: AttrValue,
}

#[component]
fn Screen(props: &ScreenProps) -> Html {
    let clock = use_clock();
    let (texts, t) = (clock.texts, &clock.texts.insights);
    let persona = use_persona();
    let is_sample_workspace = use_program().sample;
    let (selection, select) = use_selection(&props.workspace, persona);
    let request = selection.request(clock.today());
    let (from, to) = selection.range.days(clock.today());
    let customers_request = selection.customers_request(clock.today());
    let collection = use_query(GetCollection {});
    let (collecting, collect) = use_collect();
    // a new callback would redraw the tab with each answer that only the bar needs
    let collect = (*use_memo(texts.language, move |_| collect)).clone();
    let explained = use_state_eq(|| None::<Explained>);
    let offers_competitors = use_offers_competitors();
    let shows_sources = use_state_eq(|| false);
    let show_sources = setter(&shows_sources);
    let customers = use_query_if(explained.is_some().then(|| customers_request.clone())).data;
    let importing = use_state_eq(|| false);
    let import = setter(&importing);
    let OpenResult(onopen) = use_context().unwrap_or_default();

    let accounts = collection.data.clone().unwrap_or_default();
    let can_collect =
        accounts.iter().any(|own| matches!(own.collector, Collector::ThisComputer | Collector::AnotherComputer));
    let collect_all = collect.reform(|()| Vec::new());
    let show = {
        let selection = selection.clone();
        select.reform(move |tab| Selection { tab, ..selection.clone() })
    };
    let onimported = {
        let selection = selection.clone();
        let today = clock.today();
        select.reform(move |imported: MetricsImported| selection.showing(&imported, today))
    };
    let explain = setter(&explained);
    let onexplain = use_callback(explained.setter(), |figure: &'static str, set| set.set(Some(Explained::One(figure))));
    let offer = |shortcut: &'static Shortcut, run: Callback<()>| Bound { cmd: Cmd::Own(shortcut), run, title: None };
    let mut bound = Vec::from(TABS.map(|(tab, shortcut)| offer(shortcut, show.reform(move |()| tab))));
    bound.push(offer(&DEFINITIONS, explain.reform(|()| Some(Explained::All))));
    bound.extend((can_collect && !collecting).then(|| offer(&COLLECT, collect_all.clone())));
    use_commands(bound);

    let busy = collecting || accounts.iter().any(|account| account.is_running);
    let may_have_nothing = collection.data.is_some()
        && !matches!(selection.tab, Tab::Inbox | Tab::Competitors)
        && (selection.tab != Tab::Customers || accounts.is_empty())
        && accounts.iter().all(|account| account.posts == 0 && account.collected_at.is_none())
        && selection == Selection { tab: selection.tab, ..Selection::default() };
    let needs_insights = selection.tab == Tab::Overview || may_have_nothing || explained.is_some();
    let insights = use_query_if(needs_insights.then(|| request.clone()));
    let is_sample = is_sample_workspace
        || accounts.iter().any(|account| account.collector == Collector::Sample)
        || insights.data.as_ref().is_some_and(|insights| insights.sources.contains(&Source::Sample));
    let has_nothing = may_have_nothing
        && insights.data.as_ref().is_some_and(|insights| {
            insights.totals.summary.posts + insights.previous_totals.summary.posts == 0
                && insights.totals.followers.is_none()
                && insights.totals.activity == Default::default()
        });
    let skeleton = html! { <Skeleton rows=5 /> };
    let body = match selection.tab {
        _ if has_nothing => html! {
            <Empty icon={Icon::Chart} title={t.empty()} text={t.empty_text()}>
                if can_collect {
                    <Button look={Look::Go} icon={Icon::Refresh} keys={Cmd::Own(&COLLECT)} {busy} onclick={collect_all.reform(|_: MouseEvent| ())}>{ t.collect_now() }</Button>
                } else {
                    <To route={Route::Accounts} class="btn go">{ t.connect() }</To>
                }
                <Button icon={Icon::Folder} onclick={import.reform(|_: MouseEvent| true)}>{ texts.metrics_import.button() }</Button>
            </Empty>
        },
        Tab::Customers => {
            html! { <CustomersView request={customers_request.clone()} collecting={busy} oncollect={collect} {onexplain} {onopen} /> }
        }
        Tab::Overview => view(&insights, skeleton, |_| {
            html! { if let Some(insights) = insights.data.clone() { <Overview {insights} selection={selection.clone()} onselect={select.clone()} {onexplain} {onopen} /> } }
        }),
        Tab::Posts => html! { <PostTable request={request.clone()} {onopen} /> },
        Tab::Inbox => html! { <inbox::InboxView request={request.clone()} /> },
        Tab::Competitors => html! { <Competitors request={request.clone()} /> },
        Tab::Audience => html! { <AudienceView request={request.clone()} /> },
        Tab::Works => html! { <Works filter={request.filter.clone()} /> },
    };

    let name = |shortcut: &Shortcut| AttrValue::from((shortcut.title)(texts));
    let key = |tab: Tab| AttrValue::from(format!("{tab:?}"));
    let is_listed = |tab: Tab| !RARE.contains(&tab) || tab == selection.tab;
    let options: Vec<(AttrValue, AttrValue)> =
        TABS.iter().filter(|(tab, _)| is_listed(*tab)).map(|(tab, own)| (key(*tab), name(own))).collect();
    let value = key(selection.tab);
    let ontab = show.reform(move |chosen: AttrValue| {
        TABS.iter().find(|(tab, _)| key(*tab) == chosen).map_or(Tab::Customers, |(tab, _)| *tab)
    });
    let beside = html! { if is_sample { <span class="st in_review" id="sample-figures" title={t.sample_note()}>{ t.sample() }</span> } };
    let before = insights.data.as_ref().map(|insights| insights.previous_period);
    let sub = (!has_nothing).then(|| subtitle(Period { from, to }, before, &accounts, selection.tab, &clock));
    let troubled = troubled(&accounts);
    let more = [
        (can_collect && !busy).then(|| MenuItem::emitting(t.collect_now(), collect_all.clone()).icon(Icon::Refresh)),
        Some(MenuItem::emitting(texts.metrics_import.button(), import.reform(|()| true)).icon(Icon::Folder)),
        Some(MenuItem::emitting(name(&DEFINITIONS), explain.reform(|()| Some(Explained::All))).icon(Icon::Help)),
    ];
    let rare =
        TABS.into_iter().filter(|(tab, _)| RARE.contains(tab) && (*tab != Tab::Competitors || offers_competitors));
    let rare = rare.map(|(tab, own)| MenuItem::emitting(name(own), show.reform(move |()| tab)));
    let more: Vec<MenuItem> = rare.chain(more.into_iter().flatten()).collect();
    // an account may have figures in another period
    let has_choices = !(has_nothing && accounts.is_empty());
    let definitions = customers.iter().flat_map(|customers| &customers.definitions);
    let definitions = definitions.chain(insights.data.iter().flat_map(|insights| &insights.definitions)).cloned();
    html! {
        <>
            <Bar title={texts.insights.title()} {beside} sub={sub.filter(|sub| !sub.is_empty()).map(Html::from).unwrap_or_default()}>
                if busy { <span class="sm muted" role="status">{ t.collecting() }</span> }
                if has_choices && selection.tab != Tab::Works { <PeriodPicker selection={selection.clone()} onselect={select.clone()} /> }
                <ReportButton {persona} {from} {to} />
                <Menu id="insights-more" label={texts.frame.more()} trigger={html! { <Glyph icon={Icon::More} /> }} items={more} class={classes!("btn", "quiet", "icon-only")} end=true />
            </Bar>
            <div class="filters insights-views">
                <Segmented label={t.view()} {options} {value} onchange={ontab} />
                if has_choices {
                    <Filters selection={selection.clone()} accounts={accounts.clone()} onselect={select} />
                }
            </div>
            <div class="insights-screen">
                <div class="insights" aria-busy={insights.previous.then_some("true")}>
                    if !troubled.is_empty() {
                        <p class="row sm insights-warning" role="status">
                            <Glyph icon={Icon::Warning} />
                            <span>{ t.needs_attention(&troubled.join(", ")) }</span>
                            <button type="button" class="text-link" onclick={show_sources.reform(|_: MouseEvent| true)}>{ t.details() }</button>
                        </p>
                    }
                    { body }
                </div>
            </div>
            if *importing { <ImportDialog {onimported} onclose={import.reform(|()| false)} /> }
            if *shows_sources { <DataSourcesDialog onclose={show_sources.reform(|()| false)} /> }
            if let Some(explained) = *explained {
                <DefinitionsDialog definitions={Vec::from_iter(definitions)} {explained} onchange={explain} />
            }
        </>
    }
}

fn setter<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let state = state.setter();
    Callback::from(move |value| state.set(value))
}

/// The period, what it is compared with, and how fresh the figures are.
fn subtitle(period: Period, before: Option<Period>, accounts: &[Collection], tab: Tab, clock: &Clock) -> String {
    let (t, time) = (&clock.texts.insights, &clock.texts.time);
    let parts = [
        (tab != Tab::Works).then(|| time.days(period.from, period.to)),
        before.filter(|_| tab == Tab::Overview).map(|before| t.compared_with(&time.days(before.from, before.to))),
        accounts.iter().filter_map(|account| account.collected_at).max().map(|at| t.updated(&clock.relative(at))),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}
