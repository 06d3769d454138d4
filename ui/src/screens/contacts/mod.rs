//! Contacts: the people and companies that posts mention.

mod form;
mod look_up;

use contract::contacts::{DeleteContact, ListContacts};
use domain::Key;
use domain::document::Typed;
use domain::document::contact::Contact;
use domain::id::DocumentId;
use yew::prelude::*;

pub use self::form::ContactForm;
use crate::backend::use_query;
use crate::components::{Button, Dialog, Empty, Icon, IconButton, Look, OwnerMenu, Skeleton, TextInput, view};
use crate::frame::context::use_frame;

/// A filter is offered from this many contacts on.
const FILTERED_FROM: usize = 6;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub onclose: Callback<()>,
}

#[component]
pub fn ContactsDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.contacts;
    let all = use_query(ListContacts {});
    let editing = use_state_eq(|| None::<(Option<DocumentId>, Contact)>);
    let filter = use_state_eq(String::new);
    let edit = editing.setter().to_callback();
    if let Some((contact, start)) = (*editing).clone() {
        return html! { <ContactForm {contact} {start} onclose={edit.reform(|_: Option<Contact>| None)} /> };
    }
    let row = |contact: &Typed<Contact>| {
        let (id, text, name) = (contact.id, contact.text.clone(), &contact.text.name);
        let networks: Vec<&str> = text.handles.keys().map(|network| network.name()).collect();
        let (toaster, said) = (toaster.clone(), t.deleted(name));
        let delete = Callback::from(move |_: MouseEvent| toaster.run(DeleteContact { contact: id }, said.clone()));
        html! {
            <li key={id.to_string()}>
                <div class="grow cut">
                    <p class="cut"><b><bdi>{ name }</bdi></b></p>
                    <p class="sm muted cut">{ networks.join(" · ") }</p>
                </div>
                <OwnerMenu items={vec![Key::Document(id)]} owners={contact.owners.clone()} />
                <IconButton icon={Icon::Compose} label={t.edit(name)} onclick={edit.reform(move |_: MouseEvent| Some((Some(id), text.clone())))} />
                <IconButton icon={Icon::Trash} label={t.delete(name)} onclick={delete} />
            </li>
        }
    };
    let body = view(&all, html! { <Skeleton rows=3 /> }, |all| {
        if all.is_empty() {
            return html! { <Empty icon={Icon::Team} title={t.empty()} text={t.explanation()} /> };
        }
        let typed = filter.trim().to_lowercase();
        let rows: Vec<Html> = all.iter().filter(|contact| contact.text.matches(&typed)).map(&row).collect();
        html! {
            <div class="stack">
                <p class="sm muted">{ t.explanation() }</p>
                if all.len() >= FILTERED_FROM || !filter.is_empty() {
                    <TextInput id="contact-filter" label={t.filter()} placeholder={t.filter()} value={(*filter).clone()} oninput={filter.setter().to_callback()} />
                }
                if rows.is_empty() { <p class="muted" role="status">{ t.nothing_found() }</p> } else { <ul class="series">{ for rows }</ul> }
            </div>
        }
    });
    let add = edit.reform(|_: MouseEvent| Some((None, Contact::default())));
    let footer =
        html! { <Button id="new-contact" look={Look::Go} icon={Icon::Plus} onclick={add}>{ t.new_contact() }</Button> };
    html! { <Dialog open=true title={t.title()} wide=true onclose={props.onclose.clone()} {footer}>{ body }</Dialog> }
}

#[component]
pub fn ContactsButton() -> Html {
    let (texts, _, _) = use_frame();
    let open = use_state_eq(|| false);
    let set = open.setter().to_callback();
    html! {
        <>
            <Button id="contacts" look={Look::Quiet} onclick={set.reform(|_: MouseEvent| true)}>{ texts.contacts.title() }</Button>
            if *open { <ContactsDialog onclose={set.reform(|()| false)} /> }
        </>
    }
}
