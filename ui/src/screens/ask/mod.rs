//! Ask: the chat panel beside every screen.

mod proposal;
mod turn;

use std::cell::Cell;
use std::rc::Rc;

use contract::ApiError;
use contract::ask::{AskAssistant, ClearAssistantChat, GetAssistantChat};
use contract::models::ModelFault;
use domain::id::PersonaId;
use web_sys::{Element, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;
use yew_router::prelude::use_route;

use self::turn::Turn;
use super::assistant::job::{cancel, follow, fresh_number};
use super::assistant::{Purpose, WriterFailure, failure, use_writer};
use crate::backend::{call, use_query};
use crate::components::{Button, Icon, IconButton, Look, TextArea, use_wide};
use crate::frame::context::use_frame;
use crate::frame::persona::use_persona;
use crate::i18n::use_texts;
use crate::platform;
use crate::route::Route;

const FIELD: &str = "ask-question";
/// From this width, `style.css` puts the panel beside the screen.
const DOCKED_REM: f64 = 100.0;

/// A question that is being answered.
#[derive(Clone, PartialEq)]
struct Running {
    question: String,
    job: u32,
    is_stopped: Rc<Cell<bool>>,
}

/// What outlives the open panel, so that closing it loses neither a typed question nor a running one.
#[derive(Clone, PartialEq)]
struct State {
    typed: UseStateHandle<String>,
    running: UseStateHandle<Option<Running>>,
    step: UseStateHandle<u8>,
    /// The last question that got no answer, and why.
    failed: UseStateHandle<Option<(String, ApiError)>>,
    /// The persona of the running or failed question.
    asked_for: UseStateHandle<Option<PersonaId>>,
    persona: Option<PersonaId>,
}

impl State {
    fn ask(&self, question: String) {
        let (state, job, is_stopped) = (self.clone(), fresh_number(), Rc::new(Cell::new(false)));
        let (step, is_running) = (self.step.setter(), Rc::new(Cell::new(true)));
        self.running.set(Some(Running { question: question.clone(), job, is_stopped: is_stopped.clone() }));
        self.asked_for.set(self.persona);
        self.step.set(1);
        self.failed.set(None);
        platform::focus_id(FIELD);
        // the growing text isn't shown, because its numbers aren't checked yet
        spawn_local(follow(job, is_running.clone(), move |progress| {
            if is_stopped.get() { cancel(job) } else { step.set(progress.attempt.max(1)) }
        }));
        spawn_local(async move {
            let result = call(AskAssistant { question: question.clone(), persona: None, job: Some(job) }).await;
            is_running.set(false);
            state.failed.set(result.err().map(|error| (question, error)));
            state.running.set(None);
        });
    }

    fn stop(&self) {
        if let Some(running) = &*self.running {
            running.is_stopped.set(true);
            cancel(running.job);
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub open: bool,
    pub onclose: Callback<()>,
}

#[component]
pub fn AskPanel(props: &Props) -> Html {
    let (typed, running) = (use_state_eq(String::new), use_state_eq(|| None));
    let (step, failed) = (use_state_eq(|| 1), use_state_eq(|| None));
    let state = State { typed, running, step, failed, asked_for: use_state_eq(|| None), persona: use_persona() };
    let has_question = !state.typed.is_empty() || state.failed.is_some();
    crate::frame::unload::prevent_while("ask", move || has_question);
    html! { if props.open { <Panel {state} onclose={props.onclose.clone()} /> } }
}

#[derive(Properties, PartialEq)]
struct PanelProps {
    state: State,
    onclose: Callback<()>,
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, state) = (texts.ask, &props.state);
    let chat = use_query(GetAssistantChat {});
    let writer = use_writer(Purpose::Connected, state.persona);
    let (field, log, is_running) = (use_node_ref(), use_node_ref(), state.running.is_some());
    let came_from = use_memo((), |()| platform::focused());
    use_effect_with((), |()| platform::focus_id(FIELD));
    // it would cover a part of the screen that the user goes to
    let (route, is_docked, onclose) = (use_route::<Route>(), use_wide(DOCKED_REM), props.onclose.clone());
    let opened_on = use_memo((), move |()| route);
    use_effect_with(route, move |route| {
        if *route != *opened_on && !is_docked {
            onclose.emit(());
        }
    });
    let latest = chat.data.as_ref().and_then(|turns| turns.last()).map(|turn| turn.at);
    use_effect_with((latest, is_running, state.failed.is_some(), log.clone()), |(.., log)| {
        if let Some(last) = log.cast::<Element>().and_then(|log| log.last_element_child()) {
            last.scroll_into_view();
        }
    });
    let close =
        props.onclose.reform(move |()| match Option::as_ref(&came_from).filter(|element| element.is_connected()) {
            Some(element) if element.tag_name() != "BODY" => platform::focus_in_place(element),
            _ => platform::focus_id("screen"),
        });
    let send = {
        let state = state.clone();
        let field = field.clone();
        let writer = writer.clone();
        Callback::from(move |()| {
            let question = field.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
            if !is_running && !question.trim().is_empty() {
                let state = state.clone();
                writer.with(Callback::from(move |_| {
                    state.typed.set(String::new());
                    state.ask(question.clone());
                }));
            }
        })
    };
    let onkeydown = {
        let (state, send, close) = (state.clone(), send.clone(), close.clone());
        move |event: KeyboardEvent| {
            let in_field = event.target_dyn_into::<HtmlTextAreaElement>().is_some();
            match event.key().as_str() {
                "Escape" if is_running => state.stop(),
                "Escape" => close.emit(()),
                "Enter" if in_field && !event.shift_key() => send.emit(()),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let onclick = {
        let state = state.clone();
        move |_: MouseEvent| if is_running { state.stop() } else { send.emit(()) }
    };
    let clear = {
        let failed = state.failed.setter();
        move |_: MouseEvent| {
            failed.set(None);
            toaster.run_quietly(ClearAssistantChat {});
            platform::focus_id(FIELD);
        }
    };
    let oninput = use_callback(state.typed.setter(), |text: String, typed| typed.set(text));
    let turns = chat.data.iter().flat_map(|chat| {
        chat.iter()
            .enumerate()
            .map(|(index, turn)| html! { <Turn key={format!("{index} {}", turn.at)} chat={chat.clone()} {index} /> })
    });
    html! {
        <aside id="ask" class="ask" aria-labelledby="ask-title" tabindex="-1" data-own-keys="" {onkeydown}>
            <div class="row ask-head">
                <h2 id="ask-title" class="grow">{ t.title() }</h2>
                if latest.is_some() { <Button id="ask-clear" look={Look::Quiet} disabled={is_running} onclick={clear}>{ t.clear() }</Button> }
                <IconButton icon={Icon::Cross} label={texts.frame.close()} onclick={close.reform(|_: MouseEvent| ())} />
            </div>
            <div class="ask-log" ref={log} role="log" aria-label={t.chat()} tabindex="0">
                if let Some(error) = &chat.error { { failure(error, texts) } }
                <>{ for turns }</>
                if (is_running || state.failed.is_some()) && *state.asked_for == state.persona {
                    <Unanswered state={state.clone()} />
                } else if chat.data.is_some() && latest.is_none() {
                    <Examples onpick={oninput.clone()} />
                }
            </div>
            <div class="stack ask-foot">
                <TextArea id={FIELD} node={field} rows={3} label={t.question()} placeholder={t.placeholder()} value={(*state.typed).clone()} {oninput} />
                <div class="row">
                    <p class="grow sm muted">{ writer.who.connected().map(|connected| connected.destination(texts)).unwrap_or_default() }</p>
                    <Button id="ask-send" look={if is_running { Look::Plain } else { Look::Go }} {onclick}>{ if is_running { texts.assistant.stop() } else { t.send() } }</Button>
                </div>
            </div>
            { writer.dialog }
        </aside>
    }
}

#[derive(Properties, PartialEq)]
struct UnansweredProps {
    state: State,
}

#[component]
fn Unanswered(props: &UnansweredProps) -> Html {
    let (texts, state) = (use_texts(), &props.state);
    let (question, status) = match (&*state.running, &*state.failed) {
        (Some(running), _) => {
            (&running.question, html! { <p class="sm muted" role="status">{ texts.ask.working(*state.step) }</p> })
        }
        (None, Some((question, error))) => {
            let asking = state.clone();
            let again = question.clone();
            let onretry = Callback::from(move |()| asking.ask(again.clone()));
            let status = html! {
                if error.model == Some(ModelFault::Cancelled) {
                    <p class="sm muted">{ texts.error(error) }</p>
                    <div><Button id="ask-again" icon={Icon::Refresh} onclick={onretry.reform(|_: MouseEvent| ())}>{ texts.ask.again() }</Button></div>
                } else {
                    <WriterFailure error={error.clone()} persona={state.persona} purpose={Purpose::Connected} retry_id="ask-again" {onretry} />
                }
            };
            (question, status)
        }
        (None, None) => return Html::default(),
    };
    html! { <div class="stack ask-turn"><p class="ask-question" dir="auto">{ question }</p>{ status }</div> }
}

#[derive(Properties, PartialEq)]
struct ExamplesProps {
    onpick: Callback<String>,
}

#[component]
fn Examples(props: &ExamplesProps) -> Html {
    let t = use_texts().ask;
    let examples = [t.example_results(), t.example_week(), t.example_drafts(), t.example_move()].map(|example| {
        let onclick = props.onpick.reform(move |_: MouseEvent| {
            platform::focus_id(FIELD);
            format!("{example} ")
        });
        html! { <Button class="ask-example" {onclick}>{ example }</Button> }
    });
    html! { <div class="stack ask-turn"><p class="muted">{ t.intro() }</p>{ for examples }</div> }
}
