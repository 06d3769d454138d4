use contract::vault::{RenewRecoveryKey, Secret};
use yew::prelude::*;

use crate::backend::use_action;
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
    let action = use_action();
    let failed = action.error().map(|error| t.error(error));
    let renew = {
        let (onrenewed, action) = (props.onrenewed.clone(), action.clone());
        Callback::from(move |_: MouseEvent| {
            let onrenewed = onrenewed.clone();
            action.run(RenewRecoveryKey {}, move |recovery| onrenewed.emit(recovery.key));
        })
    };
    let failure = html! { if let Some(text) = &failed { <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice> } };
    if props.first {
        return html! {
            <>
                { failure }
                <div class="row"><Button look={Look::Go} icon={Icon::Key} busy={action.is_busy()} onclick={renew}>{ t.vault.show_key() }</Button></div>
            </>
        };
    }
    html! {
        <details class="card vault-fold">
            <summary>{ t.vault.key_lost() }</summary>
            <div class="stack recover">
                <p>{ t.vault.key_lost_text() }</p>
                { failure }
                <div class="row"><Button icon={Icon::Key} busy={action.is_busy()} onclick={renew}>{ t.vault.renew() }</Button></div>
            </div>
        </details>
    }
}
