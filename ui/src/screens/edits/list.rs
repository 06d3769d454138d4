//! One edit, how it stands on each account, and the decisions that it needs.

use std::rc::Rc;

use contract::edits::{CancelPostEdit, EditDelivery, EditState, EditView, PostEdits};
use contract::publishing::DecideJob;
use domain::id::{JobId, PostId};
use domain::job::Decision;
use yew::prelude::*;

use super::republish::Republish;
use crate::components::{Button, Glyph, Icon, JobLogDialog, Look, To};
use crate::frame::context::use_frame;
use crate::route::Route;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub edit: EditView,
    pub data: Rc<PostEdits>,
    pub reads_only: bool,
}

#[component]
pub fn EditCard(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, edit) = (texts.edits, &props.edit);
    let log = use_state_eq(|| None::<JobId>);
    let show_log = log.setter().to_callback();
    let row = |delivery: &EditDelivery| {
        let (job, live) = (delivery.job, props.data.accounts.iter().find(|one| one.account == delivery.account)?);
        let (class, icon, state) = match delivery.state {
            EditState::Queued => ("scheduled", Icon::Clock, t.queued()),
            EditState::AwaitingApproval => ("in_review", Icon::Eye, t.awaiting_approval()),
            EditState::Applying => ("publishing", Icon::Send, t.applying()),
            EditState::Applied => ("published", Icon::Check, t.applied()),
            EditState::Unconfirmed => ("unsure", Icon::Question, t.unconfirmed()),
            EditState::Failed => ("failed", Icon::Warning, t.failed()),
            EditState::Rejected => ("failed", Icon::Warning, t.rejected()),
            EditState::Cancelled => ("draft", Icon::Undo, t.cancelled()),
        };
        let decide = |decision: Decision| {
            let toaster = toaster.clone();
            Callback::from(move |_: MouseEvent| toaster.run_quietly(DecideJob { job, decision: decision.clone() }))
        };
        Some(html! {
            <li class="stack" key={job.to_string()}>
                <div class="row sm">
                    <bdi class="grow cut">{ format!("{} · {}", live.network.name(), live.handle) }</bdi>
                    <span class={classes!("st", class)} role="status"><Glyph {icon} />{ state }</span>
                </div>
                if let Some(reason) = &delivery.reason { <p class="sm muted" dir="auto">{ reason }</p> }
                if matches!(delivery.state, EditState::Failed | EditState::Unconfirmed) && !props.reads_only {
                    <div class="row wrap">
                        <Button onclick={decide(Decision::PublishNow)}>{ texts.today.try_again() }</Button>
                        if delivery.state == EditState::Unconfirmed {
                            <Button onclick={decide(Decision::ItIsThere { url: String::new() })}>{ t.mark_applied() }</Button>
                        } else {
                            <Republish post={props.post} part={edit.part} text={edit.text.clone()} live={live.clone()} opens_copy=true />
                        }
                        <Button look={Look::Quiet} onclick={show_log.reform(move |_: MouseEvent| Some(job))}>{ texts.today.log() }</Button>
                    </div>
                }
            </li>
        })
    };
    let cancel = {
        let (toaster, edit) = (toaster.clone(), edit.id);
        move |_: MouseEvent| toaster.run_quietly(CancelPostEdit { edit })
    };
    let when = clock.moment(edit.written_at);
    html! {
        <div class="card stack post-edit">
            <b class="sm">{ if edit.author_name.is_empty() { t.written(&when) } else { t.written_by(&edit.author_name, &when) } }</b>
            { super::difference(edit.deliveries.iter().map(|one| &one.before), &edit.text, texts) }
            <ul class="stack">{ for edit.deliveries.iter().filter_map(row) }</ul>
            if !edit.state.is_finished() && edit.state != EditState::Applying {
                <div class="row wrap">
                    if !props.reads_only { <Button onclick={cancel}>{ t.cancel() }</Button> }
                    if edit.state == EditState::AwaitingApproval { <To route={Route::Approvals} class="btn quiet">{ texts.commands.go_to_approvals() }</To> }
                </div>
            }
            if log.is_some() { <JobLogDialog job={*log} onclose={show_log.reform(|()| None)} /> }
        </div>
    }
}
