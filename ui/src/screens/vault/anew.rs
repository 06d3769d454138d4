use contract::vault::{ProtectVault, Protected};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::protect::{Choice, Protect};
use crate::backend::call;
use crate::components::{Button, Icon, Look, Notice, NoticeTone};
use crate::frame::context::{use_frame, use_program};
use crate::platform;

const FOLD: &str = "vault-protect";

/// Protects an open vault in another way, or by another passphrase.
#[component]
pub fn ProtectAnew() -> Html {
    let (t, _, toaster) = use_frame();
    let program = use_program();
    let choice = use_state_eq(|| Choice { by_passphrase: program.passphrase, ..Choice::default() });
    let busy = use_state_eq(|| false);
    let failed = use_state_eq(|| None::<String>);
    let left = use_state_eq(|| false);
    // the keyring has it already
    let protection = choice.protection().filter(|_| choice.by_passphrase || program.passphrase);
    let ready = protection.is_some();
    let save = {
        let (choice, busy, failed, left) = (choice.clone(), busy.clone(), failed.setter(), left.setter());
        Callback::from(move |()| {
            let Some(protection) = protection.clone().filter(|_| !*busy) else { return };
            let (choice, busy, failed, toaster) = (choice.clone(), busy.setter(), failed.clone(), toaster.clone());
            let left = left.clone();
            busy.set(true);
            failed.set(None);
            left.set(false);
            spawn_local(async move {
                match call(ProtectVault { protection }).await {
                    Ok(Protected { alone }) => {
                        // what was typed is a secret
                        choice.set(Choice { by_passphrase: choice.by_passphrase, ..Choice::default() });
                        left.set(!alone);
                        toaster.say(t.vault.protected());
                        // the button has nothing to do now
                        platform::focus_id(FOLD);
                    }
                    Err(error) => failed.set(Some(t.error(&error))),
                }
                busy.set(false);
            });
        })
    };
    html! {
        <details class="card vault-fold">
            <summary id={FOLD}>{ t.vault.protect() }</summary>
            <div class="stack recover">
                <p>{ t.vault.protect_text() }</p>
                <Protect choice={(*choice).clone()} onchange={choice.setter().to_callback()} onenter={save.clone()} disabled={*busy} />
                if let Some(text) = &*failed {
                    <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice>
                }
                if *left {
                    <Notice tone={NoticeTone::Warn}>{ t.vault.protect_left() }</Notice>
                }
                <div class="row"><Button look={Look::Go} icon={Icon::Vault} busy={*busy} disabled={!ready} onclick={save.reform(|_| ())}>{ t.vault.protect_save() }</Button></div>
            </div>
        </details>
    }
}
