//! The dialog that chooses the accounts and moves the workspace.

use std::collections::BTreeSet;

use contract::accounts::ListAccounts;
use contract::machine::{GetMachines, MoveStep, MoveToMachine};
use domain::id::{AccountId, OrganisationId};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Button, Dialog, Look, Notice, NoticeTone, Switch};
use crate::frame::context::use_frame;
use crate::frame::team::{NotOpened, enter};
use crate::route::{Route, use_go};

#[derive(Properties, PartialEq)]
pub struct Props {
    /// `None` continues an unfinished move.
    pub organisation: Option<OrganisationId>,
    pub onclose: Callback<()>,
}

#[component]
pub fn MoveDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.machine;
    let go = use_go();
    let step = use_query(GetMachines {}).data.and_then(|known| known.moving);
    let views = use_query(ListAccounts {}).data.unwrap_or_default();
    let kept_here = use_state_eq(BTreeSet::<AccountId>::new);
    let busy = use_state_eq(|| false);
    let error = use_state_eq(|| None::<String>);
    let accounts: Vec<_> = views.iter().map(|view| &view.account).filter(|account| !account.is_by_hand()).collect();
    let start = {
        let chosen = accounts.iter().map(|account| account.id).filter(|id| !kept_here.contains(id));
        let command = MoveToMachine {
            organisation: props.organisation,
            accounts: (!kept_here.is_empty()).then(|| chosen.collect()),
        };
        let shared = (command, busy.clone(), error.setter(), props.onclose.clone(), toaster, go);
        move |_: MouseEvent| {
            let (command, busy, error, onclose, toaster, go) = shared.clone();
            if *busy {
                return;
            }
            busy.set(true);
            error.set(None);
            spawn_local(async move {
                match enter(command, &toaster).await {
                    Ok(_) => {
                        onclose.emit(());
                        go.emit(Route::Today);
                        toaster.say(t.moved());
                    }
                    Err(NotOpened::Unsaved(why)) => error.set(Some(why.to_owned())),
                    Err(NotOpened::Refused(refusal)) => error.set(Some(texts.error(&refusal))),
                }
                busy.set(false);
            });
        }
    };
    let switches = accounts.iter().map(|account| {
        let (id, kept) = (account.id, kept_here.clone());
        let onchange = move |_: bool| kept.set(&*kept ^ &BTreeSet::from([id]));
        let on = !kept_here.contains(&id);
        html! {
            <Switch id={format!("move-{id}")} label={format!("{} · {}", account.network.name(), account.profile.handle)} {on} {onchange}
                hint={if on { t.by_machine() } else { t.by_computer() }} />
        }
    });
    let status = match (step, *busy) {
        (None, false) => t.what_moves(),
        (None, true) => t.preparing(),
        (Some(MoveStep::Posts), true) => t.moving_posts(),
        (Some(MoveStep::Files), true) => t.moving_files(),
        (Some(MoveStep::Posts), false) => t.unfinished_posts(),
        (Some(MoveStep::Files), false) => t.unfinished_files(),
    };
    let footer = html! {
        <>
            <Button disabled={*busy} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ t.later() }</Button>
            <Button id="move-go" look={Look::Go} busy={*busy} onclick={start}>{ if step.is_some() && !*busy { t.continue_move() } else { t.move_workspace() } }</Button>
        </>
    };
    // the workspace changes when the move ends, so nothing may be edited meanwhile
    let onclose = if *busy { Callback::noop() } else { props.onclose.clone() };
    html! {
        <Dialog open=true title={t.move_title()} {onclose} {footer}>
            <div class="stack">
                if let Some(error) = (*error).clone() { <Notice tone={NoticeTone::Bad}><p>{ error }</p></Notice> }
                <p role="status">{ status }</p>
                if step.is_none() && !*busy {
                    { for switches }
                    <p class="hint">{ t.what_stays() }</p>
                    <p class="hint">{ t.what_changes() }</p>
                }
            </div>
        </Dialog>
    }
}
