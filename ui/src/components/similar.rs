//! Posts on the network that may be an unconfirmed one, and the two answers to that.

use contract::program::OpenLink;
use domain::job::{Decision, Job};
use yew::prelude::*;

use super::unconfirmed::decide;
use crate::backend::use_action;
use crate::components::{Button, Icon, Look};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub job: Job,
}

#[component]
pub fn SimilarPosts(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let action = use_action();
    let (t, posts) = (&texts.delivery, props.job.similar_to_decide());
    let (question, send) = match posts.len() {
        0 => return Html::default(),
        1 => (t.similar_one(), t.similar_send_anyway()),
        _ => (t.similar_several(), t.similar_send_despite_all()),
    };
    let button = |name: &'static str, decision: Decision, said: &'static str| {
        let (job, toaster, action, busy) = (props.job.id, toaster.clone(), action.clone(), action.is_busy());
        let onclick = Callback::from(move |_: MouseEvent| {
            action.spawn(decide(toaster.clone(), texts, job, decision.clone(), said));
        });
        html! { <Button {busy} {onclick}>{ name }</Button> }
    };
    let despite = posts.iter().map(|post| post.remote.id.clone()).collect();
    let send = button(send, Decision::SendAnyway { despite }, texts.today.said_again());
    let rows = posts.iter().map(|post| {
        let (toaster, url) = (toaster.clone(), post.remote.url.clone());
        let is_it = button(t.similar_is_it(), Decision::ItIsThere { url: url.clone() }, texts.today.said_there());
        let open = Callback::from(move |_: MouseEvent| toaster.run_quietly(OpenLink { url: url.clone() }));
        html! {
            <>
                <blockquote dir="auto">{ if post.excerpt.is_empty() { t.similar_no_text() } else { post.excerpt.as_str() } }</blockquote>
                <div class="row wrap">
                    if props.job.may_be_there(false, clock.now) { { is_it } }
                    if posts.len() == 1 { { send.clone() } }
                    if !post.remote.url.is_empty() {
                        <Button look={Look::Quiet} icon={Icon::Link} onclick={open}>{ texts.frame.open_on_network() }</Button>
                    }
                </div>
            </>
        }
    });
    let rows: Html = rows.collect();
    html! {
        <div class="similar-posts sm" role="group" aria-label={question}>
            <b>{ question }</b>
            { rows }
            if posts.len() > 1 { <div class="row wrap">{ send }</div> }
        </div>
    }
}
