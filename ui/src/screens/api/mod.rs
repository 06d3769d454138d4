//! Apps, API tokens and outgoing webhooks of an organisation.

mod connected;
mod log;
mod registered;
mod removal;
mod tokens;
mod webhooks;

use contract::teams::GetTeam;
use domain::api::ApiScope;
use yew::prelude::*;

use self::connected::ConnectedApps;
use self::registered::RegisteredApps;
use self::tokens::Tokens;
use self::webhooks::Webhooks;
use crate::backend::use_query;
use crate::components::{Bar, Button, Dialog, Empty, Icon, Look, Section, Skeleton, pick_chip, view};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::route::{Route, use_go};

/// The entry on the Team screen.
#[component]
pub fn ApiRow() -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.api;
    let onclick = use_go().reform(|_: MouseEvent| Route::Api);
    html! {
        <Section title={t.title()}>
            <div class="card team-row">
                <p class="grow muted">{ t.explained() }</p>
                <Button id="api" icon={Icon::Link} {onclick}>{ t.open() }</Button>
            </div>
        </Section>
    }
}

#[component]
pub fn ApiScreen() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.api;
    let team = use_query(GetTeam {});
    let back = use_go().reform(|_: MouseEvent| Route::Team);
    let body = view(&team, html! { <Skeleton rows=4 /> }, |team| {
        let Some(team) = team else {
            return html! { <Empty icon={Icon::Link} title={t.title()} text={t.no_team()} /> };
        };
        let link = |path: &str, hint: &'static str| {
            let url = format!("{}{path}", team.server);
            html! {
                <li class="team-row">
                    <span class="grow api-item"><code>{ &url }</code><span class="hint">{ hint }</span></span>
                    <Button icon={Icon::Copy} onclick={toaster.copies(&url)}>{ texts.frame.copy() }</Button>
                </li>
            }
        };
        let names: Vec<_> = team.members.iter().map(|member| (member.person, member.name.clone())).collect();
        html! {
            <>
                <Section title={t.reference()}>
                    <ul class="card list">{ link("/docs", t.reference_hint()) }{ link("/mcp", t.mcp_hint()) }</ul>
                </Section>
                <ConnectedApps names={names.clone()} />
                <Tokens {names} />
                if team.role.may_manage_members() { <Webhooks /><RegisteredApps /> }
            </>
        }
    });
    html! {
        <>
            <Bar title={t.title()}><Button icon={Icon::Left} onclick={back}>{ t.back() }</Button></Bar>
            <div class="team">{ body }</div>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct ShownOnceProps {
    pub title: AttrValue,
    pub explained: AttrValue,
    pub secret: String,
    pub onclose: Callback<()>,
}

/// A secret that the server won't show again.
#[component]
pub fn ShownOnce(props: &ShownOnceProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let footer = html! {
        <>
            <Button id="secret-done" onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.done() }</Button>
            <Button look={Look::Go} icon={Icon::Copy} onclick={toaster.copies(&props.secret)}>{ texts.frame.copy() }</Button>
        </>
    };
    html! {
        <Dialog open=true title={props.title.clone()} onclose={props.onclose.clone()} {footer} sticky=true warning={texts.frame.close_shown_once()}>
            <div class="stack">
                <p>{ props.explained.clone() }</p>
                <p id="secret" class="mono path">{ &props.secret }</p>
            </div>
        </Dialog>
    }
}

fn scope_tags(texts: &Texts, scopes: &[ApiScope]) -> Html {
    let tag = |scope: &ApiScope| html! { <span class="tag" title={scope.wire()}>{ texts.api.scope(*scope) }</span> };
    html! { <span class="row wrap">{ for scopes.iter().map(tag) }</span> }
}

/// Chips for choosing any of `all`.
fn picks<T: Copy + PartialEq + 'static>(
    label: &'static str,
    all: &[T],
    chosen: &UseStateHandle<Vec<T>>,
    name: impl Fn(T) -> &'static str,
) -> Html {
    let chip = |one: &T| {
        let on = chosen.contains(one);
        let next: Vec<T> = all.iter().copied().filter(|other| chosen.contains(other) != (other == one)).collect();
        let chosen = chosen.setter();
        pick_chip(on, Callback::from(move |_| chosen.set(next.clone())), Html::default(), name(*one))
    };
    html! {
        <fieldset class="api-picks">
            <legend>{ label }</legend>
            <div class="row wrap">{ for all.iter().map(chip) }</div>
        </fieldset>
    }
}
