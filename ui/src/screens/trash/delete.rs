//! Deleting a post that is published: the person chooses where to take it down, and reads where it stays live.

use std::collections::BTreeSet;

use contract::Code;
use contract::accounts::ListAccounts;
use contract::posts::{DeletePost, GetPost};
use contract::trash::TakeDownPost;
use domain::account::Account;
use domain::id::{AccountId, PostId};
use domain::job::Job;
use domain::network::Network;
use domain::post::PostStatus;
use yew::prelude::*;

use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Dialog, Look, Notice, NoticeTone, Skeleton, view};
use crate::frame::context::use_frame;
use crate::i18n::TrashTexts;

/// Whether a post in this state is, or may well be, on a network: deleting it opens [`DeleteDialog`].
pub const fn may_be_live(status: PostStatus) -> bool {
    matches!(status, PostStatus::Publishing | PostStatus::Published | PostStatus::Unsure | PostStatus::Failed)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// If it is in the trash already, the dialog only takes it down.
    pub post: PostId,
    /// With whether the post was deleted.
    pub onclose: Callback<bool>,
}

#[component]
pub fn DeleteDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, post) = (&texts.trash, props.post);
    let read = use_query(GetPost { post });
    let accounts = use_query(ListAccounts {}).data;
    let ticked = use_state_eq(BTreeSet::<AccountId>::new);
    let failures = use_state_eq(Vec::<String>::new);
    let action = use_action();
    // as it was when the dialog opened: it must not change its words while it closes
    let in_trash = *use_memo(read.data.is_some(), |_| read.data.as_ref().is_some_and(|view| view.post.deleted));

    let jobs = read.data.iter().flat_map(|view| &view.jobs).filter(|job| job.may_be_live());
    let account_of = |job: &Job| accounts.as_ref()?.iter().map(|view| &view.account).find(|one| one.id == job.account);
    let places: Vec<(&Job, &Account)> = jobs.filter_map(|job| Some((job, account_of(job)?))).collect();
    let (chosen, kept): (Vec<_>, Vec<_>) =
        places.iter().copied().partition(|(_, account)| !account.is_by_hand() && ticked.contains(&account.id));
    let chosen: Vec<(AccountId, Network)> = chosen.iter().map(|(_, account)| (account.id, account.network)).collect();
    let stays: BTreeSet<&str> =
        kept.iter().filter(|(job, _)| job.is_live()).map(|(_, account)| account.network.name()).collect();
    let stays = stays.into_iter().collect::<Vec<_>>().join(", ");

    let confirm = {
        let (chosen, onclose, failures, action) =
            (chosen.clone(), props.onclose.clone(), failures.setter(), action.clone());
        Callback::from(move |_: MouseEvent| {
            let (chosen, toaster, onclose) = (chosen.clone(), toaster.clone(), onclose.clone());
            let failures = failures.clone();
            action.spawn(async move {
                let mut failed = Vec::new();
                for (account, network) in &chosen {
                    let answer = call(TakeDownPost { post, accounts: vec![*account] }).await;
                    if answer.as_ref().is_ok_and(|answer| !answer.unconfirmed.is_empty()) {
                        toaster.complain(t.part_may_be_live(network.name()));
                    }
                    if let Err(error) = answer {
                        let why = match error.code {
                            // these name the cause, which the general text for the code would hide
                            Code::BadRequest => error.message.clone(),
                            Code::WrongCredentials => t.no_sign_in().to_owned(),
                            _ => format!("{} {}", texts.error(&error), error.detail.as_deref().unwrap_or_default()),
                        };
                        failed.push(t.not_taken_down(network.name(), why.trim_end()));
                    }
                }
                // a post that is still live against the person's wish stays in view
                if failed.is_empty() && in_trash {
                    toaster.say(t.said_taken_down());
                    onclose.emit(false);
                } else if failed.is_empty() {
                    match call(DeletePost { post }).await {
                        Ok(answer) => {
                            let said = super::deleted(texts, t.said_deleted(), &answer);
                            // no "Undo" beside what cannot be undone
                            if chosen.is_empty() {
                                toaster.done(said, &answer);
                            } else {
                                toaster.say(format!("{} {said}", t.said_taken_down()));
                            }
                            onclose.emit(true);
                        }
                        Err(error) => failed.push(texts.error(&error)),
                    }
                }
                failures.set(failed);
            });
        })
    };
    let row = |(job, account): &(&Job, &Account)| {
        let (id, network, handle) = (account.id, account.network.name(), account.full_handle());
        if account.is_by_hand() {
            return html! { <p class="sm" key={id.to_string()}>{ t.delete_it_there(network, &handle) }</p> };
        }
        let label = if job.finished_at.is_some() { TrashTexts::take_down_from } else { TrashTexts::stop_and_take_down };
        let (checked, ticked) = (ticked.contains(&id), ticked.clone());
        let onchange = move |_: Event| {
            let mut next = (*ticked).clone();
            if !next.remove(&id) {
                next.insert(id);
            }
            ticked.set(next);
        };
        html! {
            <label class="choice" key={id.to_string()}>
                <input type="checkbox" {checked} disabled={action.is_busy()} {onchange} />
                <span>{ label(t, network, &handle) }</span>
            </label>
        }
    };
    let body = view(&read, html! { <Skeleton rows=2 /> }, |_| {
        html! {
            <div class="stack confirm" id="take-down">
                if places.iter().any(|(_, account)| !account.is_by_hand()) { <p>{ t.choose() }</p> }
                <div class="stack">{ for places.iter().map(row) }</div>
                { for places.iter().filter(|(job, _)| !job.is_live() || job.unconfirmed().is_some()).map(|(_, account)| html! {
                    <p class="sm">{ t.unconfirmed(account.network.name(), &account.full_handle()) }</p>
                }) }
                if !chosen.is_empty() { <p class="sm">{ t.cannot_undo() }</p> }
                if places.is_empty() && !in_trash { <p>{ t.goes_to_trash() }</p> }
                if !stays.is_empty() { <Notice>{ t.stays_live(&stays) }</Notice> }
                { for failures.iter().map(|failure| html! { <Notice tone={NoticeTone::Bad}>{ failure.clone() }</Notice> }) }
            </div>
        }
    });
    let yes = match (in_trash, chosen.is_empty()) {
        (true, _) => t.take_down(),
        (false, false) => t.take_down_and_delete(),
        (false, true) if places.is_empty() => t.delete(),
        (false, true) => t.delete_here(),
    };
    let disabled = read.data.is_none() || accounts.is_none() || (in_trash && chosen.is_empty());
    let footer = html! {
        <>
            <Button onclick={props.onclose.reform(|_: MouseEvent| false)}>{ texts.frame.cancel() }</Button>
            <Button id="confirm-yes" look={Look::Danger} busy={action.is_busy()} {disabled} onclick={confirm}>{ yes }</Button>
        </>
    };
    let title = if in_trash { t.take_down_title() } else { t.delete_title() };
    html! { <Dialog open=true {title} onclose={props.onclose.reform(|()| false)} {footer}>{ body }</Dialog> }
}
