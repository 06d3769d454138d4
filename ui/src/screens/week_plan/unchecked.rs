//! Says once what the checks couldn't see, and has a chat or the connected writer take a last look.

use std::rc::Rc;

use contract::Code;
use contract::plan_warnings::{GetLastLook, ImportSecondReading, PlanWarnings, TakeLastLook};
use contract::post_changes::ChangeState;
use domain::id::{PersonaId, PostId};
use yew::prelude::*;

use super::changes::use_changes;
use super::contact_sheet::ContactSheet;
use crate::backend::{call, use_action, use_query_if};
use crate::components::{Button, Dialog, Icon, Look, Notice, NoticeTone, TextArea};
use crate::frame::context::use_frame;

const FIELD: &str = "reading-answer";

#[derive(Properties, PartialEq)]
pub struct MissedProps {
    pub persona: PersonaId,
    pub checks: Rc<PlanWarnings>,
}

/// A connected writer takes the last look unasked, so the week says above its posts if there was none.
#[component]
pub fn MissedLastLook(props: &MissedProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.plan_warnings;
    let changes = use_changes();
    let looking = use_action();
    // a rewrite gets none unasked
    let is_rewrite = |post: &PostId| changes.all.iter().any(|one| one.post == *post && one.state == ChangeState::Done);
    if !changes.is_connected || props.checks.unread.iter().all(is_rewrite) {
        return Html::default();
    }
    let persona = Some(props.persona);
    let onclick = {
        let looking = looking.clone();
        Callback::from(move |_: MouseEvent| {
            let toaster = toaster.clone();
            looking.try_spawn(async move {
                let done = call(TakeLastLook { persona }).await?;
                toaster.done_in_steps(t.read(done.read.len(), done.fixed.len(), done.doubtful.len()), &done.undo);
                Ok(())
            });
        })
    };
    let actions =
        html! { <Button id="plan-last-look" busy={looking.is_busy()} {onclick}>{ t.take_last_look() }</Button> };
    html! {
        <div id="plan-no-last-look">
            <Notice tone={NoticeTone::Warn} {actions}>
                <p>{ t.week_unread() }</p>
                if let Some(error) = looking.error() { <p>{ texts.error(error) }</p> }
            </Notice>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub checks: Rc<PlanWarnings>,
    pub may_chat: bool,
}

#[component]
pub fn Unchecked(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.plan_warnings;
    let persona = Some(props.persona);
    let is_open = use_state_eq(|| false);
    let answer = use_state_eq(String::new);
    let importing = use_action();
    // it is fetched ahead, because a web view copies only during a click
    let request = use_query_if(is_open.then_some(GetLastLook { persona }));
    let open = is_open.setter().to_callback();
    let import = {
        let answer = answer.clone();
        let is_open = is_open.setter();
        let importing = importing.clone();
        let toaster = toaster.clone();
        Callback::from(move |_: MouseEvent| {
            let command = ImportSecondReading { persona, text: (*answer).clone() };
            let answer = answer.setter();
            let is_open = is_open.clone();
            let toaster = toaster.clone();
            importing.try_spawn(async move {
                let done = call(command).await?;
                toaster.done_in_steps(t.read(done.read.len(), done.fixed.len(), done.doubtful.len()), &done.undo);
                answer.set(String::new());
                is_open.set(false);
                Ok(())
            });
        })
    };
    let is_unread = !props.checks.unread.is_empty();
    let remarks =
        [is_unread.then(|| t.meaning_unchecked()), props.checks.lacks_word_lists.then(|| t.language_unchecked())];
    let remarks: Vec<&str> = remarks.into_iter().flatten().collect();
    let refusal = importing.error().or(request.error.as_deref()).map(|error| match error.code {
        Code::BadRequest if error.model.is_none() => t.no_answer().to_owned(),
        _ => texts.error(error),
    });
    let request = request.data.as_deref().and_then(Option::as_ref);
    let text = request.map(|request| request.text.as_str());
    let sheet = request.and_then(|request| request.sheet.clone());
    let footer = html! {
        <Button id="reading-import" look={Look::Go} disabled={answer.trim().is_empty()} busy={importing.is_busy()} onclick={import}>{ texts.week_plan.chat_import() }</Button>
    };
    html! {
        <>
            if !remarks.is_empty() {
                <div id="plan-unchecked" class="row wrap sm muted">
                    <p class="grow">{ remarks.join(" ") }</p>
                    if is_unread && props.may_chat {
                        <Button id="plan-second-reading" icon={Icon::Comment} onclick={open.reform(|_: MouseEvent| true)}>{ t.ask_chat() }</Button>
                    }
                </div>
            }
            if *is_open {
                <Dialog open=true title={t.ask_chat()} onclose={open.reform(|()| false)} {footer}>
                    <div class="stack">
                        <p class="hint">{ t.copy_hint() }</p>
                        <div class="row">
                            <Button id="reading-copy" icon={Icon::Copy} disabled={text.is_none()} onclick={toaster.copies(text.unwrap_or_default())}>{ t.copy() }</Button>
                        </div>
                        if let Some(image) = sheet {
                            <ContactSheet {image} name={t.sheet()} step={t.paste_sheet()} answer_field={FIELD} />
                        }
                        <label class="label" for={FIELD}>{ texts.week_plan.chat_paste_step() }</label>
                        <TextArea id={FIELD} rows=3 label={texts.week_plan.chat_paste_step()} value={(*answer).clone()}
                            wrong={importing.error().is_some()} oninput={answer.setter().to_callback()} />
                        if let Some(refusal) = refusal { <Notice tone={NoticeTone::Bad}>{ refusal }</Notice> }
                    </div>
                </Dialog>
            }
        </>
    }
}
