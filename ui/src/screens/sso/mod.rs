//! Single sign-on: an organisation's identity providers and email domains.

mod domains;
mod form;
mod mappings;
mod personas;
mod policy;
mod providers;
mod scim;
mod unnamed;

use contract::sso::{GetSingleSignOn, IdentityProvider, ListIdentityProviders, RequireSingleSignOn, SingleSignOn};
use contract::teams::{GetTeam, Sync};
use domain::team::Role;
use gloo_timers::callback::Interval;
use yew::prelude::*;

pub use self::domains::Domains;
use self::form::ProviderForm;
pub use self::policy::{RequiredNotice, SetUpFactor};
use self::providers::{MemberRow, OwnerRow};
use crate::backend::{use_query, use_query_if};
use crate::components::{Bar, Button, Empty, Icon, Look, Notice, NoticeTone, Section, Skeleton, Switch, view};
use crate::frame::context::use_frame;
use crate::route::{Route, use_go};
use crate::screens::team::use_attempt;

/// The browser reports to the server, not to this window, so the page asks: this often, and this many times.
const ASK_MS: u32 = 2_000;
const ASKS: u32 = 150;

/// The entry on the Team screen.
#[component]
pub fn SingleSignOnRow() -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.sso;
    let onclick = use_go().reform(|_: MouseEvent| Route::SingleSignOn);
    html! {
        <Section title={t.title()}>
            <div class="card team-row">
                <p class="grow muted">{ t.overview() }</p>
                <Button id="single-sign-on" icon={Icon::Key} {onclick}>{ t.open() }</Button>
            </div>
            <unnamed::UnnamedMembers />
        </Section>
    }
}

#[component]
pub fn SingleSignOnScreen() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.sso;
    let team = use_query(GetTeam {});
    let known = team.data.as_deref().and_then(Option::as_ref);
    let is_owner = known.is_some_and(|team| team.role == Role::Owner);
    let sso = use_query_if(known.map(|_| GetSingleSignOn {}));
    let providers = use_query_if(is_owner.then_some(ListIdentityProviders {}));
    let editing = use_state_eq(|| None::<Option<IdentityProvider>>);
    let visits = use_state_eq(|| 0_u32);
    let requiring = use_attempt();
    let back = use_go().reform(|_: MouseEvent| Route::Team);
    {
        let retries = [sso.retry.clone(), providers.retry.clone()];
        use_effect_with(*visits, move |visits| {
            let mut left = ASKS;
            let asking = (*visits > 0).then(|| {
                Interval::new(ASK_MS, move || {
                    if left > 0 {
                        left -= 1;
                        retries.iter().for_each(|retry| retry.emit(()));
                    }
                })
            });
            move || drop(asking)
        });
    }
    let onvisit = {
        let (visits, toaster) = (visits.clone(), toaster.clone());
        Callback::from(move |()| {
            toaster.say(t.in_browser());
            visits.set(visits.saturating_add(1));
        })
    };
    let edit = {
        let editing = editing.setter();
        Callback::from(move |next: Option<Option<IdentityProvider>>| editing.set(next))
    };
    let require = {
        let (requiring, toaster) = (requiring.clone(), toaster.clone());
        Callback::from(move |required: bool| {
            let toaster = toaster.clone();
            let said = if required { t.now_required() } else { t.now_optional() };
            requiring.run(RequireSingleSignOn { required }, move |_| toaster.say(said));
        })
    };
    let add = html! {
        if is_owner {
            <Button id="add-provider" look={Look::Go} icon={Icon::Plus} onclick={edit.reform(|_: MouseEvent| Some(None))}>{ t.add() }</Button>
        }
    };

    let listed: Vec<IdentityProvider> = providers.data.as_deref().cloned().unwrap_or_default();
    let content = |sso: &SingleSignOn| {
        if sso.providers.is_empty() && sso.domains.is_empty() {
            return html! {
                if is_owner {
                    <Section title={t.providers()}>
                        <div class="card team-row">
                            <span class="grow"><b>{ t.no_providers() }</b><span class="muted">{ t.explained() }</span></span>
                            { add.clone() }
                        </div>
                    </Section>
                } else {
                    <Empty icon={Icon::Key} title={t.no_providers()} text={t.ask_an_owner()} />
                }
            };
        }
        let rows: Html = if is_owner {
            let row = |provider: &IdentityProvider| {
                html! {
                    <OwnerRow key={provider.id.to_string()} roles={known.map(|team| team.roles.clone()).unwrap_or_default()} provider={provider.clone()} onvisit={onvisit.clone()} onedit={edit.reform(|provider: IdentityProvider| Some(Some(provider)))} />
                }
            };
            listed.iter().map(row).collect()
        } else {
            let rows = sso.providers.iter().map(|provider| html! {
                <MemberRow key={provider.id.to_string()} provider={provider.clone()} confirmed={sso.confirmed} onvisit={onvisit.clone()} />
            });
            rows.collect()
        };
        let may_require = sso.required || listed.iter().any(|provider| provider.tested_at.is_some());
        html! {
            <>
                if sso.confirmed {
                    <Notice><p>{ t.confirmed() }</p></Notice>
                } else if sso.required && !is_owner {
                    <Notice tone={NoticeTone::Warn}><p>{ t.needed_here() }</p></Notice>
                }
                <Section title={t.providers()}>
                    if sso.providers.is_empty() { <p class="card quiet-card">{ t.no_providers() }</p> } else { <ul class="card list">{ rows }</ul> }
                    if is_owner { <div class="row wrap team-actions">{ add.clone() }</div> }
                </Section>
                <Section title={t.signing_in()}>
                    <div class="card stack sso-card">
                        <div class="row">
                            <span class="grow stack sso-value">
                                <b>{ t.link() }</b><code>{ &sso.link }</code><span class="hint">{ t.link_hint() }</span>
                            </span>
                            <Button icon={Icon::Copy} onclick={toaster.copies(&sso.link)}>{ t.copy() }</Button>
                        </div>
                        if is_owner {
                            <Switch id="require-sso" label={t.require()} hint={if may_require { t.require_hint() } else { t.require_test_first() }} on={sso.required} disabled={!may_require} onchange={require.clone()} />
                            { requiring.notice(texts, None) }
                        }
                    </div>
                </Section>
                if is_owner { <Domains domains={sso.domains.clone()} /> }
            </>
        }
    };
    let body = match (&team.data, known) {
        (Some(_), None) => html! { <Empty icon={Icon::Key} title={t.title()} text={t.no_team()} /> },
        (_, Some(team)) if matches!(team.sync, Sync::FactorRequired | Sync::SessionTooOld) => {
            html! { <RequiredNotice team={team.clone()} /> }
        }
        _ => view(&sso, html! { <Skeleton rows=4 /> }, content),
    };
    let form = match ((*editing).clone(), known, &sso.data) {
        (Some(provider), Some(team), Some(sso)) => html! {
            <ProviderForm {provider} roles={team.roles.clone()} redirect_uri={sso.redirect_uri.clone()} onclose={edit.reform(|()| None)} />
        },
        _ => Html::default(),
    };
    html! {
        <>
            <Bar title={t.title()}><Button icon={Icon::Left} onclick={back}>{ t.back() }</Button></Bar>
            <div class="team">
                { body }
                if let Some(team) = known.filter(|team| is_owner && sso.data.is_some() && !team.sync.is_blocked()) {
                    <policy::PolicySection team={team.clone()} />
                    <scim::ScimSection team={team.clone()} />
                }
            </div>
            { form }
        </>
    }
}
