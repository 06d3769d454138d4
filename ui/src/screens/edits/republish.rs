//! Offers to take a post down and publish it again, and names what that loses.

use contract::edits::{LiveAccount, RepublishPost};
use domain::id::PostId;
use yew::prelude::*;

use crate::backend::{call, use_action};
use crate::components::{Button, Confirm, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::frame::team::use_has_chains;
use crate::route::{Route, use_go};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub part: u16,
    pub text: String,
    pub live: LiveAccount,
    /// Nothing else is left to do here, so the new post is opened.
    pub opens_copy: bool,
}

#[component]
pub fn Republish(props: &Props) -> Html {
    let ((texts, _, toaster), go, has_chains) = (use_frame(), use_go(), use_has_chains());
    let (t, live, network) = (texts.edits, &props.live, props.live.network.name());
    let (open, action, deleted) = (use_state_eq(|| false), use_action(), use_state_eq(|| false));
    let error = use_state_eq(|| None::<String>);
    let set_open = open.setter().to_callback();
    let onyes = {
        let Props { post, part, opens_copy, .. } = *props;
        let request = RepublishPost {
            post,
            part,
            text: props.text.clone(),
            account: Some(live.account),
            already_deleted: *deleted,
        };
        let (action, error, of) = (action.clone(), error.setter(), live.network);
        Callback::from(move |()| {
            let (request, error) = (request.clone(), error.clone());
            let (toaster, go) = (toaster.clone(), go.clone());
            action.spawn(async move {
                match call(request).await {
                    Ok(copy) => {
                        toaster.say(t.said_republished(of.name()));
                        if opens_copy {
                            go.emit(Route::Post { post: copy.post });
                        }
                    }
                    Err(failure) => error.set(Some(super::explain(&failure, texts))),
                }
            });
        })
    };
    let figures = live.figures.unwrap_or_default();
    let counted = [
        figures.likes.map(|n| t.likes(n)),
        figures.replies.map(|n| t.replies(n)),
        figures.reposts.map(|n| t.shares(n)),
    ];
    let counted: Vec<String> = counted.into_iter().flatten().collect();
    let (checked, before) = (*deleted, live.parts.get(usize::from(props.part)).map(|part| &part.text));
    html! {
        <>
            <Button onclick={set_open.reform(|_: MouseEvent| true)}>{ t.republish_offer() }</Button>
            if *open {
                <Confirm open=true title={t.republish_title(network)} yes={if checked { t.republish_only() } else { t.republish() }} busy={action.is_busy()} {onyes} onclose={set_open.reform(|()| false)}>
                    <p>{ t.lost(&live.handle) }</p>
                    if !counted.is_empty() { <p><b>{ counted.join(" · ") }</b></p> }
                    if live.parts.len() > 1 { <p>{ t.whole_thread() }</p> }
                    if has_chains { <p>{ t.needs_approval() }</p> }
                    if before == Some(&props.text) {
                        <Notice tone={NoticeTone::Warn}>{ t.same_text() }</Notice>
                    } else {
                        { super::difference(before.into_iter(), &props.text, texts) }
                    }
                    if let Some(error) = &*error { <Notice tone={NoticeTone::Bad}>{ error.clone() }</Notice> }
                    <label class="choice">
                        <input type="checkbox" {checked} onchange={deleted.setter().to_callback().reform(move |_: Event| !checked)} />
                        <span>{ t.already_deleted(network) }</span>
                    </label>
                </Confirm>
            }
        </>
    }
}
