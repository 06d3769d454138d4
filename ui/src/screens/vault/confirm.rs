use contract::vault::{ConfirmRecoveryKey, Secret};
use yew::prelude::*;

use crate::backend::use_action;
use crate::components::{Button, Field, Icon, TextInput};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct ConfirmProps {
    pub ondone: Callback<()>,
}

/// The recovery key, typed back.
#[component]
pub fn Confirm(props: &ConfirmProps) -> Html {
    let (t, _, toaster) = use_frame();
    let typed = use_state_eq(String::new);
    let action = use_action();
    let failed = action.error().map(|error| t.error(error));
    let confirm = {
        let (typed, action, ondone) = (typed.clone(), action.clone(), props.ondone.clone());
        Callback::from(move |()| {
            if typed.trim().is_empty() {
                return;
            }
            let (ondone, toaster) = (ondone.clone(), toaster.clone());
            let key = Secret(typed.trim().to_owned());
            action.run(ConfirmRecoveryKey { key }, move |()| {
                toaster.say(t.vault.confirmed());
                ondone.emit(());
            });
        })
    };
    html! {
        <>
            <p>{ t.vault.confirm_text() }</p>
            <Field id="recovery-key" label={t.vault.key()} hint={t.vault.key_hint()} error={failed.clone().map(AttrValue::from)}>
                <TextInput
                    id="recovery-key"
                    class="mono"
                    value={(*typed).clone()}
                    oninput={typed.setter().to_callback()}
                    wrong={failed.is_some()}
                    onenter={confirm.clone()}
                />
            </Field>
            <div class="row wrap">
                <Button icon={Icon::Check} busy={action.is_busy()} disabled={typed.trim().is_empty()} onclick={confirm.reform(|_| ())}>{ t.vault.confirm() }</Button>
            </div>
        </>
    }
}
