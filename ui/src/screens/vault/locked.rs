//! An encrypted workspace that is locked. There is no frame yet, and nothing here can replace the workspace.

use contract::vault::{RecoverVault, Secret, UnlockVault, VaultState};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::protect::{Choice, Protect};
use super::secret::SecretField;
use crate::backend::{Unlock, unlock_workspace};
use crate::components::{Button, Field, Glyph, Icon, Look, Notice, NoticeTone, TextInput};
use crate::i18n::use_texts;
use crate::platform;

const PASSPHRASE: &str = "unlock-passphrase";
const RECOVERY_KEY: &str = "recover-key";
const SUBMIT: &str = "unlock";

#[derive(Properties, PartialEq)]
pub struct LockedProps {
    pub state: VaultState,
    /// Reloads the state after an attempt.
    pub retry: Callback<()>,
}

#[component]
pub fn Locked(props: &LockedProps) -> Html {
    let texts = use_texts();
    let (t, state) = (&texts.encryption, props.state);
    let has_passphrase = state == VaultState::NeedsPassphrase;
    let recovering = use_state_eq(|| matches!(state, VaultState::KeyringEntryMissing | VaultState::WrongKey));
    let by_passphrase = has_passphrase || state == VaultState::KeyringUnavailable;
    let choice = use_state_eq(|| Choice { by_passphrase, ..Choice::default() });
    let typed = use_state_eq(String::new);
    let busy = use_state_eq(|| false);
    let failed = use_state_eq(|| None::<String>);

    let secret = (!typed.is_empty()).then(|| Secret((*typed).clone()));
    let (focus, request) = if *recovering {
        let request = secret.zip(choice.protection()).map(|(key, protection)| RecoverVault { key, protection });
        (RECOVERY_KEY, request.map(Unlock::Recover))
    } else {
        let request = (secret.is_some() || !has_passphrase).then_some(UnlockVault { passphrase: secret });
        (if has_passphrase { PASSPHRASE } else { SUBMIT }, request.map(Unlock::Vault))
    };
    use_effect_with(focus, |id| platform::focus_when_drawn(id));
    let ready = request.is_some();
    let submit = {
        let (busy, failed, retry) = (busy.clone(), failed.setter(), props.retry.clone());
        Callback::from(move |()| {
            let Some(request) = request.clone().filter(|_| !*busy) else { return };
            let (busy, failed, retry) = (busy.setter(), failed.clone(), retry.clone());
            busy.set(true);
            failed.set(None);
            spawn_local(async move {
                failed.set(unlock_workspace(request).await.err().map(|error| texts.error(&error)));
                busy.set(false);
                retry.emit(());
            });
        })
    };
    let switch = {
        let (recovering, typed, failed) = (recovering.clone(), typed.setter(), failed.setter());
        move |_: MouseEvent| {
            typed.set(String::new());
            failed.set(None);
            recovering.set(!*recovering);
        }
    };
    let reason = match state {
        VaultState::NeedsPassphrase => t.needs_passphrase(),
        VaultState::KeyringLocked => t.keyring_locked(),
        VaultState::KeyringDenied => texts.vault.denied_text(),
        VaultState::KeyringEntryMissing | VaultState::WrongKey => t.key_missing(),
        _ => t.keyring_unavailable(),
    };
    let other_way = match (*recovering, has_passphrase) {
        (false, _) => texts.vault.forgot(),
        (true, true) => t.use_passphrase(),
        (true, false) => t.use_keyring(),
    };
    html! {
        <main class="start-error">
            <div class="start-error-card card">
                <span class="empty-mark"><Glyph icon={Icon::Vault} /></span>
                <h1>{ t.locked_title() }</h1>
                <Notice tone={NoticeTone::Warn}>{ t.locked_warning() }</Notice>
                <p>{ reason }</p>
                { super::keychain_hint(texts, state) }
                if *recovering {
                    <Field id={RECOVERY_KEY} label={texts.vault.key()} hint={texts.vault.key_hint()}>
                        <TextInput id={RECOVERY_KEY} class="mono" value={(*typed).clone()} oninput={typed.setter().to_callback()} onenter={submit.clone()} />
                    </Field>
                    <p>{ texts.vault.recover_text() }</p>
                    <Protect choice={(*choice).clone()} onchange={choice.setter().to_callback()} onenter={submit.clone()} disabled={*busy} />
                } else if has_passphrase {
                    <SecretField id={PASSPHRASE} label={texts.vault.passphrase()} value={(*typed).clone()} oninput={typed.setter().to_callback()} onenter={submit.clone()} />
                }
                if let Some(text) = &*failed {
                    <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice>
                }
                <div class="row wrap">
                    <Button id={SUBMIT} look={Look::Go} icon={Icon::Key} busy={*busy} disabled={!ready} onclick={submit.reform(|_| ())}>{ t.unlock() }</Button>
                    <Button look={Look::Quiet} onclick={switch}>{ other_way }</Button>
                </div>
                if *recovering {
                    <p class="hint">{ t.no_key() }</p>
                }
            </div>
        </main>
    }
}
