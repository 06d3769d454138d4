//! Planning with any chat: copy the brief, and paste the answer back. A key or a local model is the second way.

use contract::models::GetAssistant;
use contract::week_brief::{GetWeekBrief, WeekBrief};
use domain::id::PersonaId;
use jiff::civil::Date;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::answer::{Answer, FIELD, refusal};
use super::contact_sheet::{COPY_PHOTOS, ContactSheet};
use crate::backend::{Query, use_query};
use crate::components::{
    Button, Dialog, Glyph, Icon, IconButton, Look, Notice, NoticeTone, Segmented, Switch, TextArea,
};
use crate::frame::context::use_frame;
use crate::platform;
use crate::screens::assistant::ModelSetup;

pub const COPY: &str = "plan-copy-brief";

pub fn brief_request(persona: PersonaId, from: Option<Date>) -> GetWeekBrief {
    let mut request = GetWeekBrief::default();
    request.persona = Some(persona);
    request.from = from;
    request.contact_sheet = true;
    request
}

/// No text of this persona may leave the computer, so no chat can plan for it.
#[hook]
pub fn use_local_only(persona: PersonaId) -> bool {
    use_query(GetAssistant {}).data.is_some_and(|it| it.local_only || it.local_only_personas.contains(&persona))
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub request: GetWeekBrief,
    /// The reply to `request`. It is fetched ahead, because a web view copies only during a click.
    pub brief: Query<WeekBrief>,
    /// The title of the piece that `request` is about.
    pub piece: Option<AttrValue>,
    pub answer: Answer,
    pub is_local_only: bool,
    pub has_model: bool,
    /// This week (0) or the one after it (1).
    pub onweek: Callback<i32>,
    /// Whether the brief is to take its short form.
    pub onshort: Callback<bool>,
    /// The models are shown. Keep this mounted from then on, or `onmodel` never comes.
    pub onchoosing: Callback<()>,
    /// The user has chosen a model here.
    pub onmodel: Callback<()>,
    pub onclose: Callback<()>,
}

