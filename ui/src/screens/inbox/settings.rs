//! Notifications, the badge, retention, and how each account's messages are collected.

use std::collections::BTreeSet;

use contract::inbox::{
    CollectInbox, GetInboxSummary, InboxAccount, InboxBadge, InboxCollector, InboxNotify, ListInboxAccounts,
    SetInboxAccount, SetInboxSettings,
};
use domain::id::AccountId;
use yew::prelude::*;

use super::{setter, use_collect};
use crate::backend::use_query;
use crate::components::{
    Avatar, Button, Confirm, Dialog, Field, Notice, NoticeTone, Select, Skeleton, Switch, To, view,
};
use crate::frame::context::{Clock, Toaster, use_frame};
use crate::frame::team::use_team;
use crate::later::OnDemand;
use crate::route::Route;

const CAPS_MILLS: [u64; 8] = [0, 1_000, 3_000, 5_000, 10_000, 25_000, 50_000, 100_000];
const KEEP_DAYS: [u32; 5] = [0, 30, 90, 180, 365];

fn select<T: Copy + PartialEq + 'static>(
    id: &str,
    label: &'static str,
    choices: impl IntoIterator<Item = (T, impl Into<AttrValue>)>,
    current: T,
    choose: impl Fn(T) + 'static,
) -> Html {
    let (values, names): (Vec<T>, Vec<AttrValue>) =
        choices.into_iter().map(|(value, name)| (value, name.into())).unzip();
    let options: Vec<(AttrValue, AttrValue)> =
        (0..names.len()).map(|index| index.to_string().into()).zip(names).collect();
    let value = values.iter().position(|value| *value == current).unwrap_or(0).to_string();
    let onchange = move |key: AttrValue| {
        if let Some(value) = key.parse().ok().and_then(|index: usize| values.get(index)) {
            choose(*value);
        }
    };
    html! { <Field id={id.to_owned()} {label}><Select id={id.to_owned()} {options} {value} {onchange} /></Field> }
}

/// Runs the command that `make` builds from a chosen value.
fn saving<T, C: contract::Command>(toaster: Toaster, make: impl Fn(T) -> C) -> impl Fn(T) {
    move |value| toaster.run_quietly(make(value))
}

/// Also shown in Settings.
#[component]
pub fn InboxNotifications() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.inbox;
    let summary = use_query(GetInboxSummary {}).data.unwrap_or_default();
    let notify = [
        (InboxNotify::All, t.notify_all()),
        (InboxNotify::Important, t.notify_important()),
        (InboxNotify::Mine, t.mine()),
        (InboxNotify::Off, t.off()),
    ];
    let badge = [
        (InboxBadge::Unread, t.badge_unread()),
        (InboxBadge::Open, t.badge_open()),
        (InboxBadge::Mine, t.mine()),
        (InboxBadge::Off, t.off()),
    ];
    let onnotify = saving(toaster.clone(), |notify| SetInboxSettings { notify: Some(notify), ..Default::default() });
    let onbadge = saving(toaster, |badge| SetInboxSettings { badge: Some(badge), ..Default::default() });
    html! {
        <div class="inbox-fields">
            { select("inbox-notify", t.notify(), notify, summary.settings.notify, onnotify) }
            { select("inbox-badge", t.badge(), badge, summary.settings.badge, onbadge) }
            <p class="hint">{ t.notify_hint() }</p>
        </div>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub onclose: Callback<()>,
}

pub type SettingsDialog = OnDemand<LoadedSettingsDialog>;

