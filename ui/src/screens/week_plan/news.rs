//! "Tell Sendoff anything": one box that saves a note, on the unwritten week and below a planned one.

use contract::ApiError;
use contract::models::ModelView;
use contract::news::{ListNotes, NotesAndItems};
use contract::week_brief::{GetWeekBrief, WeekBrief};
use domain::id::PersonaId;
use ui_state::screens::week_plan::TELL;
use web_sys::Element;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::acts::bind;
use super::answer::Answer;
use super::chat::{Chat, Reading};
use super::items::Chips;
use super::material::{TypedNews, save_typed_news, use_typed_news};
use crate::backend::{Query, use_query};
use crate::components::{Button, Glyph, Icon, IconButton, Look, TextArea};
use crate::frame::context::{use_commands, use_frame};
use crate::platform;
use crate::screens::assistant::destination;
use crate::screens::questions::refusal;

/// On the unwritten week.
pub const FIELD: &str = "plan-news-text";
/// Below the posts.
const PANEL_FIELD: &str = "plan-note-text";
/// The empty element at the end of the page, in which the chips unfold without covering a post.
pub const LIST_PLACE: &str = "plan-notes-place";
const TOGGLE: &str = "plan-notes-toggle";

fn list_place() -> Option<Element> {
    platform::document()?.get_element_by_id(LIST_PLACE)
}

fn reveal_list() {
    platform::after_frame(|| list_place().iter().for_each(platform::scroll_near));
}

/// Enter saves, and Esc leaves. Shift+Enter starts a new line.
fn field_keys(onsave: Callback<()>, onleave: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let run = match event.key().as_str() {
            // an input method uses both keys
            _ if event.is_composing() || event.default_prevented() => return,
            "Enter" if !event.shift_key() => &onsave,
            "Escape" => &onleave,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        run.emit(());
    })
}

struct NoteBox {
    field: Html,
    onsave: Callback<MouseEvent>,
    refusal: Html,
}

/// Esc moves the focus to the first element that matches `beside`.
#[hook]
fn use_note_box(id: &'static str, typed: &TypedNews, beside: &'static str) -> NoteBox {
    let (texts, _, toaster) = use_frame();
    let t = texts.owner_notes;
    // several notes may be on their way, and one that is saved mustn't hide another's refusal
    let refused = use_state_eq(|| None::<ApiError>);
    let focus = Callback::from(move |()| platform::focus_id(id));
    use_commands(Vec::from_iter(typed.may_change.then(|| bind(&TELL, focus))));
    let save = {
        let refused = refused.setter();
        let typed = typed.clone();
        Callback::from(move |()| {
            let toaster = toaster.clone();
            let typed = typed.clone();
            let refused = refused.clone();
            refused.set(None);
            spawn_local(async move {
                match save_typed_news(&typed).await {
                    Ok(Some(saved)) => toaster.done_in_steps(t.added(), saved.undo.as_slice()),
                    Ok(None) => {}
                    Err(error) => refused.set(Some(error)),
                }
            });
        })
    };
    let leave = Callback::from(move |()| {
        let found = platform::document().and_then(|document| document.query_selector(beside).ok().flatten());
        found.iter().for_each(platform::focus_in_place);
    });
    let onsave = save.reform(move |_: MouseEvent| platform::focus_id(id));
    let field = html! {
        <div class="stack note-field" onkeydown={field_keys(save, leave)}>
            <TextArea {id} rows=1 label={t.title()} placeholder={t.placeholder()} value={typed.text.clone()}
                wrong={refused.is_some()} oninput={typed.set.clone()} />
        </div>
    };
    NoteBox { field, onsave, refusal: refused.as_ref().map(|error| refusal(error, texts)).unwrap_or_default() }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub typed: TypedNews,
    /// A writer is at work.
    pub is_reading: bool,
    /// Below the field, while that is empty.
    pub children: Html,
}

