//! Finds the backups that a recovery key opens, or the default backup, and restores one.

use contract::Code;
use contract::backup::{BackupSnapshot, CancelBackup, GetBackupStatus, ListBackups, RestoreWorkspace};
use contract::vault::Secret;
use yew::prelude::*;

use super::location::{Location, LocationFields};
use super::{DialogProps, Progress, error_notice};
use crate::backend::{use_action, use_query};
use crate::components::{Button, Dialog, Field, Look, Notice, NoticeTone, Select, TextInput};
use crate::frame::context::use_frame;
use crate::platform;
use crate::route::{Route, use_go};
use crate::screens::vault::{Choice, Protect, SecretField};

fn secret(typed: &str) -> Option<Secret> {
    (!typed.is_empty()).then(|| Secret(typed.to_owned()))
}

#[component]
pub fn RestoreDialog(props: &DialogProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, go, action) = (texts.backup, use_go(), use_action());
    let (location, key) = (use_state_eq(Location::default), use_state_eq(String::new));
    let (found, chosen) = (use_state_eq(Vec::<BackupSnapshot>::new), use_state_eq(|| None::<AttrValue>));
    let choice = use_state_eq(Choice::default);
    let passphrase = use_state_eq(String::new);
    let default_folder = use_query(GetBackupStatus {}).data.and_then(|status| status.default_folder.clone());
    {
        let location = location.clone();
        use_effect_with(default_folder.clone(), move |folder| {
            if let Some(folder) = folder.clone().filter(|_| *location == Location::default()) {
                location.set(Location::in_folder(folder));
            }
        });
    }
    let is_default = default_folder.is_some() && location.folder() == default_folder;
    let lacks_keyring =
        action.error().is_some_and(|error| matches!(error.code, Code::KeyringUnavailable | Code::KeyringDenied));
    {
        let choice = choice.setter();
        use_effect_with(lacks_keyring, move |lacks_keyring| {
            if *lacks_keyring {
                choice.set(Choice { by_passphrase: true, ..Choice::default() });
            }
        });
    }
    use_effect_with(found.is_empty(), |is_first_step| {
        platform::focus_id(if *is_first_step { "backup-folder" } else { "restore-snapshot" });
    });
    let selected = found.iter().find(|one| chosen.as_deref() == Some(one.snapshot.as_str())).or(found.first());
    let snapshot = selected.map(|one| one.snapshot.clone());
    let has_vault = selected.is_some_and(|one| !one.without_vault);
    let needs_passphrase = has_vault && lacks_keyring;
    use_effect_with(needs_passphrase, |needs_passphrase| {
        if *needs_passphrase {
            platform::focus_when_drawn("passphrase");
        }
    });
    let is_ready = match selected {
        Some(_) => !has_vault || choice.protection().is_some(),
        None => is_default || !key.trim().is_empty(),
    };
    let submit = {
        let (action, location, key, choice) = (action.clone(), location.clone(), key.clone(), choice.clone());
        let (found, snapshot, onclose) = (found.setter(), snapshot.clone(), props.onclose.clone());
        let passphrase = passphrase.clone();
        Callback::from(move |()| {
            let folder = location.folder();
            let bucket = location.bucket();
            let recovery_key = secret(key.trim());
            let passphrase = secret(&passphrase).filter(|_| is_default);
            let (found, go, onclose) = (found.clone(), go.clone(), onclose.clone());
            match snapshot.clone() {
                _ if !is_ready => platform::focus_id("restore-key"),
                None => {
                    // with a recovery key, nothing checks the passphrase
                    let checked = passphrase.clone().filter(|_| recovery_key.is_none());
                    let choice = choice.setter();
                    action.run(ListBackups { folder, bucket, recovery_key, passphrase }, move |all| {
                        if let Some(typed) = &checked {
                            choice.set(Choice {
                                by_passphrase: true,
                                passphrase: typed.0.clone(),
                                again: typed.0.clone(),
                            });
                        }
                        found.set(all);
                    });
                }
                snapshot => {
                    let request = RestoreWorkspace {
                        folder,
                        bucket,
                        recovery_key,
                        passphrase,
                        snapshot,
                        protection: choice.protection(),
                        skip_damaged: true,
                    };
                    action.run(request, move |_| {
                        onclose.emit(());
                        go.emit(Route::Today);
                    });
                }
            }
        })
    };
    let busy = action.is_busy();
    let onclose = props.onclose.reform(move |()| {
        if busy {
            toaster.run_quietly(CancelBackup {});
        }
    });
    let back = found.setter().to_callback().reform(|_: MouseEvent| Vec::new());
    let footer = html! {
        <>
            if snapshot.is_some() { <Button look={Look::Quiet} disabled={busy} onclick={back}>{ t.back() }</Button> }
            <Button id="restore-submit" look={Look::Go} {busy} disabled={!is_ready} onclick={submit.reform(|_: MouseEvent| ())}>
                { if snapshot.is_some() { t.restore() } else { t.find() } }
            </Button>
        </>
    };
    let options: Vec<(AttrValue, AttrValue)> =
        found.iter().map(|one| (one.snapshot.clone().into(), t.snapshot_label(one, &clock).into())).collect();
    let [first, last] = [found.first(), found.last()].map(|one| Some(one?.snapshot.rsplit_once('-')?.0));
    html! {
        <Dialog open=true wide=true sticky={!key.is_empty()} title={t.restore_title()} {onclose} {footer}>
            if let Some(value) = snapshot {
                if first != last { <Notice>{ t.several_computers() }</Notice> }
                <Field id="restore-snapshot" label={t.snapshot()} hint={t.snapshot_hint()}>
                    <Select id="restore-snapshot" {options} {value} onchange={chosen.setter().to_callback().reform(Some)} />
                </Field>
                if has_vault {
                    <div class="stack">
                        <p class="label">{ texts.vault.make_title() }</p>
                        if needs_passphrase {
                            <Notice tone={NoticeTone::Warn}>{ texts.vault.setup_text() }</Notice>
                        } else {
                            <p class="hint">{ texts.vault.make_text() }</p>
                        }
                    </div>
                    <Protect choice={(*choice).clone()} onchange={choice.setter().to_callback()} onenter={submit.clone()} disabled={busy} />
                }
            } else {
                <p>{ t.restore_what() }</p>
                if is_default { <Notice>{ t.found_default() }</Notice> }
                <LocationFields {location} hint={t.restore_folder_hint()} onenter={submit.clone()} />
                <Field id="restore-key" label={texts.vault.key()} hint={texts.vault.key_hint()}>
                    <TextInput id="restore-key" class="mono" value={(*key).clone()} oninput={key.setter().to_callback()} onenter={submit.clone()} />
                </Field>
                if is_default {
                    <SecretField id="restore-passphrase" label={texts.vault.passphrase()} value={(*passphrase).clone()} oninput={passphrase.setter().to_callback()} onenter={submit.clone()} />
                }
            }
            <Progress />
            if !needs_passphrase { { error_notice(&action, texts) } }
        </Dialog>
    }
}
