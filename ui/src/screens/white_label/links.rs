//! The list of client links, and the dialog that creates one.

use std::collections::BTreeSet;

use contract::accounts::{AccountView, ListAccounts};
use contract::white_label::{ClientLink, ClientLinkCreated, CreateClientLink, ListClientLinks, RevokeClientLink};
use domain::id::AccountId;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{
    Button, Confirm, Field, FormDialog, Icon, Notice, NoticeTone, Section, Select, Skeleton, Switch, TextInput,
    pick_chip, view,
};
use crate::frame::context::use_frame;
use crate::screens::api::ShownOnce;
use crate::screens::team::use_attempt;

const DAYS: [u32; 4] = [7, 30, 90, 365];

fn account_name(view: &AccountView) -> String {
    format!("{} · {}", view.account.network.name(), view.account.full_handle())
}

#[component]
pub fn Links() -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.white_label;
    let links = use_query(ListClientLinks {});
    let accounts = use_query(ListAccounts {}).data.unwrap_or_default();
    let creating = use_state_eq(|| false);
    let revoking = use_state_eq(|| None::<ClientLink>);
    let show = use_callback(creating.setter(), |open: bool, creating| creating.set(open));
    let ask = use_callback(revoking.setter(), |link: Option<ClientLink>, revoking| revoking.set(link));
    let attempt = use_attempt();
    let row = |link: &ClientLink| {
        let state = match (link.active, link.expires_at <= clock.now) {
            (_, true) => texts.api.expired(&clock.moment(link.expires_at)),
            (true, false) => texts.api.expires(&clock.moment(link.expires_at)),
            (false, false) => t.inactive().to_owned(),
        };
        let opened =
            link.last_opened_at.map_or_else(|| t.never_opened().to_owned(), |at| t.last_opened(&clock.relative(at)));
        let facts = [
            link.calendar.then(|| t.calendar()),
            link.report.then(|| t.report()),
            Some(state.as_str()),
            Some(opened.as_str()),
        ];
        let facts = facts.into_iter().flatten().collect::<Vec<_>>().join(" · ");
        let shared = accounts.iter().filter(|view| link.accounts.contains(&view.account.id));
        let chosen = link.clone();
        html! {
            <li key={link.id.to_string()} class="team-row">
                <span class="grow api-item">
                    <b class="cut"><bdi>{ &link.name }</bdi></b>
                    <span class="sm muted">{ facts }</span>
                    <span class="row wrap">{ for shared.map(|view| html! { <span class="tag">{ account_name(view) }</span> }) }</span>
                </span>
                <Button onclick={ask.reform(move |_: MouseEvent| Some(chosen.clone()))}>{ texts.api.revoke() }</Button>
            </li>
        }
    };
    let list = view(&links, html! { <Skeleton rows=2 /> }, |links| match links.is_empty() {
        true => html! { <p class="card quiet-card">{ t.no_links() }</p> },
        false => html! { <ul class="card list">{ for links.iter().map(&row) }</ul> },
    });
    let confirm = revoking.as_ref().map(|link| {
        let (running, close, id) = (attempt.clone(), ask.clone(), link.id);
        let onyes = Callback::from(move |()| {
            let (close, toaster) = (close.clone(), toaster.clone());
            running.run(RevokeClientLink { id }, move |()| {
                close.emit(None);
                toaster.say(t.revoked());
            });
        });
        html! {
            <Confirm open=true title={texts.api.revoke_title(&link.name)} yes={texts.api.revoke()} busy={attempt.is_busy()} {onyes} onclose={ask.reform(|()| None)}>
                <p>{ t.revoke_what() }</p>
                { attempt.notice(texts, None) }
            </Confirm>
        }
    });
    html! {
        <Section title={t.links()}>
            { list }
            <div class="row wrap team-actions">
                <Button id="new-client-link" icon={Icon::Plus} onclick={show.reform(|_: MouseEvent| true)}>{ t.new_link() }</Button>
            </div>
            if *creating { <LinkForm onclose={show.reform(|()| false)} /> }
            { confirm.unwrap_or_default() }
        </Section>
    }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    onclose: Callback<()>,
}

