//! The Bold and Italic buttons, typing in a style, and the warning about screen readers.

use domain::text::style::{self, Style};
use ui_state::screens::compose::desk::use_sheet;
use ui_state::screens::compose::format::{BOLD, ITALIC, networks_with_letters, styled_texts, word_around};
use wasm_bindgen::JsCast as _;
use wasm_bindgen::closure::Closure;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::assist::Subject;
use super::insert::{self, Place};
use super::toolbar::Tool;
use crate::components::{Icon, Notice};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::i18n::use_texts;
use crate::platform;
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub subject: Subject,
}

#[component]
pub fn Format(Props { subject }: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.compose_format;
    let typing = use_typing_style();
    let toggle = |wanted: Style| {
        let (subject, typing, toaster) = (subject.clone(), typing.clone(), toaster.clone());
        move || {
            let Some(field) = insert::field(*subject.part.borrow()) else { return };
            // the title and the options have no styles
            if platform::is_typing() && !platform::dialog_is_open() && platform::focused() != Some(field.clone().into())
            {
                return;
            }
            let (text, Place { before, after }) = (field.value(), insert::place(&field));
            let selected = Some(before.len()..text.len().saturating_sub(after.len())).filter(|range| !range.is_empty());
            let Some(range) = selected.or_else(|| word_around(&before, &after)) else {
                let now = typing.unwrap_or_else(|| Style::at_end(&before));
                field.focus().ok();
                return typing.set(Some(now.with(wanted, !now.has(wanted))));
            };
            let contacts = subject.sheet.pipeline().draft().mentions.clone();
            let names: Vec<_> = domain::mentions::find(&text, &contacts).into_iter().map(|(name, _)| name).collect();
            match style::toggled(&text, range.clone(), wanted, &names) {
                Some(styled) => insert::replace_and_select(&field, range, &styled),
                None => toaster.say(t.nothing_to_style()),
            }
        }
    };
    use_commands(vec![
        Bound::new(Cmd::Own(&BOLD), toggle(Style::BOLD)),
        Bound::new(Cmd::Own(&ITALIC), toggle(Style::ITALIC)),
    ]);
    let now = typing.unwrap_or_default();
    html! {
        <>
            <Tool id="format-bold" icon={Icon::Bold} label={t.bold()} cmd={Cmd::Own(&BOLD)} pressed={now.bold} />
            <Tool id="format-italic" icon={Icon::Italic} label={t.italic()} cmd={Cmd::Own(&ITALIC)} pressed={now.italic} />
        </>
    }
}

/// The style that was chosen for what is typed next, until the caret is moved. Without one, a word goes on in its own style.
#[hook]
fn use_typing_style() -> UseStateHandle<Option<Style>> {
    let typing = use_state_eq(|| None);
    let chosen = use_mut_ref(|| None);
    chosen.replace(*typing);
    let set = typing.setter();
    use_effect_with((), move |()| {
        // `Fn`, unlike an `EventListener`'s closure, may run again inside itself: writing the letter sends another `beforeinput`
        let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            let field = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
            let Some(field) = field.filter(|field| field.has_attribute("data-part")) else { return };
            let moves = |key: String| key.starts_with("Arrow") || matches!(key.as_str(), "Home" | "End" | "Enter");
            if let Some(input) = event.dyn_ref::<InputEvent>() {
                let chosen = *chosen.borrow();
                type_in_style(&field, input, chosen);
            } else if event.dyn_ref::<KeyboardEvent>().is_none_or(|event| moves(event.key())) {
                set.set(None);
            }
        });
        let (document, kinds) = (platform::document(), ["beforeinput", "keydown", "mousedown", "focusout"]);
        for (document, kind) in document.iter().cycle().zip(kinds) {
            document.add_event_listener_with_callback(kind, listener.as_ref().unchecked_ref()).ok();
        }
        move || {
            for (document, kind) in document.iter().cycle().zip(kinds) {
                document.remove_event_listener_with_callback(kind, listener.as_ref().unchecked_ref()).ok();
            }
        }
    });
    typing
}

fn type_in_style(field: &HtmlTextAreaElement, event: &InputEvent, chosen: Option<Style>) {
    let Some(letters) = event.data().filter(|_| event.input_type() == "insertText" && !insert::is_writing()) else {
        return;
    };
    let before = insert::place(field).before;
    let style = chosen.unwrap_or_else(|| Style::at_end(&before));
    let word = before.rsplit(char::is_whitespace).next().unwrap_or_default();
    if !style::is_styled(word) && style == Style::PLAIN {
        return;
    }
    let written = style::typed(word, &letters, style);
    if written != format!("{word}{letters}") {
        event.prevent_default();
        insert::replace_before_caret(field, word, &written);
    }
}

#[derive(Properties, PartialEq)]
pub struct WarningProps {
    pub subject: Subject,
    pub locked: bool,
}

/// Said once, and only while some account gets Unicode letters.
#[component]
pub fn StyleWarning(WarningProps { subject, locked }: &WarningProps) -> Html {
    let texts = use_texts();
    let styled = use_sheet(&subject.sheet, |sheet| styled_texts(sheet.pipeline().draft()));
    // for a rule in `base.css`
    use_effect_with(!styled.is_empty(), |is_styled| {
        let mark = |on: bool| {
            if let Some(root) = platform::document().and_then(|document| document.document_element()) {
                root.toggle_attribute_with_force("data-styled", on).ok();
            }
        };
        mark(*is_styled);
        move || mark(false)
    });
    let networks = networks_with_letters(&styled, &subject.accounts);
    html! {
        if !networks.is_empty() && !locked {
            <div id="style-warning"><Notice>{ texts.compose_format.screen_readers(&networks.join(", ")) }</Notice></div>
        }
    }
}
