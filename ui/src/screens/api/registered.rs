//! The organisation's OAuth apps, and the dialog that registers one.

use contract::api::{DeleteOauthApp, ListOauthApps, OauthApp, OauthAppRegistered, RegisterOauthApp};
use domain::api::ApiScope;
use yew::prelude::*;

use super::removal::{Removal, use_removal};
use super::{ShownOnce, picks, scope_tags};
use crate::backend::use_query;
use crate::components::{
    Button, Field, FormDialog, Icon, Notice, NoticeTone, Section, Skeleton, Switch, TextArea, TextInput, view,
};
use crate::frame::context::use_frame;
use crate::screens::team::use_attempt;

fn sets<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let setter = state.setter();
    Callback::from(move |value| setter.set(value))
}

#[component]
pub fn RegisteredApps() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.api;
    let apps = use_query(ListOauthApps {});
    let registering = use_state_eq(|| false);
    let (ask, confirm) = use_removal();
    let row = |app: &OauthApp| {
        let id = app.client_id.to_string();
        let removal = Removal {
            command: DeleteOauthApp { client_id: app.client_id },
            title: t.app_delete_title(&app.name),
            consequence: t.app_delete_what(),
            yes: t.app_delete(),
            done: t.app_deleted(),
        };
        html! {
            <li key={id.clone()} class="team-row oauth-app">
                <span class="grow api-item">
                    <b class="cut"><bdi>{ &app.name }</bdi></b>
                    <code>{ &id }</code>
                    <span class="sm muted">{ app.redirect_uris.join(" · ") }</span>
                    { scope_tags(texts, &app.scopes) }
                </span>
                <Button icon={Icon::Copy} onclick={toaster.copies(&id)}>{ t.copy_client_id() }</Button>
                <Button onclick={ask.reform(move |_: MouseEvent| removal.clone())}>{ t.app_delete() }</Button>
            </li>
        }
    };
    let list = view(&apps, html! { <Skeleton rows=2 /> }, |apps| match apps.is_empty() {
        true => html! { <p class="card quiet-card">{ t.no_registered_apps() }</p> },
        false => html! { <ul class="card list">{ for apps.iter().map(&row) }</ul> },
    });
    let show = sets(&registering);
    html! {
        <Section title={t.registered_apps()}>
            { list }
            <div class="row wrap team-actions">
                <Button id="new-oauth-app" icon={Icon::Plus} onclick={show.reform(|_: MouseEvent| true)}>{ t.register_app() }</Button>
            </div>
            if *registering { <AppForm onclose={show.reform(|()| false)} /> }
            { confirm }
        </Section>
    }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    onclose: Callback<()>,
}

#[component]
fn AppForm(props: &FormProps) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.api;
    let name = use_state_eq(String::new);
    let urls = use_state_eq(String::new);
    let scopes = use_state_eq(|| vec![ApiScope::ContentRead]);
    let confidential = use_state_eq(|| true);
    let tried = use_state_eq(|| false);
    let secret = use_state_eq(|| None::<String>);
    let attempt = use_attempt();
    if let Some(secret) = (*secret).clone() {
        return html! { <ShownOnce title={t.client_secret_ready()} explained={t.client_secret_once()} {secret} onclose={props.onclose.clone()} /> };
    }
    let (no_name, no_url, no_scope) = (name.trim().is_empty(), urls.trim().is_empty(), scopes.is_empty());
    let save = {
        let command = RegisterOauthApp {
            name: (*name).clone(),
            redirect_uris: urls.split_whitespace().map(str::to_owned).collect(),
            scopes: Some((*scopes).clone()),
            confidential: Some(*confidential),
        };
        let (attempt, tried, secret, close) = (attempt.clone(), tried.setter(), secret.setter(), props.onclose.clone());
        Callback::from(move |()| {
            tried.set(true);
            if !(no_name || no_url || no_scope) {
                let (secret, close) = (secret.clone(), close.clone());
                attempt.run(command.clone(), move |app: OauthAppRegistered| match &app.client_secret {
                    Some(new) => secret.set(Some(new.0.clone())),
                    None => close.emit(()),
                });
            }
        })
    };
    let error = |is_wrong: bool, text: &'static str| (*tried && is_wrong).then(|| AttrValue::from(text));
    html! {
        <FormDialog title={t.register_app()} save_id="oauth-app-save" changed={!(no_name && no_url)} onsave={save.clone()} onclose={props.onclose.clone()}>
            { attempt.notice(texts, None) }
            <Field id="oauth-app-name" label={t.name()} hint={t.app_name_hint()} error={error(no_name, t.name_missing())}>
                <TextInput id="oauth-app-name" value={(*name).clone()} oninput={sets(&name)} autofocus=true wrong={*tried && no_name} onenter={save} />
            </Field>
            <Field id="oauth-app-urls" label={t.redirect_urls()} hint={t.redirect_urls_hint()} error={error(no_url, t.redirect_urls_missing())}>
                <TextArea id="oauth-app-urls" value={(*urls).clone()} oninput={sets(&urls)} wrong={*tried && no_url} rows=2 />
            </Field>
            { picks(t.scopes(), &ApiScope::ALL, &scopes, |scope| t.scope(scope)) }
            if *tried && no_scope { <Notice tone={NoticeTone::Bad}><p>{ t.choose_one() }</p></Notice> }
            <Switch id="oauth-app-confidential" label={t.confidential()} hint={t.confidential_hint()} on={*confidential} onchange={sets(&confidential)} />
        </FormDialog>
    }
}
