//! The first comment: what the same account says below the post as soon as it is out.

use std::ops::Range;
use std::rc::Rc;

use domain::id::AccountId;
use domain::post::Content;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::checks::PartChecks;
use super::desk::Sheet;
use super::edit::Change;
use super::hands::Hands;
use super::insert::{self, ENTERED};
use super::part::mentions::use_mentions;
use super::part::{Caret, Counter, Focus, fix_buttons, problem_lines};
use crate::components::{Glyph, Icon, IconButton};
use crate::i18n::use_texts;
use crate::state::comments::overlay;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub text: AttrValue,
    /// Its place behind the parts.
    pub place: usize,
    /// What comments are about, in characters.
    pub passages: Vec<Range<usize>>,
    pub checks: PartChecks,
    pub locked: bool,
    /// The user posts it manually.
    pub manual: bool,
    /// It asks for the focus.
    pub focus: Option<Focus>,
    /// The accounts that get this text.
    pub readers: Rc<Vec<AccountId>>,
    pub sheet: Rc<Sheet>,
    pub hands: Hands,
    pub on_remove: Callback<()>,
}

#[component]
pub fn FirstComment(props: &Props) -> Html {
    let texts = use_texts();
    let t = &texts.compose;
    let field = use_node_ref();
    {
        let field = field.clone();
        use_effect_with(props.focus.clone(), move |focus| {
            if let (Some(focus), Some(field)) = (focus, field.cast::<HtmlTextAreaElement>()) {
                let _ = field.focus();
                if let Caret::On(range) = &focus.caret {
                    insert::select(&field, range);
                } else {
                    let _ = field.set_selection_range(u32::MAX, u32::MAX);
                }
            }
        });
    }
    let mentions = use_mentions(props.place, &props.readers, &props.sheet, &props.hands.edit);
    let (look, for_mentions, (onkeyup, onclick, onblur)) = (mentions.look(), mentions.key(), mentions.follow_caret());
    let oninput = props.hands.change.reform(move |event: InputEvent| {
        let field = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
        Change::FirstComment(field.inspect(&look).map(|field| field.value()).unwrap_or_default())
    });
    let onkeydown = {
        let on_remove = props.on_remove.clone();
        Callback::from(move |event: KeyboardEvent| {
            let field = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok());
            if for_mentions(&event) {
                event.prevent_default();
                event.stop_propagation();
            } else if event.key() == "Backspace" && field.is_some_and(|field| field.value().is_empty()) {
                event.prevent_default();
                event.stop_propagation();
                on_remove.emit(());
            }
        })
    };
    let place = props.place;
    let onfocus = props.hands.entered.reform(move |event: FocusEvent| {
        if let Some(field) = event.target().and_then(|target| target.dyn_into::<HtmlTextAreaElement>().ok()) {
            let _ = field.set_attribute(ENTERED, "");
        }
        place
    });
    let broken = !props.checks.problems.is_empty();
    let pieces = overlay(vec![((), props.text.as_str())], &props.passages);
    let pieces = pieces.into_iter().map(|((), in_passage, text)| match in_passage {
        true => html! { <span class="passage">{ text }</span> },
        false => html! { { text } },
    });
    html! {
        <section class={classes!("part", "last", "first-comment", broken.then_some("broken"))} aria-label={t.first_comment()}>
            <div class="row">
                <Glyph icon={Icon::Reply} />
                <h2 class="xs muted grow">{ t.first_comment() }</h2>
                if !props.locked {
                    <IconButton icon={Icon::Trash} label={t.first_comment_remove()} onclick={props.on_remove.reform(|_: MouseEvent| ())} />
                }
            </div>
            <div class="part-text tall">
                <div class="paper">
                    <div class="mirror" dir="auto" aria-hidden="true">{ for pieces }{ "\u{200b}" }</div>
                    <textarea ref={field} rows="1" dir="auto" spellcheck="true" value={props.text.clone()} placeholder={t.first_comment_hint()} readonly={props.locked}
                        aria-label={t.first_comment()} aria-describedby="first-comment-says first-comment-problems" data-part={place.to_string()}
                        maxlength={Content::TEXT_MAX.to_string()} {oninput} onpaste={|event: Event| drop(insert::paste(&event))} {onkeydown} {onfocus} {onkeyup} {onclick} {onblur}
                        aria-autocomplete="list" aria-controls={mentions.list_id()} aria-activedescendant={mentions.active_id()} />
                </div>
                { mentions.view() }
            </div>
            if broken {
                <div role="status"><ul class="problems" id="first-comment-problems">{ for problem_lines(&props.checks, texts) }</ul></div>
                if !props.locked {
                    <div class="fixes">{ fix_buttons(&props.checks, place, &props.hands, t) }</div>
                }
            }
            <div class="tools">
                <span class="xs muted">{ if props.manual { t.manual() } else { t.first_comment_when() } }</span>
                <div class="gauges" id="first-comment-says">
                    if let Some(gauge) = props.checks.tightest() { <Counter gauge={gauge.clone()} /> }
                </div>
            </div>
        </section>
    }
}
