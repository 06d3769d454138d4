//! The step after a sign-in that brought several pages or channels.

use std::collections::BTreeSet;

use contract::accounts::{AccountChoice, ChooseAccounts};
use domain::id::AccountId;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Button, Look, Switch};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub flow: u64,
    pub choices: Vec<AccountChoice>,
    pub on_connected: Callback<Vec<AccountId>>,
    pub on_cancel: Callback<()>,
}

/// The dialog learns the result from the sign-in's progress.
#[component]
pub fn Choose(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let chosen = use_state_eq(BTreeSet::<String>::new);
    let busy = use_state_eq(|| false);
    let rows = props.choices.iter().enumerate().map(|(at, choice)| {
        let (before, chosen, id) = ((*chosen).clone(), chosen.setter(), choice.id.clone());
        let on = before.contains(&id);
        let onchange = Callback::from(move |on: bool| {
            chosen.set(before.iter().filter(|other| **other != id).cloned().chain(on.then(|| id.clone())).collect());
        });
        html! { <Switch id={format!("choice-{at}")} label={choice.name.clone()} {on} {onchange} disabled={*busy} /> }
    });
    let connect = {
        let on_connected = props.on_connected.clone();
        let (request, busy) =
            (ChooseAccounts { flow: props.flow, ids: chosen.iter().cloned().collect() }, busy.setter());
        Callback::from(move |_: MouseEvent| {
            let (request, busy, toaster) = (request.clone(), busy.clone(), toaster.clone());
            let on_connected = on_connected.clone();
            busy.set(true);
            spawn_local(async move {
                match call(request).await {
                    Ok(all) => on_connected.emit(all.iter().map(|connected| connected.account).collect()),
                    Err(error) => {
                        toaster.fail(&error);
                        busy.set(false);
                    }
                }
            });
        })
    };
    html! {
        <div class="stack">
            <p>{ texts.accounts.choose_which() }</p>
            { for rows }
            <div class="row form-foot">
                <Button look={Look::Quiet} onclick={props.on_cancel.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
                <span class="grow" />
                <Button id="connect-chosen" look={Look::Go} busy={*busy} disabled={chosen.is_empty()} onclick={connect}>{ texts.networks.connect_manual() }</Button>
            </div>
        </div>
    }
}
