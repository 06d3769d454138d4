//! The custom domain and the email sender.

use contract::white_label::{GetWhiteLabel, SaveWhiteLabel, WhiteLabel};
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Button, Field, FormDialog, Section, Skeleton, TextInput, view};
use crate::frame::context::use_frame;
use crate::screens::sso::Domains;
use crate::screens::team::use_attempt;

#[component]
pub fn CustomDomain() -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.white_label;
    let settings = use_query(GetWhiteLabel {});
    let editing = use_state_eq(|| false);
    let show = use_callback(editing.setter(), |open: bool, editing| editing.set(open));
    view(&settings, html! { <Skeleton rows=2 /> }, |known: &WhiteLabel| {
        let verified = known.domains.iter().find(|one| one.verified_at.is_some()).map(|one| one.domain.clone());
        let sender: Vec<&str> =
            [&known.sender_name, &known.sender_address].into_iter().filter_map(Option::as_deref).collect();
        let note = match &verified {
            None => t.verify_first().to_owned(),
            Some(_) if sender.is_empty() => t.default_sender().to_owned(),
            Some(_) => t.emails_from(&sender.join(", ")),
        };
        html! {
            <>
                <Domains domains={known.domains.clone()} title={t.domains()} hint={t.domains_hint()} />
                <Section title={t.domain_and_sender()}>
                    <div class="card team-row">
                        <span class="grow api-item"><code>{ &known.url }</code><span class="sm muted">{ note }</span></span>
                        <Button id="edit-white-label" disabled={verified.is_none()} onclick={show.reform(|_: MouseEvent| true)}>{ t.edit() }</Button>
                    </div>
                </Section>
                if let Some(verified) = verified.clone().filter(|_| *editing) {
                    <Form start={known.clone()} {verified} onclose={show.reform(|()| false)} />
                }
            </>
        }
    })
}

#[derive(Properties, PartialEq)]
struct FormProps {
    start: WhiteLabel,
    /// For the examples.
    verified: String,
    onclose: Callback<()>,
}

#[component]
fn Form(props: &FormProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.white_label;
    let FormProps { start, verified, onclose } = props;
    let domain = use_state_eq(|| start.domain.clone());
    let name = use_state_eq(|| start.sender_name.clone());
    let address = use_state_eq(|| start.sender_address.clone());
    let attempt = use_attempt();
    let changed = *domain != start.domain || *name != start.sender_name || *address != start.sender_address;
    let save = {
        let command = SaveWhiteLabel {
            domain: (*domain).clone(),
            sender_name: (*name).clone(),
            sender_address: (*address).clone(),
        };
        let (attempt, onclose) = (attempt.clone(), onclose.clone());
        Callback::from(move |()| {
            let (onclose, toaster) = (onclose.clone(), toaster.clone());
            attempt.run(command.clone(), move |_| {
                onclose.emit(());
                toaster.say(t.saved());
            });
        })
    };
    let input = |id: &'static str, state: &UseStateHandle<Option<String>>, placeholder: String, autofocus: bool| {
        let (value, setter) = ((**state).clone().unwrap_or_default(), state.setter());
        let oninput = Callback::from(move |text: String| setter.set(Some(text)));
        html! { <TextInput {id} {value} {placeholder} {autofocus} {oninput} onenter={save.clone()} /> }
    };
    html! {
        <FormDialog title={t.domain_and_sender()} save_id="save-white-label" {changed} onsave={save.clone()} onclose={onclose.clone()}>
            { attempt.notice(texts, None) }
            <Field id="custom-domain" label={t.domain()} optional=true hint={t.domain_hint(&start.cname_target)}>
                { input("custom-domain", &domain, format!("social.{verified}"), true) }
            </Field>
            <Field id="sender-name" label={t.sender_name()} optional=true>
                { input("sender-name", &name, String::new(), false) }
            </Field>
            <Field id="sender-address" label={t.sender_address()} optional=true hint={t.sender_hint()}>
                { input("sender-address", &address, format!("social@{verified}"), false) }
            </Field>
        </FormDialog>
    }
}
