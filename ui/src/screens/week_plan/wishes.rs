//! The wishes in the week's box: their chips, and the two steps that take them to a chat.

use contract::post_changes::{ChangeState, DropPostChange, GetChangeRequest, PostChange};
use contract::posts::ImageSize;
use domain::id::PersonaId;
use ui_state::screens::week_plan::CHAT;
use yew::prelude::*;

use super::acts::bind;
use super::answer::{Answer, FIELD, refusal};
use super::changes::use_changes;
use super::chat::paste_step;
use super::contact_sheet::ContactSheet;
use super::month::go_to;
use crate::backend::use_query_if;
use crate::components::{Button, Dialog, Glyph, Icon, IconButton, Look, Notice, NoticeTone, Picture};
use crate::frame::context::{use_commands, use_frame};
use crate::i18n::{Texts, use_texts};
use crate::platform;

/// Characters of a wish in the name of its button.
const NAMED_MAX: usize = 60;

/// Whether the posts have a field for a chat's answer below them, even if it is folded.
pub fn is_chat_shown() -> bool {
    platform::document().and_then(|page| page.query_selector(".notes-box[data-chat='true']").ok()?).is_some()
}

pub fn remove_label(change: &PostChange, texts: &'static Texts) -> String {
    let t = texts.post_changes;
    t.remove(&t.wish_name(&change.wish).chars().take(NAMED_MAX).collect::<String>())
}

#[derive(Properties, PartialEq)]
pub struct ChipsProps {
    pub changes: Vec<PostChange>,
    /// The id of what gets the focus when a chip goes.
    pub beside: &'static str,
}

/// Each names its post, and leads there.
#[component]
pub fn WishChips(props: &ChipsProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.post_changes;
    let beside = props.beside;
    let chip = |change: &PostChange| {
        let post = change.post;
        let day = texts.time.short_day(clock.local(change.at).date(), clock.today());
        let state = match &change.state {
            ChangeState::Waiting => t.asker(change.asked_by).map(str::to_owned),
            ChangeState::Offered { .. } => Some(t.offered().to_owned()),
            ChangeState::Done => Some(t.changed().to_owned()),
            ChangeState::Declined { reason } => Some(t.declined(reason)),
        };
        let toaster = toaster.clone();
        let command = DropPostChange { change: change.id };
        let remove = move |_: MouseEvent| {
            platform::focus_id(beside);
            toaster.run(command.clone(), t.removed());
        };
        html! {
            <li key={change.id.to_string()} class="note-chip wish">
                if let Some(image) = &change.image { <Picture media={image.media} alt="" size={ImageSize::Thumb} /> }
                <button type="button" class="note-text" title={change.title.clone()} onclick={move |_: MouseEvent| go_to(post)}>
                    <span class="sm note-kind">{ day }if let Some(state) = state { { " · " }<bdi>{ state }</bdi> }</span>
                    <span class="note-words" dir="auto">{ t.wish_name(&change.wish) }</span>
                </button>
                if change.state == ChangeState::Waiting {
                    <IconButton class={classes!("note-remove")} icon={Icon::Cross} label={remove_label(change, texts)} onclick={remove} />
                }
            </li>
        }
    };
    html! { if !props.changes.is_empty() { <ul class="note-chips">{ for props.changes.iter().map(chip) }</ul> } }
}

#[derive(Properties, PartialEq)]
pub struct ChatProps {
    pub persona: PersonaId,
    /// The wishes and the unread notes.
    pub count: usize,
    pub answer: Answer,
}

#[component]
pub fn WishChat(props: &ChatProps) -> Html {
    let texts = use_texts();
    let t = texts.post_changes;
    let changes = use_changes();
    use_commands(vec![bind(&CHAT, changes.copy.clone()).titled(t.copy(props.count))]);
    let is_reading = use_state_eq(|| false);
    let read = is_reading.setter().to_callback();
    let is_needed = *is_reading || changes.copied.is_some();
    let query =
        use_query_if(is_needed.then_some(GetChangeRequest { persona: Some(props.persona), contact_sheet: true }));
    let request = query.data.as_deref().and_then(Option::as_ref);
    // a wish that came since isn't in the chat yet
    let copied = request.filter(|request| changes.copied.as_deref() == Some(request.text.as_str()));
    let is_copied = copied.is_some();
    html! {
        <>
            <div id="plan-changes" data-copied={is_copied.to_string()}>
                <div class="unwritten-head">
                    if is_copied { <span class="step-mark done"><Glyph icon={Icon::Check} /></span> } else { <span class="step-mark now">{ "1" }</span> }
                    <Button id="plan-copy-changes" class="grow" look={if is_copied { Look::Plain } else { Look::Go }} icon={Icon::Copy} onclick={changes.copy.reform(|_: MouseEvent| ())}>
                        { t.copy(props.count) }
                    </Button>
                </div>
                <p class="hint">
                    { t.copy_hint() }{ " " }
                    <button type="button" id="plan-read-changes" class="text-link" onclick={read.reform(|_: MouseEvent| true)}>{ texts.week_plan.chat_read_brief() }</button>
                </p>
                if let Some(image) = copied.and_then(|request| request.contact_sheet.clone()) {
                    <ContactSheet {image} name={texts.week_plan.chat_photos()} step={texts.unwritten_week.paste_photos()} answer_field={FIELD} />
                }
            </div>
            { paste_step(&props.answer, is_copied, texts) }
            if *is_reading {
                <Dialog open=true title={texts.unwritten_week.request()} wide=true reading=true onclose={read.reform(|()| false)}>
                    if let Some(error) = &query.error { <Notice tone={NoticeTone::Warn}>{ refusal(error, texts) }</Notice> }
                    <pre class="assistant-prompt" dir="auto">{ request.map(|request| request.text.as_str()).unwrap_or_default() }</pre>
                </Dialog>
            }
        </>
    }
}
