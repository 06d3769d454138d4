//! "Tell Sendoff anything": the field that saves a note, and its section on the unwritten week.

use std::cell::RefCell;

use contract::ApiError;
use contract::news::ListNotes;
use domain::id::PersonaId;
use ui_state::screens::week_plan::TELL;
use yew::platform::spawn_local;
use yew::prelude::*;
use yew_router::prelude::use_route;

use super::acts::bind;
use super::items::Chips;
use super::material::{TypedNews, save_typed_news};
use crate::backend::use_query;
use crate::components::{Button, TextArea};
use crate::frame::context::{use_commands, use_frame};
use crate::platform;
use crate::route::{Route, use_go};
use crate::screens::questions::refusal;

/// On the unwritten week.
pub const FIELD: &str = "plan-news-text";

thread_local! {
    /// Adds words to the field that was drawn last.
    static SAY: RefCell<Callback<String>> = RefCell::new(Callback::noop());
    /// Words from another screen, for the next field that is drawn.
    static BROUGHT: RefCell<Option<String>> = const { RefCell::new(None) };
}

pub(super) fn has_brought_words() -> bool {
    BROUGHT.with_borrow(Option::is_some)
}

/// Opens a persona's plan, and starts a message there.
#[hook]
pub fn use_tell() -> Callback<(Option<PersonaId>, String)> {
    let go = use_go();
    let route = use_route::<Route>();
    let is_open = matches!(route, Some(Route::WeekPlan));
    Callback::from(move |(persona, words)| {
        if is_open {
            return start_message(words);
        }
        super::prefer_persona(persona);
        BROUGHT.set(Some(words));
        go.emit(Route::WeekPlan);
    })
}

/// Puts `words` on a new line of the field, for the owner to finish.
pub fn start_message(words: String) {
    SAY.with_borrow(Callback::clone).emit(words);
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

pub struct NoteBox {
    pub field: Html,
    pub onsave: Callback<MouseEvent>,
    pub refusal: Html,
}

/// Esc moves the focus to the first element that matches `beside`.
#[hook]
pub fn use_note_box(id: &'static str, typed: &TypedNews, beside: &'static str, onsaved: Callback<()>) -> NoteBox {
    let (texts, _, toaster) = use_frame();
    let t = texts.owner_notes;
    // several notes may be on their way, and one that is saved mustn't hide another's refusal
    let refused = use_state_eq(|| None::<ApiError>);
    let focus = Callback::from(move |()| platform::focus_id(id));
    use_commands(Vec::from_iter(typed.may_change.then(|| bind(&TELL, focus))));
    SAY.set({
        let before = typed.text.trim_end().to_owned();
        typed.set.reform(move |words: String| {
            platform::after_frame(move || platform::focus_id(id));
            if before.is_empty() { words } else { format!("{before}\n{words}") }
        })
    });
    use_effect_with((), |()| BROUGHT.take().into_iter().for_each(start_message));
    let save = {
        let refused = refused.setter();
        let typed = typed.clone();
        Callback::from(move |()| {
            let toaster = toaster.clone();
            let typed = typed.clone();
            let refused = refused.clone();
            let onsaved = onsaved.clone();
            refused.set(None);
            spawn_local(async move {
                match save_typed_news(&typed).await {
                    Ok(Some(saved)) => {
                        toaster.done_in_steps(t.added(), saved.undo.as_slice());
                        onsaved.emit(());
                    }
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
    let note_box = use_note_box(FIELD, typed, "#plan-choose-photos", Callback::noop());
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
