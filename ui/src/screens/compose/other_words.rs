//! Under "All accounts": names the networks that an edit there doesn't reach, and offers to give them the shared text.

use std::rc::Rc;

use domain::network::Network;
use ui_state::screens::compose::shared_words::share;
use yew::prelude::*;

use super::desk::Sheet;
use super::edit::Edit;
use crate::components::{Button, Notice, NoticeTone, networks};
use crate::i18n::use_texts;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Sheet>,
    /// One for each account with other words.
    pub networks: Vec<Network>,
    /// The post was changed since it was opened.
    pub is_edited: bool,
    pub on_edit: Callback<Edit>,
}

#[component]
pub fn OtherWords(props: &Props) -> Html {
    let t = &use_texts().compose;
    if props.networks.is_empty() {
        return Html::default();
    }
    let sheet = props.sheet.clone();
    let onclick = props.on_edit.reform(move |_: MouseEvent| share(sheet.pipeline().draft()));
    let actions = html! { <Button id="share-text" {onclick}>{ t.share_text() }</Button> };
    let tone = if props.is_edited { NoticeTone::Warn } else { NoticeTone::Info };
    html! { <Notice {tone} {actions}>{ t.other_words(props.networks.len(), &networks(&props.networks)) }</Notice> }
}
