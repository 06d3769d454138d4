use contract::vault::{RenewRecoveryKey, Secret};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::components::{Button, Icon, Look, Notice, NoticeTone};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct RenewProps {
    /// Gets the new key, which nobody has seen yet.
    pub onrenewed: Callback<Secret>,
    /// No key was saved yet, so this is the main thing to do.
    #[prop_or_default]
    pub first: bool,
}

/// Makes another recovery key for whoever does not have it any more.
#[component]
pub fn Renew(props: &RenewProps) -> Html {
    let (t, ..) = use_frame();
    let busy = use_state_eq(|| false);
    let failed = use_state_eq(|| None::<String>);
    let renew = {
        let (onrenewed, busy, failed) = (props.onrenewed.clone(), busy.clone(), failed.setter());
        Callback::from(move |_: MouseEvent| {
            if *busy {
                return;
            }
            let (onrenewed, busy, failed) = (onrenewed.clone(), busy.setter(), failed.clone());
            busy.set(true);
            failed.set(None);
            spawn_local(async move {
                match call(RenewRecoveryKey {}).await {
                    Ok(recovery) => onrenewed.emit(recovery.key),
                    Err(error) => failed.set(Some(t.error(&error))),
                }
                busy.set(false);
            });
        })
    };
    let failure = html! { if let Some(text) = &*failed { <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice> } };
    if props.first {
        return html! {
            <>
                { failure }
                <div class="row"><Button look={Look::Go} icon={Icon::Key} busy={*busy} onclick={renew}>{ t.vault.show_key() }</Button></div>
            </>
        };
    }
    html! {
        <details class="card vault-fold">
            <summary>{ t.vault.key_lost() }</summary>
            <div class="stack recover">
                <p>{ t.vault.key_lost_text() }</p>
                { failure }
                <div class="row"><Button icon={Icon::Key} busy={*busy} onclick={renew}>{ t.vault.renew() }</Button></div>
            </div>
        </details>
    }
}
