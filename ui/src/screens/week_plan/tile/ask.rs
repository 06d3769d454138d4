//! "Ask for a change": three wishes that take one click, and a field for any other.

use contract::post_changes::Wish;
use domain::id::PostId;
use ui_state::screens::week_plan::changes::CHOICES;
use yew::prelude::*;

use super::popover::{Popover, Side};
use crate::components::{Button, Glyph, Icon, IconButton, Look, TextInput};
use crate::i18n::use_texts;
use crate::platform;
use crate::screens::week_plan::card::element_id;

pub fn open(post: PostId) {
    platform::click(&format!("#{} .planned-ask", element_id(post)));
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub disabled: bool,
    pub onask: Callback<Wish>,
}

#[component]
pub fn Ask(props: &Props) -> Html {
    let t = use_texts().post_changes;
    let post = props.post;
    let anchor = use_node_ref();
    let is_open = use_state_eq(|| false);
    // it outlasts a click beside the panel
    let words = use_state_eq(String::new);
    let show = is_open.setter().to_callback();
    let ask = {
        let show = show.clone();
        props.onask.reform(move |wish: Wish| {
            // the button is disabled while the writer works, and Esc and Z are the tile's keys
            platform::focus_id(&element_id(post));
            show.emit(false);
            wish
        })
    };
    let ask_in_words = {
        let ask = ask.clone();
        let words = words.clone();
        Callback::from(move |()| {
            if !words.trim().is_empty() {
                ask.emit(Wish::Words(words.trim().to_owned()));
                words.set(String::new());
            }
        })
    };
    let choice = |(wish, icon): (Wish, Icon)| {
        let name = t.wish_name(&wish);
        html! { <Button look={Look::Quiet} {icon} onclick={ask.reform(move |_: MouseEvent| wish.clone())}>{ name }</Button> }
    };
    html! {
        <>
            <span class="planned-ask-room">
                <button ref={anchor.clone()} type="button" class="planned-ask" aria-label={t.ask()} title={t.ask()} aria-haspopup="dialog"
                    aria-expanded={is_open.to_string()} disabled={props.disabled} onclick={show.reform(|_: MouseEvent| true)}>
                    <Glyph icon={Icon::Sparkle} /><span class="planned-ask-long">{ t.ask() }</span><span class="planned-ask-short">{ t.ask_short() }</span>
                </button>
            </span>
            if *is_open {
                <Popover label={t.ask()} {anchor} side={Side::Below} onclose={show.reform(|()| false)}>
                    <div class="planned-wishes">{ for CHOICES.into_iter().map(choice) }</div>
                    <div class="row">
                        <TextInput id="planned-wish" class={classes!("grow")} label={t.own_words()} placeholder={t.own_words()} value={(*words).clone()}
                            oninput={words.setter().to_callback()} onenter={ask_in_words.clone()} />
                        <IconButton icon={Icon::Send} label={t.send()} disabled={words.trim().is_empty()} onclick={ask_in_words.reform(|_: MouseEvent| ())} />
                    </div>
                </Popover>
            }
        </>
    }
}
