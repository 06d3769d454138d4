//! An organisation's email domains.

use contract::sso::{AddEmailDomain, EmailDomain, RemoveEmailDomain, VerifyEmailDomain};
use yew::prelude::*;

use crate::components::{Button, Icon, IconButton, Section, TextInput};
use crate::frame::context::use_frame;
use crate::screens::team::use_attempt;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub domains: Vec<EmailDomain>,
    /// In place of the texts for single sign-on.
    #[prop_or_default]
    pub title: Option<&'static str>,
    #[prop_or_default]
    pub hint: Option<&'static str>,
}

#[component]
pub fn Domains(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.sso;
    let typed = use_state_eq(String::new);
    let adding = use_attempt();
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |text: String| typed.set(text))
    };
    let add = {
        let (adding, domain, oninput) = (adding.clone(), (*typed).clone(), oninput.clone());
        Callback::from(move |()| {
            let oninput = oninput.clone();
            adding.run(AddEmailDomain { domain: domain.clone() }, move |_| oninput.emit(String::new()));
        })
    };
    html! {
        <Section title={props.title.unwrap_or(t.domains())}>
            <ul class="card list">
                { for props.domains.iter().map(|domain| html! { <Row key={domain.id.to_string()} domain={domain.clone()} /> }) }
                <li class="team-row sso-row">
                    <p class="grow muted">{ props.hint.unwrap_or(t.domains_hint()) }</p>
                    <TextInput id="new-domain" class={classes!("sso-domain")} label={AttrValue::from(t.domain())} placeholder="example.com" value={(*typed).clone()} {oninput} onenter={add.clone()} />
                    <Button id="add-domain" icon={Icon::Plus} busy={adding.is_busy()} onclick={add.reform(|_: MouseEvent| ())}>{ t.add_domain() }</Button>
                    { adding.notice(texts, None) }
                </li>
            </ul>
        </Section>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    domain: EmailDomain,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.sso;
    let attempt = use_attempt();
    let EmailDomain { id, domain, record_name, record_value, verified_at } = props.domain.clone();
    let verify = {
        let (attempt, toaster) = (attempt.clone(), toaster.clone());
        Callback::from(move |_: MouseEvent| {
            let toaster = toaster.clone();
            attempt.run(VerifyEmailDomain { id }, move |done| toaster.say(t.verified_now(&done.domain)));
        })
    };
    let remove = {
        let (attempt, toaster, said) = (attempt.clone(), toaster.clone(), t.removed(&domain));
        Callback::from(move |_: MouseEvent| {
            let (toaster, said) = (toaster.clone(), said.clone());
            attempt.run(RemoveEmailDomain { id }, move |()| toaster.say(said.clone()));
        })
    };
    html! {
        <li class="team-row sso-row">
            <span class="grow sso-value">
                <b class="cut">{ &domain }</b>
                if verified_at.is_none() {
                    <span class="sm muted">{ t.record() }</span>
                    <code>{ &record_name }</code>
                    <code>{ &record_value }</code>
                }
            </span>
            if verified_at.is_some() {
                <span class="sync-word sm good"><i aria-hidden="true"></i>{ t.verified() }</span>
            } else {
                <IconButton icon={Icon::Copy} label={format!("{}: {record_name}", t.copy())} onclick={toaster.copies(&record_value)} />
                <Button busy={attempt.is_busy()} onclick={verify}>{ t.verify() }</Button>
            }
            <IconButton icon={Icon::Trash} label={format!("{}: {domain}", t.remove())} onclick={remove} />
            { attempt.notice(texts, None) }
        </li>
    }
}