#[component]
pub fn Chat(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.week_plan;
    let answer = &props.answer;
    let shown = use_state_eq(|| false);
    let copied = use_state_eq(|| None::<GetWeekBrief>);
    // the choice of a model stays until it has reported one
    let offers_model = *use_state(|| !props.has_model);
    let is_unfolded = use_state_eq(|| false);
    let onchoosing = props.onchoosing.clone();
    use_effect_with(offers_model && (*is_unfolded || props.is_local_only), move |is_choosing| {
        if *is_choosing {
            onchoosing.emit(());
        }
    });
    let brief = props.brief.data.clone().filter(|_| !props.brief.previous && props.brief.error.is_none());
    let copy = {
        let brief = brief.clone();
        let request = props.request.clone();
        let copied = copied.setter();
        let shown = shown.setter();
        Callback::from(move |_: MouseEvent| {
            let Some(brief) = brief.clone() else { return };
            let toaster = toaster.clone();
            let request = request.clone();
            let copied = copied.clone();
            let shown = shown.clone();
            spawn_local(async move {
                if platform::copy(&brief.text).await.is_err() {
                    shown.set(true);
                    return toaster.complain(t.chat_brief_failed());
                }
                toaster.say(t.chat_brief_copied());
                copied.set(Some(request));
                shown.set(false);
                let next_step = if brief.contact_sheet.is_some() { COPY_PHOTOS } else { FIELD };
                platform::after_dialog(move || platform::focus_id(next_step));
            });
        })
    };
    let show = shown.setter().to_callback();
    let is_copied = copied.as_ref() == Some(&props.request);
    let is_refused = props.brief.error.is_some();
    let weeks = vec![("0".into(), t.chat_this_week().into()), ("1".into(), t.chat_following_week().into())];
    let week = if props.request.from.is_some() { "1" } else { "0" };
    let import = {
        let text = answer.text.clone();
        answer.import.reform(move |_: MouseEvent| (*text).clone())
    };
    let steps = html! {
        <ol class="plan-steps">
            <li class="stack">
                <p class="label">{ t.chat_copy_step() }</p>
                <p class="hint">{ t.chat_copy_hint() }</p>
                if let Some(error) = &props.brief.error { <Notice tone={NoticeTone::Warn}>{ refusal(error, texts) }</Notice> }
                <div class="row wrap">
                    <Button id={COPY} look={if is_copied { Look::Plain } else { Look::Go }} icon={if is_copied { Icon::Check } else { Icon::Copy }}
                        disabled={is_refused} busy={brief.is_none() && !is_refused} onclick={copy.clone()}>{ t.chat_copy_brief() }</Button>
                    <Button id="plan-read-brief" look={Look::Quiet} disabled={brief.is_none()} onclick={show.reform(|_: MouseEvent| true)}>{ t.chat_read_brief() }</Button>
                </div>
                <Switch id="plan-short-brief" label={t.chat_short()} on={props.request.short} onchange={props.onshort.clone()} />
            </li>
            if let Some(image) = props.brief.data.as_ref().and_then(|brief| brief.contact_sheet.clone()) { <ContactSheet {image} /> }
            <li class="stack">
                <label class="label" for={FIELD}>{ t.chat_paste_step() }</label>
                <TextArea id={FIELD} rows=3 label={t.chat_paste_step()} placeholder={t.chat_paste_hint()} value={(*answer.text).clone()}
                    wrong={answer.error.is_some()} oninput={answer.text.setter().to_callback()} />
                if let Some(error) = &answer.error { <Notice tone={NoticeTone::Bad}>{ refusal(error, texts) }</Notice> }
                if !answer.text.trim().is_empty() && !answer.is_busy {
                    <div class="row"><Button id="plan-import" onclick={import}>{ t.chat_import() }</Button></div>
                }
            </li>
        </ol>
    };
    let unfold = is_unfolded.setter().to_callback().reform(|_: Event| true);
    let setup = html! { <ModelSetup for_week=true local_only={props.is_local_only} onready={props.onmodel.clone()} /> };
    let title: AttrValue = match &props.piece {
        _ if props.is_local_only => texts.model_setup.title().into(),
        Some(piece) => t.piece_chat(piece.as_str()).into(),
        None => t.chat_title().into(),
    };
    let copy_brief =
        html! { <Button look={Look::Go} icon={Icon::Copy} onclick={copy}>{ t.chat_copy_brief() }</Button> };
    html! {
        <section id="plan-chat" class="card stack plan-chat" aria-label={title.clone()} data-own-keys="">
            <div class="row wrap">
                <Glyph icon={Icon::Sparkle} />
                <h2 class="grow">{ title.clone() }</h2>
                if !props.is_local_only && props.piece.is_none() {
                    <Segmented label={t.chat_week()} options={weeks} value={week} onchange={props.onweek.reform(|week: AttrValue| i32::from(week == "1"))} />
                }
                <IconButton id="plan-chat-close" icon={Icon::Cross} label={texts.frame.close()} onclick={props.onclose.reform(|_: MouseEvent| ())} />
            </div>
            if props.is_local_only {
                <p class="hint">{ t.chat_local_only() }</p>
                if offers_model { { setup } }
            } else {
                { steps }
                if offers_model && props.piece.is_none() {
                    <details class="plan-other-way" ontoggle={unfold}>
                        <summary id="plan-other-way" class="sm">{ t.chat_other_way() }</summary>
                        if *is_unfolded { { setup } }
                    </details>
                }
            }
            <Dialog open={*shown} title={t.chat_brief()} wide=true reading=true onclose={show.reform(|()| false)} footer={copy_brief}>
                <pre class="assistant-prompt" dir="auto">{ brief.as_ref().map(|brief| brief.text.as_str()).unwrap_or_default() }</pre>
            </Dialog>
        </section>
    }
}
