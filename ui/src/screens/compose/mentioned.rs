//! The contacts that a draft mentions, and what each network gets for them.

use std::collections::BTreeSet;
use std::rc::Rc;

use contract::contacts::ListContacts;
use domain::account::Account;
use domain::document::contact::Contact;
use domain::mentions::{Style, can_link};
use domain::network::Network;
use domain::post::Draft;
use domain::publishing_service::Service;
pub use ui_state::screens::compose::mentioned::MentionEdit;
use yew::prelude::*;

use super::edit::Edit;
use crate::backend::use_query;
use crate::components::{Button, Icon, IconButton};
use crate::i18n::{ContactsTexts, use_texts};
use crate::screens::contacts::{ContactForm, ContactsButton};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: Rc<Draft>,
    /// The accounts that the post goes to.
    pub accounts: Rc<Vec<Account>>,
    pub on_edit: Callback<Edit>,
}

#[component]
pub fn MentionsBox(props: &Props) -> Html {
    let t = &use_texts().contacts;
    let saved = use_query(ListContacts {}).data.unwrap_or_default();
    let editing = use_state_eq(|| None::<Contact>);
    let draft = &props.draft;
    // of two with the same name, the later one is found: the draft's own copy
    let all = use_memo((saved.clone(), draft.mentions.clone()), |(saved, own)| {
        saved.iter().map(|contact| &contact.text).chain(own).cloned().collect::<Vec<_>>()
    });
    let mentioned = draft.mentioned(&all);
    if mentioned.is_empty()
        && draft.base.outgoing().all(|part| domain::text::mention::names(part.text).next().is_none())
    {
        return Html::default();
    }
    let stored = |name: &str| saved.iter().find(|contact| contact.text.name == name);
    let emit = |edit: MentionEdit| props.on_edit.reform(move |_: MouseEvent| Edit::Mention(edit.clone()));
    let card = |contact: &&Contact| {
        let (name, is_used) = (&contact.name, draft.mentions.contains(contact));
        let current = stored(name).map_or(*contact, |saved| &saved.text).clone();
        let (is_outdated, update) = (current != **contact, emit(MentionEdit::Use(current.clone())));
        html! {
            <div class="card mentioned" key={name.clone()}>
                <div class="row">
                    <b class="grow cut"><bdi>{ name }</bdi></b>
                    <IconButton icon={Icon::Compose} label={t.edit(name)} onclick={editing.setter().to_callback().reform(move |_: MouseEvent| Some(current.clone()))} />
                    if is_used { <IconButton icon={Icon::Cross} label={t.unlink(name)} onclick={emit(MentionEdit::Remove(name.clone()))} /> }
                </div>
                if is_used { { per_network(contact, &props.accounts, t) } }
                if is_outdated || !is_used {
                    <p class="sm muted">{ if is_used { t.outdated() } else { t.not_linked() } }</p>
                    <Button onclick={update}>{ if is_used { t.update() } else { t.link() } }</Button>
                }
            </div>
        }
    };
    let onclose = {
        let (editing, on_edit) = (editing.setter(), props.on_edit.clone());
        Callback::from(move |saved: Option<Contact>| {
            editing.set(None);
            if let Some(contact) = saved {
                on_edit.emit(Edit::Mention(MentionEdit::Use(contact)));
            }
        })
    };
    html! {
        <section class="box">
            <div class="box-head"><h2>{ t.mentions() }</h2><ContactsButton /></div>
            if mentioned.is_empty() { <p class="sm muted">{ t.explanation() }</p> }
            { for mentioned.iter().map(card) }
            if let Some(start) = (*editing).clone() {
                <ContactForm contact={stored(&start.name).map(|saved| saved.id)} start={start.clone()} {onclose} />
            }
        </section>
    }
}

fn per_network(contact: &Contact, accounts: &[Account], t: &'static ContactsTexts) -> Html {
    let line = |account: &Account| {
        let shown = contact.shown_on(account.network);
        let text = match (contact.handles.get(&account.network), Style::of(account.network)) {
            (Some(_), Style::Handle(_)) => shown,
            (Some(_), _) if account.is_by_hand() => t.tag_manually(&shown),
            (Some(_), _) if account.network == Network::Facebook && Service::of(account).is_none() => {
                t.linked_on_facebook(&shown)
            }
            (Some(id), _) if can_link(account, id) => t.linked(&shown),
            _ => t.name_only(&shown),
        };
        (account.network, text)
    };
    let lines: BTreeSet<(Network, String)> = accounts.iter().map(line).collect();
    let lines = lines
        .into_iter()
        .map(|(network, text)| html! { <><dt class="muted">{ network.name() }</dt><dd><bdi>{ text }</bdi></dd></> });
    html! { if !accounts.is_empty() { <dl class="sm">{ for lines }</dl> } }
}
