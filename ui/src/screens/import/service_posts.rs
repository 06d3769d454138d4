//! The preview of an import from a service: each channel with its account and its posts.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use contract::service_import::{ImportChannel, ServiceImportPreview, ServicePost, Skipped};
use domain::id::AccountId;
use domain::publishing_service::Service;
use yew::prelude::*;

use crate::components::{Notice, NoticeTone, Select};
use crate::frame::context::{Clock, use_clock};
use crate::frame::persona::use_accounts;

/// What the user changed in the preview.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Choice {
    pub accounts: BTreeMap<String, Option<AccountId>>,
    unchecked: BTreeSet<String>,
}

impl Choice {
    pub fn has(&self, post: &ServicePost) -> bool {
        post.skipped.is_none() && !self.unchecked.contains(&post.id)
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub service: Service,
    pub preview: Rc<ServiceImportPreview>,
    pub choice: Choice,
    pub onchange: Callback<Choice>,
}

#[component]
pub fn ChoosePosts(props: &Props) -> Html {
    let clock = use_clock();
    let accounts = use_accounts().data.unwrap_or_default();
    let (t, service, choice) = (&clock.texts.service_import, props.service.name(), Rc::new(props.choice.clone()));
    if props.preview.posts.is_empty() {
        return html! { <p role="status">{ t.nothing(service) }</p> };
    }
    let checkbox = |posts: &[&ServicePost]| {
        let (checked, choice) = (posts.iter().any(|post| choice.has(post)), choice.clone());
        let ids: BTreeSet<String> = posts.iter().map(|post| post.id.clone()).collect();
        let onchange = props.onchange.reform(move |_: Event| {
            let unchecked = if checked { &choice.unchecked | &ids } else { &choice.unchecked - &ids };
            Choice { unchecked, accounts: choice.accounts.clone() }
        });
        html! { <input type="checkbox" {checked} disabled={posts.iter().all(|post| post.skipped.is_some())} {onchange} /> }
    };
    let section = |(at, channel): (usize, &ImportChannel)| {
        let posts: Vec<&ServicePost> = props.preview.posts.iter().filter(|post| post.channel == channel.id).collect();
        let name = channel
            .network
            .map_or_else(|| channel.name.clone(), |network| format!("{} · {}", network.name(), channel.name));
        let fitting = accounts
            .iter()
            .map(|view| &view.account)
            .filter(|one| !one.removed && Some(one.network) == channel.network);
        let fitting = fitting.map(|account| (account.id.to_string().into(), account.full_handle().into()));
        let options: Vec<(AttrValue, AttrValue)> =
            std::iter::once(("".into(), t.no_account().into())).chain(fitting).collect();
        let value =
            choice.accounts.get(&channel.id).unwrap_or(&channel.account).map(|id| id.to_string()).unwrap_or_default();
        let (id, choice) = (channel.id.clone(), choice.clone());
        let onchange = props.onchange.reform(move |key: AttrValue| {
            let mut next = (*choice).clone();
            next.accounts.insert(id.clone(), key.parse().ok());
            next
        });
        let rows = posts.iter().map(
            |post| html! { <li><label class="row grow">{ checkbox(&[*post]) }{ post_line(post, &clock) }</label></li> },
        );
        html! {
            if !posts.is_empty() {
                <section>
                    <div class="row import-channel">
                        <label class="row grow">{ checkbox(&posts) }<b class="cut"><bdi>{ &name }</bdi></b></label>
                        <div><Select id={format!("channel-account-{at}")} label={t.account_for(&name)} {options} {value} {onchange} /></div>
                    </div>
                    <ul class="import-rows">{ for rows }</ul>
                </section>
            }
        }
    };
    html! {
        <>
            <Notice tone={NoticeTone::Warn}><p>{ t.originals_stay(service) }</p></Notice>
            <p class="sm muted">{ t.what_comes() }</p>
            { for props.preview.channels.iter().enumerate().map(section) }
        </>
    }
}

pub fn post_line(post: &ServicePost, clock: &Clock) -> Html {
    let t = &clock.texts.service_import;
    let note = match post.skipped {
        Some(Skipped::AlreadyImported) => Some(t.already_imported()),
        Some(Skipped::FromSendoff) => Some(t.sent_by_sendoff()),
        Some(Skipped::Empty) => Some(t.empty()),
        Some(Skipped::TooLong) => Some(t.too_long()),
        Some(Skipped::FileFailed) => Some(t.file_failed()),
        None => post.text_only.then(|| t.text_only()),
    };
    let mut facts: Vec<String> =
        note.into_iter().chain(post.recurring.then(|| t.recurring())).map(str::to_owned).collect();
    facts.extend((post.files > 0).then(|| t.files(post.files)));
    facts.push(post.due_at.map_or_else(|| clock.texts.import.draft().to_owned(), |at| clock.moment(at)));
    html! {
        <>
            <span class="grow cut" title={post.text.clone()}><bdi>{ &post.text }</bdi></span>
            <span class="sm muted num">{ facts.join(" · ") }</span>
        </>
    }
}
