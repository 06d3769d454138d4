use contract::vault::{ConfirmRecoveryKey, SaveRecoveryKey, Secret};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Button, Icon, Look, Notice, NoticeTone};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct ShowKeyProps {
    pub secret: Secret,
    pub ondone: Callback<()>,
}

/// Shows a new recovery key to copy, save or write down.
#[component]
pub fn ShowKey(props: &ShowKeyProps) -> Html {
    let (t, _, toaster) = use_frame();
    let saved = use_state_eq(|| None::<Result<String, String>>);
    let save = {
        let (key, saved) = (props.secret.clone(), saved.setter());
        Callback::from(move |_: MouseEvent| {
            let (key, saved) = (key.clone(), saved.clone());
            spawn_local(async move {
                let answer = call(SaveRecoveryKey { key }).await;
                saved.set(Some(answer.map(|file| file.path).map_err(|error| t.error(&error))));
            });
        })
    };
    let confirm = {
        let (key, toaster, ondone) = (props.secret.clone(), toaster.clone(), props.ondone.clone());
        Callback::from(move |_: MouseEvent| {
            let ondone = ondone.clone();
            toaster.run_then(ConfirmRecoveryKey { key: key.clone() }, t.vault.confirmed(), move |answer| {
                if answer.is_some() {
                    ondone.emit(());
                }
            });
        })
    };
    html! {
        <>
            <header class="vault-head"><h2>{ t.vault.key_title() }</h2><p>{ t.vault.key_text() }</p></header>
            <p class="recovery-key">
                { for props.secret.0.split('-').map(|group| html! { <><span>{ group.to_owned() }</span>{ " " }</> }) }
            </p>
            <div class="row wrap">
                <Button icon={Icon::Copy} onclick={toaster.copies(&props.secret.0)}>{ t.frame.copy() }</Button>
                <Button id="save-recovery-key" icon={Icon::Download} onclick={save}>{ t.vault.key_to_file() }</Button>
                <span class="grow"></span>
                <Button look={Look::Go} icon={Icon::Check} onclick={confirm}>{ t.vault.key_written() }</Button>
            </div>
            <div aria-live="polite">
                if let Some(Ok(path)) = &*saved {
                    <Notice><p>{ t.vault.key_in_file() }</p><p class="mono path">{ path.clone() }</p></Notice>
                }
                if let Some(Err(text)) = &*saved {
                    <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice>
                }
            </div>
        </>
    }
}
