//! A text field of a network that offers the account's own values, such as its boards.

use contract::network::ListOptionChoices;
use domain::id::AccountId;
use domain::network::options::Options;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub id: AttrValue,
    pub option: AttrValue,
    /// Whose values are offered; none for a field without suggestions.
    pub account: Option<AccountId>,
    pub options: Options,
    pub value: AttrValue,
    pub disabled: bool,
    pub oninput: Callback<String>,
}

#[component]
pub fn SuggestedInput(props: &Props) -> Html {
    let choices = use_state_eq(Vec::<String>::new);
    // the network is only asked when the field is used; offline it is an ordinary text field
    let onfocus = props.account.map(|account| {
        let (request, choices) = (
            ListOptionChoices { account, key: props.option.to_string(), options: props.options.clone() },
            choices.setter(),
        );
        Callback::from(move |_: FocusEvent| {
            let (request, choices) = (request.clone(), choices.clone());
            spawn_local(async move { choices.set(call(request).await.unwrap_or_default()) });
        })
    });
    let oninput = props.oninput.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let list = format!("{}-choices", props.id);
    html! {
        <>
            <input id={props.id.clone()} class="input" type="text" dir="auto" autocomplete="off" spellcheck="false" list={list.clone()}
                aria-describedby={format!("{}-error", props.id)} value={props.value.clone()} disabled={props.disabled} {oninput} {onfocus} />
            <datalist id={list}>{ for choices.iter().map(|choice| html! { <option value={choice.clone()} /> }) }</datalist>
        </>
    }
}