#[component]
pub fn WeekNews(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = texts.owner_notes;
    let typed = &props.typed;
    let told = use_query(ListNotes { persona: Some(props.persona) });
    let note_box = use_note_box(FIELD, typed, "#plan-choose-photos");
    html! {
        <section id="plan-news" aria-label={t.title()}>
            <div class="unwritten-head"><h2>{ t.title() }</h2><span class="muted">{ texts.frame.optional() }</span></div>
            <Chips persona={props.persona} told={told.data.clone().unwrap_or_default()} may_change={typed.may_change} is_reading={props.is_reading} beside="plan-choose-photos" />
            if let Some(error) = &told.error { { refusal(error, texts) } }
            if typed.may_change { { note_box.field } }
            if typed.has_text() {
                <div class="row">
                    <p class="hint grow">{ t.hint() }</p>
                    <Button id="plan-news-add" onclick={note_box.onsave}>{ texts.unwritten_week.add() }</Button>
                </div>
            } else {
                { props.children.clone() }
            }
            { note_box.refusal }
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub struct PanelProps {
    pub persona: PersonaId,
    pub told: Query<NotesAndItems>,
    pub request: GetWeekBrief,
    /// The reply to `request`, while a note is unread.
    pub brief: Query<WeekBrief>,
    pub answer: Answer,
    pub model: Option<ModelView>,
    pub may_chat: bool,
    pub is_running: bool,
    /// Has the model plan the week with the notes.
    pub onwrite: Callback<()>,
    pub onshort: Callback<bool>,
}

/// The box below a planned week. Its chips unfold at the end of the page while something is new or waits, and an unread note offers the writer.
#[component]
pub fn NotesPanel(props: &PanelProps) -> Html {
    let (texts, _, _) = use_frame();
    let t = texts.owner_notes;
    let typed = use_typed_news(props.persona);
    let note_box = use_note_box(PANEL_FIELD, &typed, ".planned-post.current, #plan-more");
    let prefers_chat = use_state_eq(|| false);
    let reading = use_state_eq(|| None::<Reading>);
    let told = props.told.data.clone().unwrap_or_default();
    let count = told.notes.len() + told.items.len();
    let unread = told.notes.iter().filter(|note| !note.is_read).count();
    let asked = told.items.iter().filter(|item| item.question.is_some()).count();
    let waiting = unread + asked;
    let imported = props.answer.imported.as_ref().map_or(0, |done| done.items.len());
    let is_open = use_state_eq(|| false);
    use_effect_with((waiting, imported), {
        let is_open = is_open.setter();
        move |(waiting, imported)| {
            if waiting + imported > 0 {
                is_open.set(true);
                let focused = platform::document().and_then(|document| document.active_element());
                if focused.is_some_and(|focused| focused.id() == PANEL_FIELD) {
                    reveal_list();
                }
            }
        }
    });
    let place = use_state_eq(|| None::<Element>);
    use_effect_with((), {
        let place = place.setter();
        move |()| place.set(list_place())
    });
    if !typed.may_change && count == 0 {
        return Html::default();
    }
    let is_unfolded = *is_open && count > 0;
    let writer = match props.model.as_ref().filter(|_| !*prefers_chat) {
        _ if unread == 0 || !is_unfolded || !typed.may_change => None,
        Some(model) => Some(html! {
            <div>
                <Button id="plan-read-notes" icon={Icon::Sparkle} busy={props.is_running} onclick={props.onwrite.reform(|_: MouseEvent| ())}>{ t.have_it_read() }</Button>
                <p class="hint">{ destination(model, texts) }</p>
                if props.may_chat {
                    <Button look={Look::Quiet} onclick={prefers_chat.setter().to_callback().reform(|_: MouseEvent| true)}>{ texts.unwritten_week.use_chat() }</Button>
                }
            </div>
        }),
        None => props.may_chat.then(|| {
            let onread = reading.setter().to_callback().reform(|_: MouseEvent| Some(Reading::First));
            html! {
                <Chat request={props.request.clone()} brief={props.brief.clone()} answer={props.answer.clone()} typed={typed.clone()}
                    is_busy={props.is_running} reading={reading.clone()} {onread} onshort={props.onshort.clone()} />
            }
        }),
    };
    let unfold = is_open.setter().to_callback().reform(|_: MouseEvent| {
        reveal_list();
        true
    });
    let fold = is_open.setter().to_callback().reform(|_: MouseEvent| {
        platform::focus_id(TOGGLE);
        false
    });
    let hint = match writer {
        Some(_) => texts.unwritten_week.replaces_drafts(),
        None if typed.may_change && !told.items.is_empty() => t.click_to_correct(),
        None => t.list(),
    };
    let list = (*place).clone().filter(|_| is_unfolded).map(|place| {
        let list = html! {
            <section id="plan-notes" class="card notes-panel" aria-label={t.list()}>
                <div class="notes-main">
                    <div class="row">
                        <p class="sm muted grow">{ hint }</p>
                        <IconButton id="plan-notes-fold" icon={Icon::Down} label={t.fold()} onclick={fold} />
                    </div>
                    <Chips persona={props.persona} {told} may_change={typed.may_change} is_reading={props.is_running} beside="week-plan" />
                </div>
                if let Some(writer) = writer { <div class="notes-writer">{ writer }</div> }
            </section>
        };
        create_portal(list, place)
    });
    let summary = if asked > 0 { t.questions(asked) } else { t.saved(count) };
    html! {
        <section class="card notes-panel notes-box" aria-label={t.title()}>
            <div class="notes-main">
                <div class="row">
                    if typed.may_change {
                        <label for={PANEL_FIELD} class="row"><Glyph icon={Icon::Sparkle} />{ t.title() }</label>
                        { note_box.field }
                        <IconButton id="plan-note-add" icon={Icon::Send} label={t.send()} disabled={!typed.has_text()} onclick={note_box.onsave} />
                    }
                    if count > 0 {
                        <button type="button" id={TOGGLE} class="btn quiet" onclick={unfold}>{ summary }<Glyph icon={Icon::Up} /></button>
                    }
                </div>
                if let Some(error) = &props.told.error { { refusal(error, texts) } }
                { note_box.refusal }
            </div>
            { list.unwrap_or_default() }
        </section>
    }
}
