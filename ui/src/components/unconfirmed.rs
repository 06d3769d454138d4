//! Decisions on a delivery, for Today and Compose.

use contract::Code;
use contract::publishing::{DecideJob, JobDecided};
use domain::id::JobId;
use domain::job::{Decision, Job, JobPart};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_action};
use crate::components::{Button, Dialog, Field, Look, TextInput};
use crate::frame::context::{Toaster, Undoable, use_frame};
use crate::i18n::Texts;

impl Undoable for JobDecided {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// Runs a decision and says `said`, or that the post has turned up.
pub fn decide_job(toaster: &Toaster, t: &'static Texts, job: JobId, decision: Decision, said: &'static str) {
    spawn_local(decide(toaster.clone(), t, job, decision, said));
}

pub(super) async fn decide(toaster: Toaster, t: &'static Texts, job: JobId, decision: Decision, said: &'static str) {
    let found = match decision {
        Decision::Skip => t.today.found_and_stopped(),
        Decision::ItIsThere { .. } => said,
        _ => t.today.found(),
    };
    match call(DecideJob { job, decision }).await {
        Ok(done) => toaster.done(if done.found { found } else { said }, &done),
        // the look-up gave no clear answer or the post is another one, which the engine says in the user's language
        Err(error) if matches!(error.code, Code::Unreachable | Code::BadRequest) => {
            toaster.complain_of(error.message, error.detail.unwrap_or_default())
        }
        Err(error) => toaster.fail(&error),
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub job: Job,
    pub by_hand: bool,
    pub open: bool,
    pub onclose: Callback<()>,
}

/// Asks for the post's link. It stays open if the link is refused.
#[component]
pub fn MarkAsPosted(props: &Props) -> Html {
    let (t, clock, toaster) = use_frame();
    let job = &props.job;
    let url = use_state_eq(String::new);
    let refusal = use_state_eq(|| None::<AttrValue>);
    let action = use_action();
    let is_open_question = job.may_be_there(props.by_hand, clock.now);
    let adds_link = job.needs_link() && !is_open_question;
    let index = if adds_link { job.parts.iter().position(JobPart::is_unidentified) } else { job.next_part() };
    {
        // Sendoff may find the post while the dialog is open
        let (url, refusal, onclose) = (url.setter(), refusal.setter(), props.onclose.clone());
        use_effect_with(index, move |_| {
            url.set(String::new());
            refusal.set(None);
            onclose.emit(());
        });
    }
    if !props.open {
        return Html::default();
    }
    let oninput = {
        let (url, refusal) = (url.setter(), refusal.setter());
        Callback::from(move |text: String| {
            url.set(text);
            refusal.set(None);
        })
    };
    let confirm = {
        let (url, job, onclose) = (url.trim().to_owned(), job.id, props.onclose.clone());
        let (refusal, action) = (refusal.setter(), action.clone());
        Callback::from(move |()| {
            if (adds_link || !url.is_empty()) && !url.starts_with("https://") && !url.starts_with("http://") {
                return refusal.set(Some(t.today.there_url_wrong().into()));
            }
            if action.is_busy() {
                return;
            }
            let decision = Decision::ItIsThere { url: url.clone() };
            let (toaster, onclose, refusal) = (toaster.clone(), onclose.clone(), refusal.clone());
            action.spawn(async move {
                match call(DecideJob { job, decision }).await {
                    Ok(done) => {
                        toaster.done(t.today.said_there(), &done);
                        onclose.emit(());
                    }
                    // the engine writes these in the user's language
                    Err(error) if error.code == Code::BadRequest => refusal.set(Some(error.message.into())),
                    Err(error) => refusal.set(Some(crate::deferred::error_text(t, &error).into())),
                }
            });
        })
    };
    let (title, yes) = if adds_link {
        (t.today.add_link(), t.today.add_link())
    } else {
        (t.today.there_title(), t.today.it_is_there())
    };
    let footer = html! {
        <>
            <Button onclick={props.onclose.reform(|_: MouseEvent| ())}>{ t.frame.cancel() }</Button>
            <Button look={Look::Go} busy={action.is_busy()} onclick={confirm.reform(|_: MouseEvent| ())}>{ yes }</Button>
        </>
    };
    let label = match index.filter(|_| job.parts.len() > 1 && !props.by_hand) {
        Some(index) => t.today.there_url_of_part(index + 1),
        None => t.today.there_url().to_owned(),
    };
    let (text, hint) = match props.by_hand {
        true => (t.compose.it_is_there_by_hand(), t.today.there_url_hint()),
        false => (t.today.there_text(), t.today.there_url_use()),
    };
    let id = format!("there-{}", job.id);
    html! {
        <Dialog open=true {title} onclose={props.onclose.clone()} {footer}>
            if !adds_link { <p>{ text }</p> }
            <Field id={id.clone()} {label} {hint} optional={!adds_link} error={(*refusal).clone()}>
                <TextInput {id} kind="url" value={(*url).clone()} {oninput} wrong={refusal.is_some()} autofocus=true onenter={confirm} />
            </Field>
        </Dialog>
    }
}
