//! One request by copy and paste: copy it into any chat, and paste the answer back.

use std::rc::Rc;

use contract::assistant::SuggestText;
use contract::chat_request::{ChatCommand, GetChatRequest};
use contract::photo_groups::SuggestPhotoLine;
use contract::replies::DraftReply;
use contract::reports::ExportReport;
use ui_state::clipboard::copy_image;
use wasm_bindgen::JsCast as _;
use web_sys::{ClipboardEvent, HtmlImageElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::suggestion::failure;
use crate::backend::{call, use_action, use_fresh_query_if};
use crate::components::{Button, Field, Icon, Look, Notice, NoticeTone, Skeleton, TextArea};
use crate::i18n::use_texts;
use crate::platform;
use crate::state::keys::{Chord, caps};

const COPY: &str = "chat-copy";
const COPY_IMAGE: &str = "chat-copy-image";
const FIELD: &str = "chat-answer";
const PASTE: Chord = Chord { main: true, alt: false, shift: false, key: "v" };

/// A command that a chat can answer in place of a model.
pub trait Pasteable: contract::Command<Reply: PartialEq + 'static> + PartialEq + 'static {
    fn for_chat(&self) -> ChatCommand;
    fn with_answer(&self, answer: String) -> Self;
}

macro_rules! pasteable {
    ($($command:ident),+) => {$(
        impl Pasteable for $command {
            fn for_chat(&self) -> ChatCommand {
                ChatCommand::$command(self.clone().into())
            }

            fn with_answer(&self, answer: String) -> Self {
                Self { answer: Some(answer), ..self.clone() }
            }
        }
    )+};
}

pasteable!(SuggestText, DraftReply, SuggestPhotoLine, ExportReport);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Copied {
    Nothing,
    Text,
    Image,
    TextFailed,
    ImageFailed,
}

#[derive(Properties, PartialEq)]
pub struct Props<C: Pasteable> {
    pub request: Rc<C>,
    /// With the command's reply, once an answer was taken.
    pub ondone: Callback<Rc<C::Reply>>,
    /// The user has just pressed "Copy for a chat".
    #[prop_or_default]
    pub copies_at_once: bool,
}

#[component]
pub fn ChatPaste<C: Pasteable>(props: &Props<C>) -> Html {
    let texts = use_texts();
    let t = texts.model_setup;
    let query = use_fresh_query_if(Some(GetChatRequest { command: props.request.for_chat() }));
    let request = query.data.clone().filter(|_| !query.previous);
    let copied = use_state_eq(|| Copied::Nothing);
    let answer = use_state_eq(String::new);
    let taking = use_action();
    let picture = use_node_ref();
    let copy = {
        let request = request.clone();
        let copied = copied.setter();
        Callback::from(move |on_failure: Copied| {
            let Some(request) = request.clone() else { return };
            let copied = copied.clone();
            spawn_local(async move {
                if platform::copy(&request.text).await.is_err() {
                    return copied.set(on_failure);
                }
                copied.set(Copied::Text);
                platform::focus_id(if request.image.is_some() { COPY_IMAGE } else { FIELD });
            });
        })
    };
    {
        let copy = copy.clone();
        let copied = copied.setter();
        let copies_at_once = props.copies_at_once;
        use_effect_with(request.clone(), move |request| {
            copied.set(Copied::Nothing);
            if request.is_some() {
                platform::focus_id(COPY);
            }
            if copies_at_once {
                // a web view may refuse so long after the click, and then the button does it
                copy.emit(Copied::Nothing);
            }
        });
    }
    let copy_picture = {
        let picture = picture.clone();
        let copied = copied.setter();
        move |_: MouseEvent| {
            let Some(image) = picture.cast::<HtmlImageElement>() else { return };
            let copied = copied.clone();
            spawn_local(async move {
                copied.set(copy_image(&image).await.map_or(Copied::ImageFailed, |()| Copied::Image));
                platform::focus_id(FIELD);
            });
        }
    };
    let take = {
        let taking = taking.clone();
        let command = props.request.clone();
        let ondone = props.ondone.clone();
        let refresh = query.retry.clone();
        let answer = answer.setter();
        Callback::from(move |text: String| {
            if taking.is_busy() {
                return;
            }
            answer.set(text.clone());
            let command = command.with_answer(text);
            let ondone = ondone.clone();
            let refresh = refresh.clone();
            taking.try_spawn(async move {
                // a new message or new figures may have changed the request
                let reply = call(command).await.inspect_err(|_| refresh.emit(()))?;
                ondone.emit(Rc::new(reply));
                Ok(())
            });
        })
    };
    let onpaste = {
        let take = take.clone();
        Callback::from(move |event: Event| {
            let data = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data);
            let text = data.and_then(|data| data.get_data("text/plain").ok());
            // the copied image, too, must not get into the post behind this
            event.prevent_default();
            event.stop_propagation();
            if let Some(text) = text.filter(|text| !text.trim().is_empty()) {
                take.emit(text);
            }
        })
    };
    let Some(request) = request else {
        return query.error.map_or_else(|| html! { <Skeleton rows=2 /> }, |error| failure(&error, texts));
    };
    let status = match *copied {
        Copied::Text if request.image.is_some() => t.copied_add_image(),
        Copied::Text => t.copied(),
        Copied::Image => texts.week_plan.chat_photos_copied(),
        Copied::Nothing | Copied::TextFailed | Copied::ImageFailed => t.copy_hint(),
    };
    let keys = caps(&PASTE, platform::is_mac(), texts.frame.keys());
    let typed = (*answer).clone();
    html! {
        <div id="chat-paste" class="stack" {onpaste}>
            <div class="row wrap">
                <Button id={COPY} look={if *copied == Copied::Nothing { Look::Go } else { Look::Plain }} icon={Icon::Copy}
                    onclick={copy.reform(|_: MouseEvent| Copied::TextFailed)}>{ t.copy() }</Button>
                if let Some(image) = &request.image {
                    <Button id={COPY_IMAGE} icon={Icon::Image} onclick={copy_picture}>{ t.copy_image() }</Button>
                    <img ref={picture} class="chat-image" src={image.clone()} alt={texts.assistant.image()} draggable="true" />
                }
                <span class="sm muted" role="status">{ status }</span>
            </div>
            if *copied == Copied::ImageFailed { <Notice tone={NoticeTone::Warn}>{ t.copy_image_failed() }</Notice> }
            if *copied == Copied::TextFailed {
                <Notice tone={NoticeTone::Warn}>{ t.copy_failed() }</Notice>
                <pre class="assistant-prompt" dir="auto">{ &request.text }</pre>
            }
            <Field id={FIELD} label={t.answer()}>
                <div class="row">
                    <TextArea id={FIELD} class="grow" rows=1 value={typed.clone()} wrong={taking.error().is_some()} oninput={answer.setter().to_callback()} />
                    if answer.is_empty() {
                        <span class="keys" aria-hidden="true">{ for keys.into_iter().map(|cap| html! { <kbd>{ cap }</kbd> }) }</span>
                    } else {
                        <Button id="chat-take" busy={taking.is_busy()} onclick={take.reform(move |_: MouseEvent| typed.clone())}>{ t.check_answer() }</Button>
                    }
                </div>
            </Field>
            if let Some(error) = taking.error() { { failure(error, texts) } }
        </div>
    }
}
