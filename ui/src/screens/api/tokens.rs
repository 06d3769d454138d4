//! The list of API tokens, and the dialog that creates one.

use contract::api::{ApiToken, ApiTokenCreated, CreateApiToken, ListApiTokens, RevokeApiToken};
use domain::api::ApiScope;
use domain::id::PersonId;
use yew::prelude::*;

use super::removal::{Removal, use_removal};
use super::{ShownOnce, picks, scope_tags};
use crate::backend::use_query;
use crate::components::{
    Button, Field, FormDialog, Icon, Notice, NoticeTone, Section, Select, Skeleton, TextInput, view,
};
use crate::frame::context::use_frame;
use crate::screens::team::use_attempt;

const DAYS: [u32; 4] = [7, 30, 90, 365];

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Of the organisation's members.
    pub names: Vec<(PersonId, String)>,
}

#[component]
pub fn Tokens(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.api;
    let tokens = use_query(ListApiTokens {});
    let creating = use_state_eq(|| false);
    let (ask, confirm) = use_removal();
    let row = |token: &ApiToken| {
        let creator = props.names.iter().find(|(person, _)| *person == token.creator_id).map(|(_, name)| name.clone());
        let end = clock.moment(token.expires_at);
        let expired = token.expires_at <= clock.now;
        let facts = [
            creator,
            Some(if expired { t.expired(&end) } else { t.expires(&end) }),
            Some(token.last_used_at.map_or_else(|| t.never_used().to_owned(), |at| t.last_used(&clock.relative(at)))),
        ];
        let facts = facts.into_iter().flatten().collect::<Vec<_>>().join(" · ");
        let removal = Removal {
            command: RevokeApiToken { id: token.id },
            title: t.revoke_title(&token.name),
            consequence: t.revoke_what(),
            yes: t.revoke(),
            done: t.revoked(),
        };
        html! {
            <li key={token.id.to_string()} class="team-row api-token">
                <span class="grow api-item">
                    <b class="cut"><bdi>{ &token.name }</bdi></b>
                    <span class="sm muted">{ facts }</span>
                    { scope_tags(texts, &token.scopes) }
                </span>
                <Button onclick={ask.reform(move |_: MouseEvent| removal.clone())}>{ t.revoke() }</Button>
            </li>
        }
    };
    let list = view(&tokens, html! { <Skeleton rows=2 /> }, |tokens| match tokens.is_empty() {
        true => html! { <p class="card quiet-card">{ t.no_tokens() }</p> },
        false => html! { <ul class="card list">{ for tokens.iter().map(&row) }</ul> },
    });
    let show = {
        let creating = creating.setter();
        Callback::from(move |open: bool| creating.set(open))
    };
    html! {
        <Section title={t.tokens()}>
            { list }
            <div class="row wrap team-actions">
                <Button id="new-api-token" icon={Icon::Plus} onclick={show.reform(|_: MouseEvent| true)}>{ t.new_token() }</Button>
            </div>
            if *creating { <TokenForm onclose={show.reform(|()| false)} /> }
            { confirm }
        </Section>
    }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    onclose: Callback<()>,
}

#[component]
fn TokenForm(props: &FormProps) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.api;
    let name = use_state_eq(String::new);
    let scopes = use_state_eq(|| vec![ApiScope::ContentRead]);
    let days = use_state_eq(|| 90_u32);
    let tried = use_state_eq(|| false);
    let secret = use_state_eq(|| None::<String>);
    let attempt = use_attempt();
    if let Some(secret) = (*secret).clone() {
        return html! { <ShownOnce title={t.token_ready()} explained={t.token_once()} {secret} onclose={props.onclose.clone()} /> };
    }
    let (nameless, unscoped) = (name.trim().is_empty(), scopes.is_empty());
    let save = {
        let command = CreateApiToken { name: (*name).clone(), scopes: (*scopes).clone(), expires_in_days: Some(*days) };
        let (attempt, tried, secret) = (attempt.clone(), tried.setter(), secret.setter());
        Callback::from(move |()| {
            tried.set(true);
            if !nameless && !unscoped {
                let secret = secret.clone();
                attempt.run(command.clone(), move |created: ApiTokenCreated| secret.set(Some(created.token.0.clone())));
            }
        })
    };
    let options: Vec<(AttrValue, AttrValue)> = DAYS.map(|days| (days.to_string().into(), t.days(days).into())).into();
    let ondays = {
        let days = days.setter();
        Callback::from(move |value: AttrValue| days.set(value.parse().unwrap_or(90)))
    };
    let onname = {
        let name = name.setter();
        Callback::from(move |text: String| name.set(text))
    };
    html! {
        <FormDialog title={t.new_token()} save_id="api-token-save" changed={!nameless} onsave={save.clone()} onclose={props.onclose.clone()}>
            { attempt.notice(texts, None) }
            <Field id="api-token-name" label={t.name()} hint={t.name_hint()} error={(*tried && nameless).then(|| AttrValue::from(t.name_missing()))}>
                <TextInput id="api-token-name" value={(*name).clone()} oninput={onname} autofocus=true wrong={*tried && nameless} onenter={save} />
            </Field>
            { picks(t.scopes(), &ApiScope::ALL, &scopes, |scope| t.scope(scope)) }
            if *tried && unscoped { <Notice tone={NoticeTone::Bad}><p>{ t.choose_one() }</p></Notice> }
            <Field id="api-token-days" label={t.lasts()}>
                <Select id="api-token-days" {options} value={days.to_string()} onchange={ondays} />
            </Field>
        </FormDialog>
    }
}
