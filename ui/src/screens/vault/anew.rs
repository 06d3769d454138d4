use contract::vault::{ProtectVault, Protected};
use yew::prelude::*;

use super::protect::{Choice, Protect};
use crate::backend::use_action;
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
    let action = use_action();
    let failed = action.error().map(|error| t.error(error));
    let left = use_state_eq(|| false);
    // the keyring has it already
    let protection = choice.protection().filter(|_| choice.by_passphrase || program.passphrase);
    let ready = protection.is_some();
    let save = {
        let (choice, action, left) = (choice.clone(), action.clone(), left.setter());
        Callback::from(move |()| {
            let Some(protection) = protection.clone().filter(|_| !action.is_busy()) else { return };
            let (choice, toaster) = (choice.clone(), toaster.clone());
            let left = left.clone();
            left.set(false);
            action.run(ProtectVault { protection }, move |Protected { alone }| {
                // what was typed is a secret
                choice.set(Choice { by_passphrase: choice.by_passphrase, ..Choice::default() });
                left.set(!alone);
                toaster.say(t.vault.protected());
                // the button has nothing to do now
                platform::focus_id(FOLD);
            });
        })
    };
    html! {
        <details class="card vault-fold">
            <summary id={FOLD}>{ t.vault.protect() }</summary>
            <div class="stack recover">
                <p>{ t.vault.protect_text() }</p>
                <Protect choice={(*choice).clone()} onchange={choice.setter().to_callback()} onenter={save.clone()} disabled={action.is_busy()} />
                if let Some(text) = &failed {
                    <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice>
                }
                if *left {
                    <Notice tone={NoticeTone::Warn}>{ t.vault.protect_left() }</Notice>
                }
                <div class="row"><Button look={Look::Go} icon={Icon::Vault} busy={action.is_busy()} disabled={!ready} onclick={save.reform(|_| ())}>{ t.vault.protect_save() }</Button></div>
            </div>
        </details>
    }
}
