//! Sending posts to a client for approval, and recording the answer.

mod answer;
mod follow_up;
mod marks;
mod pasted;
mod send;
mod send_now;
mod stop;
mod today;

use contract::client_reviews::{PreviewReview, RequireClientApproval};
use contract::client_stops::{GetClientGuests, NameClientGuests};
use domain::id::{DocumentId, PersonaId};
use jiff::civil::Date;
use ui_state::screens::calendar::texts::SEND_TO_CLIENT;
use yew::prelude::*;

pub use self::answer::AnswerDialog;
pub use self::follow_up::schedule_approved;
pub use self::marks::{ClientMarks, ClientNote, UnlessStopped, use_client_marks, use_client_standing};
pub use self::send::SendDialog;
use self::send_now::SendNow;
pub use self::stop::{ClientStop, ClientWait};
pub use self::today::use_client_rows;
use crate::backend::use_query;
use crate::components::{Button, Icon, MenuItem, Switch, use_steady};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::frame::persona::use_has_clients;
use crate::i18n::{Texts, use_texts};
use crate::state::keys::Cmd;

#[derive(Clone, Copy, PartialEq)]
pub enum Task {
    /// The client, if it is known, and the first and last day.
    Send(Option<PersonaId>, Date, Date),
    /// Asks nothing, unless a post needs a decision.
    SendNow(PersonaId, Date, Date),
    Answer(Option<DocumentId>),
}

/// What opens a dialog, and the one that is open.
#[hook]
pub fn use_dialogs() -> (Callback<Task>, Html) {
    let task = use_state_eq(|| None::<Task>);
    let set = task.setter().to_callback();
    let (open, onclose) = (set.reform(Some), set.reform(|()| None));
    let dialog = match *task {
        Some(Task::Send(persona, from, to)) => {
            html! { <SendDialog {persona} {from} {to} {onclose} onanswer={open.reform(|()| Task::Answer(None))} /> }
        }
        Some(Task::SendNow(persona, from, to)) => {
            html! { <SendNow {persona} {from} {to} {onclose} onoptions={open.reform(move |()| Task::Send(Some(persona), from, to))} /> }
        }
        Some(Task::Answer(review)) => html! { <AnswerDialog {review} {onclose} /> },
        None => Html::default(),
    };
    (open, dialog)
}

/// The ways to send some days to the client.
pub struct ClientMenu {
    /// Opens the options. `None` while there are no days to send.
    pub item: Option<MenuItem>,
    /// Sends at once.
    pub send: Callback<()>,
    pub dialog: Html,
}

#[hook]
pub fn use_client_menu(persona: PersonaId, days: Option<(Date, Date)>) -> ClientMenu {
    let t = use_texts().client_review;
    let (open, dialog) = use_dialogs();
    let start = use_steady(Callback::from(move |at_once: bool| {
        if let Some((from, to)) = days {
            open.emit(if at_once { Task::SendNow(persona, from, to) } else { Task::Send(Some(persona), from, to) });
        }
    }));
    let send = use_steady(start.reform(|()| true));
    let options = use_steady(start.reform(|()| false));
    let command = days.map(|_| Bound { cmd: Cmd::Own(&SEND_TO_CLIENT), run: options.clone(), title: None });
    use_commands(Vec::from_iter(command));
    let item = days.map(|_| MenuItem::emitting(t.send_options(), options).icon(Icon::Thumb));
    ClientMenu { item, send, dialog }
}

#[derive(Properties, PartialEq)]
pub struct ButtonProps {
    pub from: Date,
    pub to: Date,
}

#[component]
pub fn ClientButton(props: &ButtonProps) -> Html {
    let t = use_texts().client_review;
    let (open, dialog) = use_dialogs();
    let has_clients = use_has_clients();
    let task = Task::Send(None, props.from, props.to);
    let run = open.reform(move |()| task);
    use_commands(vec![Bound { cmd: Cmd::Own(&SEND_TO_CLIENT), run: run.clone(), title: None }]);
    html! {
        <>
            if has_clients {
                <Button id="client-review" class="plan-entry" icon={Icon::Thumb} title={t.send()} onclick={run.reform(|_: MouseEvent| ())}>
                    <span>{ t.send() }</span>
                </Button>
            }
            { dialog }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct RequirementProps {
    pub persona: PersonaId,
}

#[component]
pub fn ClientRequirement(props: &RequirementProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, persona) = (texts.client_review, props.persona);
    let preview = use_query(PreviewReview { persona: Some(persona), from: None, to: None });
    let required = preview.data.as_ref().filter(|_| !preview.previous).map(|preview| preview.required);
    let guests = use_query(GetClientGuests { persona });
    let guests = guests.data.filter(|_| !guests.previous).unwrap_or_default();
    let switches = guests.iter().map(|guest| {
        let toaster = toaster.clone();
        let person = guest.person;
        let others: Vec<_> = guests.iter().filter(|one| one.is_client && one.person != person).map(|one| one.person).collect();
        let onchange = Callback::from(move |is_client: bool| {
            let guests = others.iter().copied().chain(is_client.then_some(person)).collect();
            toaster.run(NameClientGuests { persona, guests }, t.guests_saved());
        });
        html! { <Switch id={format!("client-guest-{person}")} label={t.guest_is_client(&guest.name)} on={guest.is_client} {onchange} /> }
    });
    let switches: Vec<Html> = switches.collect();
    let onchange = Callback::from(move |required: bool| {
        toaster
            .run(RequireClientApproval { persona, required }, if required { t.required() } else { t.not_required() });
    });
    html! {
        <>
            <Switch id="client-required" label={t.require()} hint={if required == Some(true) { t.require_hint() } else { t.require_hint_off() }} on={required == Some(true)} disabled={required.is_none()} {onchange} />
            { for switches }
        </>
    }
}

fn title(title: &str, texts: &'static Texts) -> String {
    if title.is_empty() { texts.client_review.untitled() } else { title }.to_owned()
}
