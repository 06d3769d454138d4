//! The business's name as a week's writer read it, if that replaced a guess or differs from the persona's.

use contract::looks::{AnswerSuggestedName, GetReplacedName, GetSuggestedName};
use domain::id::PersonaId;
use yew::prelude::*;

use super::use_name;
use crate::backend::use_query;
use crate::components::{Button, Look, Notice};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
}

#[component]
pub fn SuggestedName(&Props { persona }: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.looks;
    let current = use_name(persona);
    let suggested = use_query(GetSuggestedName { persona }).data.and_then(|name| (*name).clone());
    let replaced = use_query(GetReplacedName { persona }).data.and_then(|name| (*name).clone());
    if let Some((guess, current)) = replaced.as_ref().zip(current.as_ref()) {
        let answer = |accept: bool| {
            let toaster = toaster.clone();
            move |_: MouseEvent| toaster.run_quietly(AnswerSuggestedName { persona, accept })
        };
        let actions = html! {
            <>
                <Button id="restore-name" look={Look::Quiet} onclick={answer(false)}>{ t.restore_name() }</Button>
                <Button id="keep-new-name" onclick={answer(true)}>{ t.keep_new_name() }</Button>
            </>
        };
        return html! { <div id="replaced-name"><Notice {actions}>{ t.name_replaced(current, guess) }</Notice></div> };
    }
    let Some((suggested, current)) = suggested.zip(current) else { return Html::default() };
    let question = t.name_differs(&suggested, &current);
    let accept = {
        let toaster = toaster.clone();
        move |_: MouseEvent| toaster.run(AnswerSuggestedName { persona, accept: true }, t.renamed(&suggested))
    };
    let dismiss = move |_: MouseEvent| toaster.run_quietly(AnswerSuggestedName { persona, accept: false });
    let actions = html! {
        <>
            <Button id="keep-name" look={Look::Quiet} onclick={dismiss}>{ t.keep_name() }</Button>
            <Button id="use-name" onclick={accept}>{ t.use_name() }</Button>
        </>
    };
    html! { <div id="suggested-name"><Notice {actions}>{ question }</Notice></div> }
}
