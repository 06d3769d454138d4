use std::rc::Rc;

use contract::accounts::ListAccounts;
use contract::posts::Today;
use contract::publishing::DecideJob;
use domain::job::{Decision, Job};
use ui_state::components::post_row::retries_until;
use yew::prelude::*;

use super::Personas;
use crate::backend::use_query;
use crate::components::{Button, Icon, PostRow, Section};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct LateProps {
    pub today: Rc<Today>,
    pub personas: Personas,
}

/// Deliveries that are past their time and wait for their turn: one press sends one at once.
#[component]
pub fn Late(props: &LateProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, accounts) = (&texts.delivery, use_query(ListAccounts {}).data.unwrap_or_default());
    let why = |job: &Job| {
        let account = &accounts.iter().find(|view| view.account.id == job.account)?.account;
        let retrying = t.retrying_until(&clock.moment(retries_until(job)?));
        Some(AttrValue::from(format!("{} {retrying}", texts.reason(job.reason.as_ref()?, job.state, account))))
    };
    let waits_for_turn = props.today.late.iter().any(|late| retries_until(&late.job).is_none());
    let rows = props.today.late.iter().map(|late| {
        let (toaster, job) = (toaster.clone(), late.job.id);
        let send = move |_| toaster.run(DecideJob { job, decision: Decision::PublishNow }, t.sending_now());
        html! {
            <PostRow key={job.to_string()} line={late.line.clone()} personas={props.personas.clone()} detail={why(&late.job)}>
                <Button icon={Icon::Send} title={late.sentence.clone()} onclick={send}>{ t.send_now() }</Button>
            </PostRow>
        }
    });
    let note = html! { if waits_for_turn { { t.late_note() } } };
    html! { <Section title={t.late()} {note}><ul class="card list" id="late">{ for rows }</ul></Section> }
}