#[component]
fn LinkForm(props: &FormProps) -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.white_label;
    let accounts = use_query(ListAccounts {}).data.unwrap_or_default();
    let name = use_state_eq(String::new);
    let chosen = use_state_eq(BTreeSet::<AccountId>::new);
    let (calendar, report) = (use_state_eq(|| true), use_state_eq(|| true));
    let days = use_state_eq(|| 30_u32);
    let tried = use_state_eq(|| false);
    let url = use_state_eq(|| None::<String>);
    let attempt = use_attempt();
    let onname = use_callback(name.setter(), |text: String, name| name.set(text));
    let oncalendar = use_callback(calendar.setter(), |on: bool, calendar| calendar.set(on));
    let onreport = use_callback(report.setter(), |on: bool, report| report.set(on));
    let ondays = use_callback(days.setter(), |value: AttrValue, days| days.set(value.parse().unwrap_or(30)));
    if let Some(secret) = (*url).clone() {
        return html! { <ShownOnce title={t.link_ready()} explained={t.link_once()} {secret} onclose={props.onclose.clone()} /> };
    }
    let nameless = name.trim().is_empty();
    let missing =
        if chosen.is_empty() { Some(t.choose_account()) } else { (!*calendar && !*report).then(|| t.choose_view()) };
    let save = {
        let command = CreateClientLink {
            name: (*name).clone(),
            accounts: Some(chosen.iter().copied().collect()),
            calendar: Some(*calendar),
            report: Some(*report),
            time_zone: None,
            expires_in_days: Some(*days),
        };
        let (attempt, tried, url) = (attempt.clone(), tried.setter(), url.setter());
        Callback::from(move |()| {
            tried.set(true);
            if !nameless && missing.is_none() {
                let url = url.clone();
                attempt.run(command.clone(), move |created: ClientLinkCreated| url.set(Some(created.url.0.clone())));
            }
        })
    };
    let chip = |view: &AccountView| {
        let (next, setter) = (&*chosen ^ &BTreeSet::from([view.account.id]), chosen.setter());
        let toggle = Callback::from(move |_| setter.set(next.clone()));
        pick_chip(chosen.contains(&view.account.id), toggle, Html::default(), &account_name(view))
    };
    let options: Vec<(AttrValue, AttrValue)> =
        DAYS.map(|days| (days.to_string().into(), texts.api.days(days).into())).into();
    html! {
        <FormDialog title={t.new_link()} save_id="save-client-link" changed={!nameless} onsave={save.clone()} onclose={props.onclose.clone()}>
            { attempt.notice(texts, None) }
            <Field id="client-name" label={t.client()} hint={t.client_hint()} error={(*tried && nameless).then(|| AttrValue::from(texts.api.name_missing()))}>
                <TextInput id="client-name" value={(*name).clone()} oninput={onname} autofocus=true wrong={*tried && nameless} onenter={save} />
            </Field>
            <fieldset class="api-picks">
                <legend>{ t.accounts() }</legend>
                if accounts.is_empty() { <p class="muted">{ t.no_accounts() }</p> }
                <div class="row wrap">{ for accounts.iter().filter(|view| !view.account.removed).map(chip) }</div>
            </fieldset>
            <Switch id="client-calendar" label={t.calendar()} hint={t.calendar_hint()} on={*calendar} onchange={oncalendar} />
            <Switch id="client-report" label={t.report()} hint={t.report_hint()} on={*report} onchange={onreport} />
            <Field id="client-days" label={texts.api.lasts()}>
                <Select id="client-days" {options} value={days.to_string()} onchange={ondays} />
            </Field>
            if let Some(missing) = missing.filter(|_| *tried) { <Notice tone={NoticeTone::Bad}><p>{ missing }</p></Notice> }
        </FormDialog>
    }
}
