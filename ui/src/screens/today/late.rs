use std::rc::Rc;

use contract::accounts::ListAccounts;
use contract::overdue::{Cause, ListOverdue, OverdueDelivery};
use contract::posts::Today;
use contract::publishing::DecideJob;
use domain::job::Decision;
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

/// Overdue deliveries that can still go out, each with its cause. Those with a card under Needs attention aren't repeated.
#[component]
pub fn Late(props: &LateProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, accounts) = (&texts.delivery, use_query(ListAccounts {}).data.unwrap_or_default());
    let overdue = use_query(ListOverdue {}).data.unwrap_or_default();
    let has_card = |one: &OverdueDelivery| props.today.blocked.iter().any(|card| card.line.post == one.job.post);
    let waiting: Vec<&OverdueDelivery> =
        overdue.deliveries.iter().filter(|one| one.job.state.is_open() && !has_card(one)).collect();
    if waiting.is_empty() {
        return Html::default();
    }
    let retrying = |one: &OverdueDelivery| {
        let until = t.retrying_until(&clock.moment(retries_until(&one.job)?));
        let account = &accounts.iter().find(|view| view.account.id == one.job.account)?.account;
        let why = match one.cause {
            Cause::Offline | Cause::RateLimited => texts.reason(one.job.reason.as_ref()?, one.job.state, account),
            Cause::TeamServerAbsent | Cause::TeamServerSlow => one.sentence.clone(),
            _ => return None,
        };
        Some(format!("{why} {until}"))
    };
    let waits_for_turn = waiting.iter().any(|one| one.cause == Cause::Queued);
    let rows = waiting.into_iter().map(|one| {
        let (toaster, job) = (toaster.clone(), one.job.id);
        let send = move |_: MouseEvent| toaster.run(DecideJob { job, decision: Decision::PublishNow }, t.sending_now());
        let can_send = overdue.stopped.is_none() && props.today.late.iter().any(|late| late.job.id == job);
        let detail = Some(AttrValue::from(retrying(one).unwrap_or_else(|| one.sentence.clone())));
        html! {
            <PostRow key={job.to_string()} line={one.line.clone()} personas={props.personas.clone()} {detail}>
                if can_send { <Button icon={Icon::Send} onclick={send}>{ t.send_now() }</Button> }
            </PostRow>
        }
    });
    let note = html! { if waits_for_turn { { t.late_note() } } };
    html! { <Section title={t.late()} {note}><ul class="card list" id="late">{ for rows }</ul></Section> }
}
