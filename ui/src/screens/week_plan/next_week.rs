//! How several weeks go on: the button that writes them, the missing posts, and the next message for a chat.

use contract::week_brief::{GetWeekBrief, NextWeek};
use domain::id::PersonaId;
use futures::channel::oneshot;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::answer::{Answer, FIELD};
use super::chat::paste_step;
use super::late_copy::copy_when_ready;
use super::unwritten::WRITE;
use crate::backend::call;
use crate::components::{Button, Glyph, Icon, Look, Notice};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::platform;

pub const COPY_NEXT: &str = "plan-copy-next";

/// Below weeks that have no post yet.
pub fn write_bar(
    weeks: u8,
    hint: String,
    onwrite: &Callback<()>,
    onfill: &Callback<()>,
    texts: &'static Texts,
) -> Html {
    html! {
        <div class="delivery-bar">
            <Button id="plan-start" icon={Icon::Compose} onclick={onfill.reform(|_: MouseEvent| ())}>{ texts.unwritten_week.without_ai() }</Button>
            <p class="hint plan-write-hint">{ hint }</p>
            <Button id={WRITE} look={Look::Go} icon={Icon::Sparkle} onclick={onwrite.reform(|_: MouseEvent| ())}>{ texts.month_plan.write(usize::from(weeks)) }</Button>
        </div>
    }
}

pub fn ask_missing(count: usize, onask: &Callback<()>, texts: &'static Texts) -> Html {
    let actions = html! {
        <Button id="plan-ask-missing" icon={Icon::Sparkle} onclick={onask.reform(|_: MouseEvent| ())}>{ texts.unwritten_week.ask_missing(count) }</Button>
    };
    html! { <Notice {actions}>{ texts.month_plan.missing(count) }</Notice> }
}

/// Copies the message with the ideas and slots as they are now, or else as it is. Returns whether the clipboard took it.
async fn copy_renewed(persona: PersonaId, message: String) -> bool {
    let (sender, receiver) = oneshot::channel();
    let fetch = async move {
        let request =
            GetWeekBrief { persona: Some(persona), follow_up: Some(message.clone()), ..GetWeekBrief::default() };
        let text = call(request).await.map_or(message, |brief| brief.text);
        sender.send(text.clone()).ok();
        text
    };
    let (promised, text) = futures::future::join(copy_when_ready(receiver), fetch).await;
    promised.is_ok() || platform::copy(&text).await.is_ok()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub next: NextWeek,
    pub message: AttrValue,
    pub answer: Answer,
    /// Starts again with a whole brief.
    pub onnew: Callback<()>,
}

/// The two steps that bring a chat's next week. They stay in view below the grid.
#[component]
pub fn NextSteps(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.month_plan;
    let copied = use_state_eq(|| None::<AttrValue>);
    let is_copied = copied.as_ref() == Some(&props.message);
    use_effect_with(props.message.clone(), |_| {
        if platform::focused().is_none_or(|focused| focused.id() == FIELD || !platform::is_typing()) {
            platform::focus_id(COPY_NEXT);
        }
    });
    let copy = {
        let message = props.message.clone();
        let persona = props.persona;
        let copied = copied.setter();
        move |_: MouseEvent| {
            let message = message.clone();
            let copied = copied.clone();
            let toaster = toaster.clone();
            spawn_local(async move {
                if !copy_renewed(persona, message.to_string()).await {
                    return toaster.complain(texts.accounts.copy_failed());
                }
                copied.set(Some(message));
                platform::focus_id(FIELD);
            });
        }
    };
    let label = t.copy_next(props.next.week, props.next.weeks);
    html! {
        <section id="plan-next" class="card notes-box notes-writer" aria-label={label.clone()} data-chat="true" data-copied={is_copied.to_string()}>
            <div>
                <div class="unwritten-head">
                    if is_copied { <span class="step-mark done"><Glyph icon={Icon::Check} /></span> } else { <span class="step-mark now">{ "1" }</span> }
                    <h2 aria-live="polite">{ if is_copied { t.next_copied() } else { t.next_step() } }</h2>
                    <button type="button" id="plan-new-chat" class="text-link sm" onclick={props.onnew.reform(|_: MouseEvent| ())}>{ t.new_chat() }</button>
                </div>
                <Button id={COPY_NEXT} look={if is_copied { Look::Plain } else { Look::Go }} icon={Icon::Copy} title={props.message.clone()} onclick={copy}>{ label.clone() }</Button>
            </div>
            { paste_step(&props.answer, is_copied, texts) }
        </section>
    }
}
