use contract::vault::{CreateVault, Protection, UnlockVault};
use contract::{ApiError, Code, Tag};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::protect::{Choice, Protect};
use crate::backend::{call, invalidate, use_action, vault_settled};
use crate::components::{Button, Dialog, Look, Notice, NoticeTone};
use crate::i18n::use_texts;
use crate::platform;

#[derive(Properties, PartialEq)]
pub struct VaultSetupProps {
    pub ondone: Callback<()>,
}

/// Creates the vault for a command that waits for it. It shows nothing unless the system keyring fails.
#[component]
pub fn VaultSetup(props: &VaultSetupProps) -> Html {
    let t = use_texts();
    let asking = use_state_eq(|| false);
    let choice = use_state_eq(|| Choice { by_passphrase: true, ..Choice::default() });
    let action = use_action();
    let failed = use_state_eq(|| None::<String>);
    let finish = props.ondone.reform(vault_settled);
    {
        let (finish, asking, failed) = (finish.clone(), asking.setter(), failed.setter());
        use_effect_with((), move |()| {
            spawn_local(async move {
                let Err(error) = create(Protection::Keyring).await else { return finish.emit(true) };
                // the dialog itself explains a keyring that doesn't work
                if !matches!(error.code, Code::KeyringUnavailable | Code::KeyringDenied | Code::VaultLocked) {
                    failed.set(Some(t.error(&error)));
                }
                asking.set(true);
            });
        });
    }
    use_effect_with(*asking, |asking| {
        if *asking {
            platform::focus_when_drawn("passphrase");
        }
    });
    let submit = {
        let (finish, choice, action, failed) = (finish.clone(), choice.clone(), action.clone(), failed.setter());
        Callback::from(move |()| {
            let Some(protection) = choice.protection().filter(|_| !action.is_busy()) else { return };
            let (finish, failed) = (finish.clone(), failed.clone());
            failed.set(None);
            action.spawn(async move {
                match create(protection).await {
                    Ok(()) => finish.emit(true),
                    Err(error) => failed.set(Some(t.error(&error))),
                }
            });
        })
    };
    let cancel = finish.reform(|()| false);
    let footer = html! {
        <>
            <Button look={Look::Quiet} disabled={action.is_busy()} onclick={cancel.reform(|_| ())}>{ t.frame.cancel() }</Button>
            <Button id="vault-continue" look={Look::Go} busy={action.is_busy()} disabled={choice.protection().is_none()} onclick={submit.reform(|_| ())}>
                { t.vault.setup_continue() }
            </Button>
        </>
    };
    html! {
        <Dialog open={*asking} title={t.vault.make_title()} sticky={action.is_busy()} warning={t.frame.close_running()} onclose={cancel} {footer}>
            <p>{ t.vault.setup_text() }</p>
            <Protect choice={(*choice).clone()} onchange={choice.setter().to_callback()} onenter={submit} disabled={action.is_busy()} />
            if let Some(text) = &*failed {
                <Notice tone={NoticeTone::Bad}>{ text.clone() }</Notice>
            }
        </Dialog>
    }
}

/// The first recovery key is dropped unseen. The Vault screen creates another when the user is ready to save it.
async fn create(protection: Protection) -> Result<(), ApiError> {
    match call(CreateVault { protection }).await {
        // another process was faster; if its vault stays locked, the waiting command reports that
        Err(error) if error.code == Code::VaultExists => {
            call(UnlockVault { passphrase: None }).await.ok();
            invalidate(&[Tag::Vault]);
            Ok(())
        }
        created => created.map(drop),
    }
}
