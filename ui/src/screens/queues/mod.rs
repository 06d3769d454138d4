//! Queues: which times of the week wait for which posts.

mod form;
mod times;

use std::rc::Rc;

use contract::accounts::{AccountView, ListAccounts};
use contract::personas::{ListPersonas, PersonaView};
use contract::queues::{DeleteQueue, ListQueues};
use domain::id::PersonaId;
use domain::queue::Queue;
use ui_state::screens::queues::{gone, named};
use yew::prelude::*;

use self::form::QueueForm;
pub use self::times::SlotRows;
use crate::backend::{use_query, use_query_for};
use crate::components::{Button, Dialog, Dot, Empty, Icon, IconButton, Look, Skeleton, view};
use crate::frame::context::use_frame;
use crate::frame::persona::use_persona;
use crate::state::slots::{Form, spoken};
use crate::state::time;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub open: bool,
    pub onclose: Callback<()>,
}

#[component]
pub fn QueuesDialog(props: &Props) -> Html {
    let persona = use_persona();
    html! { if props.open { <Queues {persona} onclose={Some(props.onclose.clone())} /> } }
}

#[derive(Properties, PartialEq)]
pub struct OpenProps {
    pub onclose: Callback<()>,
}

/// The form for a new queue, without the list behind it.
#[component]
pub fn NewQueueDialog(props: &OpenProps) -> Html {
    let (_, clock, _) = use_frame();
    let personas = use_query(ListPersonas {}).data;
    html! { <QueueForm start={Form::blank(&clock.zone_name)} {personas} onback={props.onclose.clone()} /> }
}

#[derive(Properties, PartialEq)]
pub struct ListProps {
    pub persona: Option<PersonaId>,
    /// With it, the list is a dialog.
    #[prop_or_default]
    pub onclose: Option<Callback<()>>,
}

#[component]
pub fn Queues(props: &ListProps) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.queues;
    let persona = props.persona;
    let all = use_query_for(persona, ListQueues {});
    let personas = use_query(ListPersonas {}).data;
    let accounts = use_query(ListAccounts {}).data;
    let editing = use_state_eq(|| None::<Form>);
    let edit = {
        let editing = editing.setter();
        Callback::from(move |form: Option<Form>| editing.set(form))
    };
    let form = (*editing)
        .clone()
        .map(|start| html! { <QueueForm {start} personas={personas.clone()} onback={edit.reform(|()| None)} /> });
    let add = {
        let (edit, zone) = (edit.clone(), clock.zone_name.clone());
        Callback::from(move |_: MouseEvent| edit.emit(Some(Form { persona, ..Form::blank(&zone) })))
    };
    let add = html! { <Button id="new-queue" look={Look::Go} icon={Icon::Plus} onclick={add}>{ t.add() }</Button> };
    let is_empty = all.data.as_ref().is_none_or(|all| all.is_empty());
    let footer = if is_empty { Html::default() } else { add.clone() };
    let body = view(&all, html! { <Skeleton rows=3 /> }, |all| {
        if all.is_empty() {
            return html! { <Empty icon={Icon::Queue} title={t.empty()} text={t.empty_what()}>{ add.clone() }</Empty> };
        }
        let lines = all.iter().map(|queue| {
            html! { <QueueLine key={queue.id.to_string()} queue={queue.clone()} personas={personas.clone()} accounts={accounts.clone()} onedit={edit.clone()} /> }
        });
        html! { <ul class={classes!("series", props.onclose.is_none().then_some("card"))}>{ for lines }</ul> }
    });
    match (props.onclose.clone(), form) {
        (Some(_), Some(form)) => form,
        (Some(onclose), None) => {
            html! { <Dialog open=true title={t.title()} wide=true {onclose} {footer}>{ body }</Dialog> }
        }
        (None, form) => html! { <>if !is_empty { <div>{ footer }</div> }{ body }{ for form }</> },
    }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    queue: Queue,
    personas: Option<Rc<Vec<PersonaView>>>,
    accounts: Option<Rc<Vec<AccountView>>>,
    onedit: Callback<Option<Form>>,
}

#[component]
fn QueueLine(props: &LineProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.queues;
    let text = &props.queue.text;
    let persona = match (text.persona, &props.personas) {
        (Some(id), Some(known)) => match known.iter().find(|view| view.persona.id == id) {
            Some(view) => {
                html! { <><Dot color={view.persona.text.color} />{ " " }<bdi>{ &view.persona.text.name }</bdi></> }
            }
            None => html! { { t.removed_persona() } },
        },
        (None, _) if text.accounts.is_empty() => html! { { t.all_posts() } },
        _ => Html::default(),
    };
    let accounts = props.accounts.as_ref().map(|known| named(&text.accounts, known, t.removed_account()));
    let accounts = accounts.unwrap_or_default();
    let between = if text.persona.is_some() && !accounts.is_empty() { " · " } else { "" };
    let delete = {
        let (toaster, queue, name) = (toaster, props.queue.id, text.name.clone());
        Callback::from(move |_: MouseEvent| toaster.run(DeleteQueue { queue }, t.deleted(&name)))
    };
    let edit = {
        let (onedit, queue) = (props.onedit.clone(), props.queue.clone());
        Callback::from(move |_: MouseEvent| onedit.emit(Some(Form::of(&queue))))
    };
    let zone = if text.zone == *clock.zone_name { String::new() } else { format!(" {}", time::city(&text.zone)) };
    html! {
        <li>
            <div class="grow">
                <b><bdi>{ &text.name }</bdi></b>
                <p class="sm">{ spoken(&text.slots, t.every_day(), &texts.time) }{ zone }</p>
                <p class="sm muted">{ persona }{ between }{ accounts }</p>
            </div>
            <Button icon={Icon::Compose} onclick={edit}>{ t.edit() }</Button>
            <IconButton icon={Icon::Trash} label={format!("{}: {}", texts.frame.delete(), text.name)} onclick={delete} />
        </li>
    }
}
