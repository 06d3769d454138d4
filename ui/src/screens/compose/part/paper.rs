//! The text field of a part. It grows with its text and shows links, names and tags in colour: a mirror below draws the
//! text, the field above it has the caret, the selection and the spelling.

use std::ops::Range;
use std::rc::Rc;

use domain::document::contact::Contact;
use domain::id::AccountId;
use domain::network::Network;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::caret::use_caret_kept;
use super::mentions::use_mentions;
use crate::backend;
use crate::i18n::use_texts;
use crate::platform;
use crate::screens::compose::desk::Sheet;
use crate::screens::compose::edit::Change;
use crate::screens::compose::hands::Hands;
use crate::screens::compose::insert::{ENTERED, is_writing, paste};
use crate::screens::compose::preview::rich::{Kind, marked};
use crate::state::comments::overlay;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub index: usize,
    pub field: NodeRef,
    pub text: String,
    /// What comments are about, in characters.
    pub passages: Vec<Range<usize>>,
    pub network: Network,
    pub locked: bool,
    pub manual: bool,
    pub described_by: String,
    /// The accounts that get this text.
    pub readers: Rc<Vec<AccountId>>,
    /// The contacts that the draft mentions.
    pub contacts: Vec<Contact>,
    pub sheet: Rc<Sheet>,
    pub hands: Hands,
}

#[component]
pub fn Paper(props: &Props) -> Html {
    let t = &use_texts().compose;
    let index = props.index;
    let mentions = use_mentions(index, &props.readers, &props.sheet, &props.hands.edit);
    // what the field holds while the editor is a frame behind
    let (typed, redraw) = (use_mut_ref(|| None::<String>), use_force_update());
    let text = typed.borrow().clone().unwrap_or_else(|| props.text.clone());
    use_caret_kept(&props.field, &text);
    let oninput = {
        let (on_change, look, sheet) = (props.hands.change.clone(), mentions.look(), props.sheet.clone());
        let show = Callback::from(move |text: Option<String>| {
            typed.replace(text);
            redraw.force_update();
        });
        Callback::from(move |event: InputEvent| {
            let field = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
            if let Some(field) = field {
                look(&field);
                backend::typed();
                let edit = || on_change.emit(Change::Text { part: index, text: field.value() });
                if is_letter(&event) {
                    show.emit(Some(field.value()));
                    sheet.type_letter(edit, show.reform(|()| None));
                } else {
                    edit();
                }
            }
        })
    };
    let onpaste = {
        let on_files = props.hands.files.clone();
        Callback::from(move |event: Event| {
            let files = paste(&event);
            if !files.is_empty() {
                on_files.emit((index, files));
            }
        })
    };
    let onkeydown = {
        let (on_change, on_split) = (props.hands.change.clone(), props.hands.split.clone());
        let for_mentions = mentions.key();
        Callback::from(move |event: KeyboardEvent| {
            let field = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
            let Some(field) = field else { return };
            if for_mentions(&event) {
                event.prevent_default();
                event.stop_propagation();
                return;
            }
            let of_part = platform::press(&event).has_alt(platform::is_mac());
            match event.key().as_str() {
                "Enter" if of_part => on_split.emit((index, caret(&field))),
                "ArrowUp" if of_part => on_change.emit(Change::MovePart { part: index, to: index.saturating_sub(1) }),
                "ArrowDown" if of_part => on_change.emit(Change::MovePart { part: index, to: index + 1 }),
                "Backspace" if !event.alt_key() && index > 0 && field.value().is_empty() => {
                    on_change.emit(Change::RemovePart { part: index });
                }
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let onfocus = props.hands.entered.reform(move |event: FocusEvent| {
        if let Some(field) = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok()) {
            let _ = field.set_attribute(ENTERED, "");
        }
        index
    });
    let (onkeyup, onclick, onblur) = mentions.follow_caret();
    let placeholder = if index == 0 {
        t.write_here()
    } else if props.manual {
        t.write_manual()
    } else {
        t.write_reply()
    };
    let pieces = overlay(highlighted(&text, props), &props.passages);
    let pieces = pieces.into_iter().map(|(kind, in_passage, text)| match (kind, in_passage) {
        (Kind::Plain, false) => html! { { text } },
        (Kind::Plain, true) => html! { <span class="passage">{ text }</span> },
        (_, in_passage) => html! { <mark class={in_passage.then_some("passage")}>{ text }</mark> },
    });
    html! {
        <>
            <div class="paper">
                // the last line break needs something behind it to have a height
                <div class="mirror" dir="auto" aria-hidden="true">{ for pieces }{ "\u{200b}" }</div>
                <textarea ref={props.field.clone()} rows="1" dir="auto" spellcheck="true" value={text.clone()} {placeholder} readonly={props.locked}
                    aria-label={t.text_label(index + 1)} aria-describedby={props.described_by.clone()} data-part={index.to_string()}
                    aria-autocomplete="list" aria-controls={mentions.list_id()} aria-activedescendant={mentions.active_id()}
                    {oninput} {onpaste} {onkeydown} {onfocus} {onblur} {onkeyup} {onclick} />
            </div>
            { mentions.view() }
        </>
    }
}

/// Typed or deleted with one key, and not pasted or written by a tool.
fn is_letter(event: &InputEvent) -> bool {
    // an event that a script made may have no type
    let is_real = event.is_instance_of::<InputEvent>() && !is_writing();
    is_real && matches!(event.input_type().as_str(), "insertText" | "insertCompositionText" | "deleteContentBackward")
}

/// A contact's whole name is highlighted, and the rest by the network's rules.
fn highlighted<'a>(text: &'a str, props: &Props) -> Vec<(Kind, &'a str)> {
    let (mut pieces, mut done) = (Vec::new(), 0);
    for (range, _) in domain::mentions::find(text, &props.contacts) {
        pieces.extend(marked(props.network, text.get(done..range.start).unwrap_or_default()));
        done = range.end;
        pieces.extend(text.get(range).map(|name| (Kind::Mention, name)));
    }
    pieces.extend(marked(props.network, text.get(done..).unwrap_or_default()));
    pieces
}

/// Characters before the caret, if there is text behind it.
fn caret(field: &HtmlTextAreaElement) -> Option<usize> {
    let units = usize::try_from(field.selection_start().ok().flatten()?).ok()?;
    let text = field.value();
    let before: Vec<u16> = text.encode_utf16().take(units).collect();
    let characters = char::decode_utf16(before).count();
    (characters < text.trim_end().chars().count()).then_some(characters)
}
