//! The sign-in policy: an owner's settings, and what a member does when their session falls short.

use contract::sso::{GetSignInPolicy, SetSignInPolicy, SignInPolicy};
use contract::teams::{OpenAccount, Sync, Team};
use yew::prelude::*;

use super::form::{chosen, key_of, numbered};
use crate::backend::use_query;
use crate::components::{Button, Field, Icon, Look, Notice, NoticeTone, Section, Select, Skeleton, Switch, view};
use crate::frame::context::use_frame;
use crate::route::{Route, use_go};
use crate::screens::team::{SignIn, SignInDialog, use_attempt};

const HOURS: [u16; 6] = [0, 8, 12, 24, 7 * 24, 14 * 24];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub team: Team,
}

/// Opens the account's page, where a second factor is set up.
#[component]
pub fn SetUpFactor(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let server = props.team.server.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        toaster.run(OpenAccount { server: server.clone() }, texts.team.said_account())
    });
    html! { <Button look={Look::Go} icon={Icon::Key} {onclick}>{ texts.sso.set_up_factor() }</Button> }
}

/// Tells a member why their organisation doesn't sync, and what to do.
#[component]
pub fn RequiredNotice(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let (t, team) = (&texts.sso, &props.team);
    let open = use_go().reform(|_: MouseEvent| Route::SingleSignOn);
    let signing = use_state_eq(|| false);
    let sign = {
        let signing = signing.setter();
        Callback::from(move |open: bool| signing.set(open))
    };
    let needed = match team.sync {
        Sync::SsoRequired => Some((
            t.needed_here(),
            html! { <Button id="sso-needed" look={Look::Go} icon={Icon::Key} onclick={open}>{ t.open() }</Button> },
        )),
        Sync::FactorRequired => Some((t.factor_needed_why(), html! { <SetUpFactor team={team.clone()} /> })),
        Sync::SessionTooOld => Some((
            t.too_old_why(),
            html! { <Button id="sign-in-needed" look={Look::Go} icon={Icon::Key} onclick={sign.reform(|_: MouseEvent| true)}>{ texts.team.sign_in_again() }</Button> },
        )),
        _ => None,
    };
    html! {
        <>
            if let Some((why, actions)) = needed { <Notice tone={NoticeTone::Warn} {actions}><p>{ why }</p></Notice> }
            if *signing { <SignInDialog start={SignIn::at(team.server.clone())} onclose={sign.reform(|_: Option<String>| false)} /> }
        </>
    }
}

#[component]
pub fn PolicySection(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, team) = (&texts.sso, &props.team);
    let policy = use_query(GetSignInPolicy {});
    let saving = use_attempt();
    let save = {
        let saving = saving.clone();
        Callback::from(move |command: SetSignInPolicy| {
            let toaster = toaster.clone();
            saving.run(command, move |_| toaster.say(t.policy_saved()));
        })
    };
    let content = |policy: &SignInPolicy| {
        let mut hours = HOURS.to_vec();
        hours.extend(Some(policy.max_session_hours).filter(|set| !HOURS.contains(set)));
        let options = numbered(hours.iter().map(|hours| match *hours {
            0 => t.no_age_limit().to_owned(),
            hours if hours.is_multiple_of(24) => t.age_days(hours / 24),
            hours => t.age_hours(hours),
        }));
        let value = key_of(&hours, &policy.max_session_hours);
        let on_age = save.reform(move |key: AttrValue| SetSignInPolicy {
            max_session_hours: chosen(&hours, &key),
            require_second_factor: None,
        });
        let on_factor =
            save.reform(|on: bool| SetSignInPolicy { require_second_factor: Some(on), max_session_hours: None });
        let lacking = team.members.iter().filter(|member| policy.without_second_factor.contains(&member.person));
        let lacking: Vec<&str> = lacking.map(|member| member.name.as_str()).collect();
        html! {
            <div class="card stack sso-card">
                <Switch id="require-factor" label={t.require_factor()} hint={t.require_factor_hint()} on={policy.require_second_factor} onchange={on_factor} />
                if !lacking.is_empty() {
                    <div class="row">
                        <p class="grow stack sso-value"><span class="sm">{ t.without_factor(&lacking.join(", ")) }</span><span class="hint">{ t.factor_signs_out() }</span></p>
                        if policy.without_second_factor.contains(&team.me) { <SetUpFactor team={team.clone()} /> }
                    </div>
                }
                <Field id="session-age" label={t.session_age()} hint={t.session_age_hint()}>
                    <Select id="session-age" {options} {value} onchange={on_age} />
                </Field>
                { saving.notice(texts, None) }
            </div>
        }
    };
    html! { <Section title={t.policy()}>{ view(&policy, html! { <Skeleton rows=2 /> }, content) }</Section> }
}
