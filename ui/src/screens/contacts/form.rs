//! The dialog that adds or edits one contact.

use contract::accounts::ListAccounts;
use contract::contacts::{ContactSaved, ListContacts, SaveContact};
use contract::people::PersonFound;
use domain::document::contact::Contact;
use domain::document::{Body as _, FieldError, Problem};
use domain::id::{AccountId, DocumentId};
use domain::mentions::Style;
use domain::network::Network;
use domain::publishing_service::Service;
use yew::prelude::*;

use super::look_up::LookUp;
use crate::backend::use_query;
use crate::components::{Button, Field, FormDialog, Look, TextInput};
use crate::frame::context::{Undoable, use_frame};
use crate::i18n::{Texts, problem};

impl Undoable for ContactSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// `None` adds one.
    pub contact: Option<DocumentId>,
    pub start: Contact,
    /// With the contact, if it was saved.
    pub onclose: Callback<Option<Contact>>,
}

/// The id of an invalid field, and what is wrong with it.
type Invalid = (String, String);

#[component]
pub fn ContactForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.contacts;
    let form = use_state_eq(|| props.start.clone());
    let (tried, shows_all) = (use_state_eq(|| false), use_state_eq(|| false));
    let others = use_query(ListContacts {}).data.unwrap_or_default();
    let accounts = use_query(ListAccounts {}).data.unwrap_or_default();
    let checked = (*form).clone().checked().map_err(|error| explained(&error, texts)).and_then(|text| {
        let is_taken = others.iter().any(|other| other.text.name == text.name && Some(other.id) != props.contact);
        if is_taken { Err(("contact-name".to_owned(), t.name_taken().to_owned())) } else { Ok(text) }
    });
    let invalid = checked.clone().err().filter(|_| *tried);
    let onsave = {
        let (contact, base, onclose) =
            (props.contact, props.contact.map(|_| props.start.clone()), props.onclose.clone());
        Callback::from(move |()| {
            tried.set(checked.is_err());
            let text = match checked.clone() {
                Ok(text) => text,
                Err((id, _)) => return crate::platform::focus_id(&id),
            };
            let (said, onclose) = (t.saved(&text.name), onclose.clone());
            toaster.run_then(SaveContact { contact, text, base: base.clone() }, said, move |saved| {
                if let Some(saved) = saved {
                    onclose.emit(Some(saved.contact.text.clone()));
                }
            });
        })
    };
    let on = |network: Network| {
        let all = accounts.iter().map(|view| &view.account);
        all.filter(move |account| account.network == network && !account.removed)
    };
    let able_to_search = |network: Network| -> Vec<AccountId> {
        on(network)
            .filter(|account| !account.is_by_hand() && Service::of(account).is_none())
            .map(|account| account.id)
            .collect()
    };
    let (shown, hidden): (Vec<Network>, Vec<Network>) =
        Network::ALL.into_iter().filter(|network| Style::of(*network) != Style::NameOnly).partition(|network| {
            *shows_all || accounts.is_empty() || on(*network).next().is_some() || form.handles.contains_key(network)
        });
    let fields = Fields { form: &form, invalid, texts };
    let (linked, plain): (Vec<Network>, Vec<Network>) =
        shown.into_iter().partition(|network| Style::of(*network) == Style::Linked);
    let title = if props.contact.is_some() { t.edit_title() } else { t.new_contact() };
    html! {
        <FormDialog {title} save_id="save-contact" changed={*form != props.start} {onsave} onclose={props.onclose.reform(|()| None)}>
            { fields.input("name", t.name(), t.name_hint(), Some(&form.name), |form, text| form.name = text) }
            <div class="contact-fields">{ for plain.into_iter().map(|network| fields.handle(network)) }</div>
            { for linked.into_iter().map(|network| fields.linked(network, able_to_search(network))) }
            if !hidden.is_empty() {
                <div><Button look={Look::Quiet} onclick={shows_all.setter().to_callback().reform(|_: MouseEvent| true)}>{ t.all_networks() }</Button></div>
            }
            if props.contact.is_some() { <p class="hint">{ t.posts_unchanged() }</p> }
        </FormDialog>
    }
}

fn explained(error: &FieldError, texts: &'static Texts) -> Invalid {
    let sentence = match (error.problem, error.field.as_str()) {
        (Problem::Invalid, "name") => texts.contacts.invalid_name().to_owned(),
        (Problem::Invalid, "handles.linkedin" | "handles.facebook") => texts.contacts.invalid_id().to_owned(),
        (Problem::Invalid, _) => texts.contacts.invalid_handle().to_owned(),
        (other, _) => problem(other, texts),
    };
    (format!("contact-{}", error.field.replace('.', "-")), sentence)
}

struct Fields<'a> {
    form: &'a UseStateHandle<Contact>,
    invalid: Option<Invalid>,
    texts: &'static Texts,
}

impl Fields<'_> {
    fn change<T: 'static>(&self, set: impl Fn(&mut Contact, T) + 'static) -> Callback<T> {
        let form = self.form.clone();
        Callback::from(move |value| {
            let mut next = (*form).clone();
            set(&mut next, value);
            form.set(next);
        })
    }

    fn input(
        &self,
        key: &str,
        label: &str,
        hint: &'static str,
        value: Option<&String>,
        set: impl Fn(&mut Contact, String) + 'static,
    ) -> Html {
        let id = format!("contact-{key}");
        let error =
            self.invalid.clone().filter(|(field, _)| *field == id).map(|(_, sentence)| AttrValue::from(sentence));
        html! {
            <Field id={id.clone()} label={label.to_owned()} {hint} error={error.clone()}>
                <TextInput id={id.clone()} value={value.cloned().unwrap_or_default()} oninput={self.change(set)} autofocus={key == "name"} wrong={error.is_some()} />
            </Field>
        }
    }

    fn handle(&self, network: Network) -> Html {
        let t = &self.texts.contacts;
        let hint = match network {
            Network::Bluesky => t.hint_bluesky(),
            Network::Mastodon => t.hint_mastodon(),
            Network::LinkedIn => t.hint_linkedin(),
            Network::Facebook => t.hint_facebook(),
            _ => "",
        };
        let (key, value) = (format!("handles-{}", network.wire()), self.form.handles.get(&network));
        self.input(&key, network.name(), hint, value, move |form, text| drop(form.handles.insert(network, text)))
    }

    fn linked(&self, network: Network, accounts: Vec<AccountId>) -> Html {
        let t = &self.texts.contacts;
        let (key, value) = (format!("names-{}", network.wire()), self.form.names.get(&network));
        let typed = self.form.handles.get(&network).filter(|typed| !typed.trim().is_empty()).unwrap_or(&self.form.name);
        let onpick = self.change(move |form, found: PersonFound| {
            form.handles.insert(network, found.handle);
            form.names.insert(network, found.name);
        });
        html! {
            <div class="contact-fields" key={network.wire()}>
                { self.handle(network) }
                { self.input(&key, &t.name_on(network.name()), t.name_on_hint(), value, move |form, text| drop(form.names.insert(network, text))) }
                if !accounts.is_empty() { <LookUp {network} {accounts} typed={typed.clone()} {onpick} /> }
            </div>
        }
    }
}
