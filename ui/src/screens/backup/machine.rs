//! The backups that an always-on machine makes of itself.

use contract::backup::{BackupLocation, BackupStatus};
use contract::machine_backup::{GetMachineBackup, RenewMachineRecoveryKey, SetUpMachineBackups, TurnOffMachineBackups};
use contract::vault::Secret;
use yew::prelude::*;

use super::location::{Location, LocationFields};
use super::{DialogProps, error_notice};
use crate::backend::{use_action, use_query};
use crate::components::{Button, Dialog, Icon, Look, Notice, NoticeTone, Section, Switch, view};
use crate::frame::context::use_frame;

/// On the Team screen of a machine's workspace.
#[component]
pub fn MachineBackups() -> Html {
    let (texts, _, _) = use_frame();
    let is_open = use_state_eq(|| false);
    let show = is_open.setter().to_callback();
    html! {
        <Section title={texts.machine_backup.title()}>
            <div class="card team-row">
                <p class="grow muted">{ texts.machine_backup.what() }</p>
                <Button id="machine-backups" onclick={show.reform(|_: MouseEvent| true)}>{ texts.backup.manage() }</Button>
            </div>
            if *is_open { <MachineBackupsDialog onclose={show.reform(|()| false)} /> }
        </Section>
    }
}

#[component]
fn MachineBackupsDialog(props: &DialogProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, shared, status, action) =
        (texts.machine_backup, texts.backup, use_query(GetMachineBackup {}), use_action());
    let (location, key, saved) =
        (use_state_eq(Location::default), use_state_eq(|| None::<String>), use_state_eq(|| false));
    let sticky = key.is_some();
    let is_on = status.data.as_ref().is_some_and(|status| status.plan.is_some());
    let (body, footer) = if let Some(secret) = (*key).clone() {
        let save = {
            let (action, location, key, secret, saved) =
                (action.clone(), location.clone(), key.setter(), secret.clone(), *saved);
            Callback::from(move |()| {
                let (recovery_key, folder, bucket) = (Secret(secret.clone()), location.folder(), location.bucket());
                let request = SetUpMachineBackups { recovery_key, folder, bucket, every_hours: None, keep_days: None };
                let key = key.clone();
                if saved {
                    action.run(request, move |()| key.set(None));
                }
            })
        };
        (
            html! {
                <>
                    <LocationFields {location} hint={t.folder_hint()} onenter={save.clone()} elsewhere=true />
                    <p>{ t.key_text() }</p>
                    <div class="row">
                        <p id="machine-recovery-key" class="grow mono path">{ secret.clone() }</p>
                        <Button icon={Icon::Copy} onclick={toaster.copies(&secret)}>{ texts.frame.copy() }</Button>
                    </div>
                    <Switch id="machine-key-saved" label={texts.vault.key_written()} on={*saved} onchange={saved.setter().to_callback()} />
                </>
            },
            html! { <Button id="machine-backup-start" look={Look::Go} busy={action.is_busy()} disabled={!*saved} onclick={save.reform(|_: MouseEvent| ())}>{ shared.start() }</Button> },
        )
    } else {
        let (off, renew) = (action.clone(), action.clone());
        let set_up = move |_: MouseEvent| {
            let key = key.setter();
            saved.set(false);
            renew.run(RenewMachineRecoveryKey {}, move |recovery| key.set(Some(recovery.key.0)));
        };
        let summary = |status: &BackupStatus| {
            let Some(plan) = &status.plan else {
                return html! { <Notice tone={NoticeTone::Warn}>{ t.off() }</Notice> };
            };
            let place = match &plan.location {
                BackupLocation::Folder(path) => path.clone(),
                BackupLocation::Bucket(bucket) => format!("{}/{}", bucket.endpoint, bucket.name),
            };
            html! {
                <>
                    <div role="status">
                        <p><b>{ if status.last_good.is_some() { shared.summary(status, &clock) } else { t.none_yet().to_owned() } }</b></p>
                        <p class="hint">{ status.tested_at.map_or_else(|| shared.not_tested().to_owned(), |at| shared.tested(&clock.moment(at))) }</p>
                    </div>
                    <div><span class="label">{ shared.location() }</span><p class="mono path">{ place }</p></div>
                    if status.restored_from.is_some() { <Notice tone={NoticeTone::Warn}>{ t.restored() }</Notice> }
                    if let Some(problem) = &status.problem { <Notice tone={NoticeTone::Bad}>{ problem.clone() }</Notice> }
                </>
            }
        };
        (
            view(&status, html! { <p role="status">{ t.asking() }</p> }, summary),
            html! {
                <>
                    if is_on {
                        <Button look={Look::Quiet} disabled={action.is_busy()} onclick={move |_: MouseEvent| off.run(TurnOffMachineBackups {}, |()| {})}>{ shared.turn_off() }</Button>
                    }
                    <Button id="machine-backup-set-up" look={Look::Go} busy={action.is_busy()} disabled={status.data.is_none()} onclick={set_up}>{ if is_on { shared.change() } else { shared.set_up() } }</Button>
                </>
            },
        )
    };
    html! {
        <Dialog open=true wide=true {sticky} title={t.title()} onclose={props.onclose.clone()} {footer}>
            { body }
            { error_notice(&action, texts) }
        </Dialog>
    }
}
