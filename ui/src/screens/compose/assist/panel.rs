//! Asking, streaming and stopping.

use std::rc::Rc;

use contract::ApiError;
use contract::assistant::{PreviewPrompt, Source, SuggestText, Suggestions, Task};
use contract::campaigns::ListCampaigns;
use contract::snippets::ListSnippets;
use domain::snippet::Snippet;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::Subject;
use super::apply::{Asked, images};
use super::form::{Form, INSTRUCTION, Wishes};
use super::results::Results;
use crate::backend::{call, use_query};
use crate::components::{Button, Glyph, Icon, IconButton, Look, Notice, NoticeTone};
use crate::i18n::{AssistantTexts, use_texts};
use crate::platform;
use crate::screens::assistant::{
    ChatPaste, Purpose, Streaming, Who, WriterControl, WriterFailure, failure, use_writer,
};

const ID: &str = "assistant";

/// One time that the user called for the panel.
#[derive(Debug, Clone, PartialEq)]
pub struct Opening {
    pub turn: u32,
    /// Runs at once, unless it needs more from the user.
    pub task: Option<Task>,
    pub source: Option<Source>,
}

#[derive(Debug, Clone, PartialEq)]
enum Stage {
    Idle,
    Lacking(&'static str),
    Prompt(Result<String, ApiError>),
    Running(Asked),
    Pasting { asked: Asked, copies_at_once: bool },
    Done(Asked, Rc<Suggestions>),
    Failed(Asked, ApiError),
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub subject: Subject,
    pub opening: Opening,
    pub onclose: Callback<()>,
}

#[component]
pub fn Panel(props: &Props) -> Html {
    let texts = use_texts();
    let t = &texts.assistant;
    let subject = &props.subject;
    let snippets = use_query(ListSnippets {}).data.unwrap_or_default();
    let campaigns = use_query(ListCampaigns {}).data.unwrap_or_default();
    let wishes = use_state_eq(|| first_wishes(subject, texts.language));
    let stage = use_state_eq(|| Stage::Idle);
    let persona = subject.sheet.pipeline().draft().persona;
    let purpose = if wishes.task == Task::AltText { Purpose::Image } else { Purpose::Text };
    let writer = use_writer(purpose, persona);
    let ask = {
        let subject = subject.clone();
        Rc::new(move |wishes: &Wishes| {
            let persona = subject.sheet.pipeline().draft().persona;
            let signature = Snippet::signature_of(&snippets, persona).map(|own| own.text.first());
            let is_plain_tone = wishes.task == Task::Tone && wishes.instruction.trim().is_empty();
            let instruction = if is_plain_tone { t.usual_tone().to_owned() } else { wishes.instruction.clone() };
            let campaign =
                campaigns.iter().find(|own| own.text.includes(subject.sheet.pipeline().draft())).map(|own| own.id);
            Asked::new(&subject, &Wishes { instruction, ..wishes.clone() }, signature, campaign)
        })
    };
    let run = {
        let ask = ask.clone();
        let stage = stage.setter();
        let writer = writer.clone();
        Callback::from(move |wishes: Wishes| {
            let asked = ask(&wishes);
            platform::after_frame(reveal);
            if let Some(what) = lacks(&asked.request, t) {
                return stage.set(Stage::Lacking(what));
            }
            writer.with(stage.to_callback().reform(move |who| match who {
                Who::Paste => Stage::Pasting { asked: asked.clone(), copies_at_once: false },
                Who::Connected(_) | Who::Nobody => Stage::Running(asked.clone()),
            }));
        })
    };
    {
        let (wishes, run) = (wishes.clone(), run.clone());
        use_effect_with((props.opening.clone(), writer.is_loaded), move |(opening, is_loaded)| {
            let material = opening.source.clone().or_else(|| wishes.material.clone());
            let next = Wishes { task: opening.task.unwrap_or(wishes.task), material, ..(*wishes).clone() };
            wishes.set(next.clone());
            let needs_more = matches!(next.task, Task::Draft | Task::Adapt | Task::Tone | Task::Translate)
                && opening.source.is_none();
            if *is_loaded && opening.task.is_some() && !needs_more {
                run.emit(next);
            }
            platform::after_dialog(|| platform::focus_when_drawn(INSTRUCTION));
        });
    }
    let is_running = matches!(*stage, Stage::Running(_));
    let onrun = {
        let wishes = (*wishes).clone();
        run.reform(move |()| wishes.clone())
    };
    let stop = {
        let stage = stage.setter();
        Callback::from(move |()| stage.set(Stage::Idle))
    };
    let onkeydown = {
        let (onrun, escape) = (onrun.clone(), if is_running { stop.clone() } else { props.onclose.clone() });
        move |event: KeyboardEvent| {
            let action = match event.key().as_str() {
                // outside the panel, these keys schedule the post
                "Enter" if event.ctrl_key() || event.meta_key() => &onrun,
                "Escape" => &escape,
                _ => return,
            };
            event.prevent_default();
            action.emit(());
        }
    };
    let preview = {
        let (wishes, stage) = ((*wishes).clone(), stage.clone());
        move |_: MouseEvent| {
            if matches!(*stage, Stage::Prompt(_)) {
                return stage.set(Stage::Idle);
            }
            let (request, stage) = (SuggestText::clone(&ask(&wishes).request), stage.setter());
            spawn_local(async move { stage.set(Stage::Prompt(call(PreviewPrompt { request }).await)) });
        }
    };
    let onchange = {
        let wishes = wishes.setter();
        Callback::from(move |next| wishes.set(next))
    };
    let outcome = match (*stage).clone() {
        Stage::Idle => Html::default(),
        Stage::Lacking(what) => html! { <Notice tone={NoticeTone::Warn}>{ what }</Notice> },
        Stage::Prompt(Ok(prompt)) => html! { <pre class="assistant-prompt">{ prompt }</pre> },
        Stage::Prompt(Err(error)) => failure(&error, texts),
        Stage::Failed(asked, error) => {
            let oncopy = stage.setter().to_callback();
            let oncopy = oncopy.reform(move |()| Stage::Pasting { asked: asked.clone(), copies_at_once: true });
            html! { <WriterFailure {error} {persona} {purpose} onretry={onrun.clone()} {oncopy} /> }
        }
        Stage::Pasting { asked, copies_at_once } => {
            let request = asked.request.clone();
            let ondone = stage.setter().to_callback().reform(move |result| {
                platform::focus_id(INSTRUCTION);
                platform::after_frame(reveal);
                Stage::Done(asked.clone(), result)
            });
            html! { <ChatPaste<SuggestText> {request} {ondone} {copies_at_once} /> }
        }
        Stage::Done(asked, result) => {
            html! { <Results subject={subject.clone()} {asked} {result} onfinished={props.onclose.clone()} /> }
        }
        Stage::Running(asked) => {
            let request = asked.request.clone();
            let stage = stage.setter();
            let ondone = Callback::from(move |done: Result<Suggestions, ApiError>| {
                stage.set(match done {
                    Ok(result) => Stage::Done(asked.clone(), Rc::new(result)),
                    Err(error) => Stage::Failed(asked.clone(), error),
                });
                platform::after_frame(reveal);
            });
            html! { <Streaming {request} {ondone} /> }
        }
    };
    let image_count = images(subject.layer.content(subject.sheet.pipeline().draft())).len();
    let (action, look, label) =
        if is_running { (stop, Look::Plain, t.stop()) } else { (onrun.clone(), Look::Go, t.suggest()) };
    html! {
        <section id={ID} class="card stack assistant-panel" aria-label={t.assistant()} {onkeydown}>
            <div class="row">
                <Glyph icon={Icon::Sparkle} /><h2>{ t.assistant() }</h2>
                <span class="grow cut sm muted">{ writer.who.connected().map(|connected| connected.destination(texts)).unwrap_or_default() }</span>
                <WriterControl id="assistant-writer" {purpose} {persona} />
                <IconButton icon={Icon::Cross} label={t.close()} onclick={props.onclose.reform(|_: MouseEvent| ())} />
            </div>
            <Form wishes={(*wishes).clone()} images={image_count} {onchange} {onrun} />
            <div class="row">
                <Button id="assistant-run" {look} disabled={!writer.is_loaded} onclick={action.reform(|_: MouseEvent| ())}>{ label }</Button>
                <Button id="assistant-preview" look={Look::Quiet} icon={Icon::Eye} disabled={is_running} onclick={preview}>{ t.show_prompt() }</Button>
            </div>
            { outcome }
            { writer.dialog }
        </section>
    }
}

/// Scrolls to the panel, unless the user is writing in the post meanwhile.
fn reveal() {
    let panel = platform::document().and_then(|document| document.get_element_by_id(ID));
    let is_outside =
        platform::focused().is_some_and(|focused| focused.closest(".assistant-panel").ok().flatten().is_none());
    if let Some(panel) = panel.filter(|_| !(is_outside && platform::is_typing())) {
        platform::scroll_near(&panel);
    }
}

fn first_wishes(subject: &Subject, language: locale::Language) -> Wishes {
    let pipeline = subject.sheet.pipeline();
    let content = subject.layer.content(pipeline.draft());
    let task = if pipeline.post().is_none() || content.is_blank() { Task::Draft } else { Task::Alternatives };
    let image = content.parts.iter().flat_map(|part| &part.images).position(|image| image.alt.is_empty()).unwrap_or(0);
    let language = if language == locale::Language::English { "es" } else { "en" }.parse().ok();
    Wishes { task, language, audience: pipeline.draft().audience, image, ..Wishes::default() }
}

/// What the user has to add before the task can run.
fn lacks(request: &SuggestText, t: &AssistantTexts) -> Option<&'static str> {
    match request.task {
        Task::AltText if request.media.is_none() => Some(t.no_image()),
        Task::Variants if request.accounts.is_empty() => Some(t.no_accounts()),
        Task::Adapt if request.audience.is_none() && request.instruction.trim().is_empty() => Some(t.no_audience()),
        _ => None,
    }
}