#[component]
pub fn LoadedSettingsDialog(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.inbox;
    let in_team = use_team().is_some();
    let summary = use_query(GetInboxSummary {}).data.unwrap_or_default();
    let accounts = use_query(ListInboxAccounts {});
    let cards = view(&accounts, html! { <Skeleton /> }, |accounts| {
        let mut accounts: Vec<&InboxAccount> = accounts.iter().collect();
        accounts.sort_by_key(|own| (own.problems.is_empty(), own.collector == InboxCollector::Unsupported));
        html! { <ul class="stack">{ for accounts.into_iter().map(|own| account(own, &summary.settings.muted_accounts, &clock, &toaster)) }</ul> }
    });
    html! {
        <Dialog open=true wide=true title={t.settings()} onclose={props.onclose.clone()}>
            <InboxNotifications />
            if !in_team { <Retention days={summary.settings.keep_days} /> }
            <h3>{ texts.frame.accounts() }</h3>
            { cards }
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct RetentionProps {
    days: u32,
}

#[component]
fn Retention(props: &RetentionProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.inbox;
    let asking = use_state_eq(|| None::<u32>);
    let save = setter(&asking).reform(move |days: u32| {
        toaster.run_quietly(SetInboxSettings { keep_days: Some(days), ..Default::default() });
        None
    });
    let name = |days: u32| if days == 0 { texts.privacy.for_ever().to_owned() } else { texts.privacy.days(days) };
    let periods: BTreeSet<u32> = KEEP_DAYS.into_iter().chain([props.days]).collect();
    let (ask, keep_all) = (setter(&asking), save.clone());
    let choose = move |days: u32| if days == 0 { keep_all.emit(days) } else { ask.emit(Some(days)) };
    html! {
        <>
            // a new select, because one that the user has changed ignores its `selected` attributes
            <div key={format!("{:?} {}", *asking, props.days)} class="inbox-fields">
                { select("inbox-keep", t.conversations(), periods.into_iter().map(|days| (days, name(days))), props.days, choose) }
            </div>
            if let Some(days) = *asking {
                <Confirm open=true title={name(days)} yes={texts.frame.save()} onyes={save.reform(move |()| days)} onclose={setter(&asking).reform(|()| None)}>
                    <p>{ t.keep_text(days) }</p>
                </Confirm>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct RecheckProps {
    account: AccountId,
}

#[component]
fn Recheck(&RecheckProps { account }: &RecheckProps) -> Html {
    let (texts, ..) = use_frame();
    let (busy, collect) = use_collect();
    let onclick = collect.reform(move |_: MouseEvent| CollectInbox { accounts: vec![account], recheck: true });
    html! { <Button {busy} {onclick}>{ texts.inbox.recheck() }</Button> }
}

fn account(own: &InboxAccount, muted: &[AccountId], clock: &Clock, toaster: &Toaster) -> Html {
    let (texts, t, account) = (clock.texts, &clock.texts.inbox, own.account);
    let status = match (own.collector, own.read_at) {
        (InboxCollector::Unsupported, _) => t.unsupported().to_owned(),
        (InboxCollector::Sample, _) => t.sample().to_owned(),
        _ if own.is_running => t.checking().to_owned(),
        (_, None) => t.never_checked().to_owned(),
        (InboxCollector::ThisComputer, Some(at)) => t.checked(&clock.relative(at.min(clock.now))),
        (InboxCollector::AnotherComputer, Some(at)) => t.checked_elsewhere(&clock.relative(at.min(clock.now))),
    };
    let problems = own.problems.iter().map(|problem| {
        let actions = html! { if problem.reconnect { <To route={Route::Accounts} class="btn">{ texts.today.reconnect() }</To> } };
        html! { <Notice tone={NoticeTone::Warn} {actions}>{ &problem.text }<p class="sm inbox-text" dir="auto">{ &problem.detail }</p></Notice> }
    });
    let others: Vec<AccountId> = muted.iter().copied().filter(|other| *other != account).collect();
    let onnotify = saving(toaster.clone(), move |on: bool| {
        let muted = others.iter().copied().chain((!on).then_some(account)).collect();
        SetInboxSettings { muted_accounts: Some(muted), ..Default::default() }
    });
    let onautomatic =
        saving(toaster.clone(), move |on: bool| SetInboxAccount { account, automatic: Some(on), cap_mills: None });
    let oncap = saving(toaster.clone(), move |cap| SetInboxAccount { account, automatic: None, cap_mills: Some(cap) });
    let money = |mills: u64| texts.networks.money(mills);
    let caps: BTreeSet<u64> = CAPS_MILLS.into_iter().chain([own.cap_mills]).collect();
    html! {
        <li key={account.to_string()} class="card stack inbox-account">
            <div class="row">
                <Avatar {account} name={own.handle.clone()} network={own.network} large=true labelled=true />
                <div class="grow"><b><bdi dir="ltr">{ &own.handle }</bdi></b><p class="sm muted">{ status }</p></div>
                if own.collector == InboxCollector::ThisComputer { <Recheck {account} /> }
            </div>
            { for problems }
            if own.collector != InboxCollector::Unsupported {
                <div class="inbox-fields">
                    <Switch id={format!("inbox-automatic-{account}")} label={t.automatic()} on={own.automatic} onchange={onautomatic} />
                    <Switch id={format!("inbox-notify-{account}")} label={texts.settings.notifications()} on={!muted.contains(&account)} onchange={onnotify} />
                    if let Some(spent) = own.spent_mills {
                        { select(&format!("inbox-cap-{account}"), t.cap(), caps.into_iter().map(|cap| (cap, money(cap))), own.cap_mills, oncap) }
                        <p class="sm muted">{ t.spent(own.network.name(), &money(spent)) }</p>
                    }
                </div>
            }
        </li>
    }
}
