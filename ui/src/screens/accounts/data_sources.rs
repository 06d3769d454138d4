//! Where each account's figures come from, when they were collected, and what that costs.

use contract::analytics::{CollectMetrics, Collection, Collector, GetCollection, SetCollection};
use domain::id::AccountId;
use domain::metrics::Trouble;
use domain::network::cost::dollars;
use ui_state::screens::insights::collection::parse_dollars;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query};
use crate::components::{Avatar, Button, Dialog, Field, Icon, Notice, NoticeTone, Skeleton, Switch, TextInput, view};
use crate::frame::context::use_frame;
use crate::i18n::{grouped, use_texts};
use crate::later::OnDemand;

/// Whether a collection that was started here is running, and how to start one. No accounts means all.
#[hook]
pub fn use_collect() -> (bool, Callback<Vec<AccountId>>) {
    let (texts, _, toaster) = use_frame();
    let running = use_state_eq(|| false);
    let setter = running.setter();
    let collect = Callback::from(move |accounts: Vec<AccountId>| {
        let (toaster, running, t) = (toaster.clone(), setter.clone(), &texts.insights);
        running.set(true);
        spawn_local(async move {
            match call(CollectMetrics { accounts }).await {
                Ok(collected) => match troubled(&collected.accounts).as_slice() {
                    [] => toaster.say(t.collected(collected.posts)),
                    handles => toaster.point_out(t.needs_attention(&handles.join(", "))),
                },
                Err(error) => toaster.fail(&error),
            }
            running.set(false);
        });
    });
    (*running, collect)
}

/// The networks and handles of accounts whose figures are behind. A deleted post is no reason to warn.
pub fn troubled(accounts: &[Collection]) -> Vec<String> {
    let is_behind = |account: &&Collection| {
        account.notes.iter().any(|view| !matches!(view.note.trouble, Trouble::PostsDeleted { .. }))
    };
    accounts.iter().filter(is_behind).map(|one| format!("{} · {}", one.network.name(), one.handle)).collect()
}

#[component]
pub fn DataSourcesButton() -> Html {
    let t = &use_texts().insights;
    let is_open = use_state_eq(|| false);
    let set = is_open.setter().to_callback();
    html! {
        <>
            <Button id="data-sources" icon={Icon::Chart} onclick={set.reform(|_: MouseEvent| true)}>{ t.tab_data_sources() }</Button>
            if *is_open { <DataSourcesDialog onclose={set.reform(|()| false)} /> }
        </>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub onclose: Callback<()>,
}

pub type DataSourcesDialog = OnDemand<LoadedDataSourcesDialog>;

#[component]
pub fn LoadedDataSourcesDialog(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let query = use_query(GetCollection {});
    let (collecting, oncollect) = use_collect();
    let accounts = query.data.clone().unwrap_or_default();
    let t = &texts.insights;
    let cards = accounts.iter().map(|own| {
        let (account, is_here) = (own.account, own.collector == Collector::ThisComputer);
        let fact = |name: &'static str, value: String| html! { <div><dt>{ name }</dt><dd class="num">{ value }</dd></div> };
        let next = own.next_at.map(|at| if at <= clock.now { t.due().to_owned() } else { clock.relative(at) });
        let spent = own.spent_mills.map(|spent| t.spent(&texts.networks.money(spent), &texts.networks.money(own.settings.cap_mills)));
        let notes = own.notes.iter().map(|view| {
            let tone = if matches!(view.note.trouble, Trouble::PostsDeleted { .. }) { NoticeTone::Info } else { NoticeTone::Warn };
            html! { <Notice {tone}>{ &view.text }{ " " }<span class="sm">{ format!("({})", clock.moment(view.note.at)) }</span></Notice> }
        });
        let onchange = {
            let toaster = toaster.clone();
            move |automatic: bool| toaster.run_quietly(SetCollection { account, automatic: Some(automatic), cap_mills: None })
        };
        html! {
            <li class="card data-source" key={account.to_string()}>
                <div class="row">
                    <Avatar account={own.account} name={own.handle.clone()} network={own.network} large=true />
                    <div class="grow">
                        <h3 class="cut" title={own.handle.clone()}><bdi dir="ltr">{ &own.handle }</bdi></h3>
                        <p class="sm muted">{ format!("{} · {}", own.network.name(), t.collector(own.collector)) }</p>
                    </div>
                    if is_here {
                        <Button icon={Icon::Refresh} busy={own.is_running || collecting} onclick={oncollect.reform(move |_: MouseEvent| vec![account])}>{ texts.insights.collect_now() }</Button>
                    }
                </div>
                <dl class="result-figures">
                    { fact(t.posts_with_figures(), grouped(own.posts)) }
                    if is_here || own.collected_at.is_some() {
                        { fact(t.last_collected(), own.collected_at.map_or_else(|| t.never().to_owned(), |at| clock.relative(at))) }
                    }
                    if let Some(next) = next { { fact(t.next_collection(), next) } }
                    if let Some(spent) = spent { { fact(t.cost(), spent) } }
                </dl>
                { for notes }
                if is_here {
                    <Switch id={format!("collect-{account}")} label={t.automatic()} on={own.settings.automatic} {onchange} />
                    if own.spent_mills.is_some() { <Cap {account} mills={own.settings.cap_mills} /> }
                }
            </li>
        }
    });
    html! {
        <Dialog open=true title={t.tab_data_sources()} wide=true onclose={props.onclose.clone()}>
            { view(&query, html! { <Skeleton rows=3 /> }, |_| html! { <ul class="data-sources">{ for cards }</ul> }) }
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct CapProps {
    account: AccountId,
    mills: u64,
}

#[component]
fn Cap(props: &CapProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, account) = (&texts.insights, props.account);
    let typed = use_state_eq(|| None::<String>);
    let value = (*typed).clone().unwrap_or_else(|| dollars(props.mills));
    let mills = parse_dollars(&value);
    let save = {
        let typed = typed.setter();
        Callback::from(move |()| {
            let Some(mills) = mills else { return };
            let typed = typed.clone();
            toaster.run_then(
                SetCollection { account, automatic: None, cap_mills: Some(mills) },
                t.cap_saved(),
                move |saved| {
                    if saved.is_some() {
                        typed.set(None);
                    }
                },
            );
        })
    };
    let id = AttrValue::from(format!("cap-{account}"));
    html! {
        <Field id={id.clone()} label={t.cap()} hint={t.cap_hint()} error={mills.is_none().then_some(AttrValue::from(t.cap_invalid()))}>
            <div class="row">
                <TextInput {id} class="cap-amount" {value} wrong={mills.is_none()} oninput={typed.setter().to_callback().reform(Some)} onenter={save.clone()} />
                <Button disabled={mills.is_none_or(|mills| mills == props.mills)} onclick={save.reform(|_: MouseEvent| ())}>{ t.save_cap() }</Button>
            </div>
        </Field>
    }
}
