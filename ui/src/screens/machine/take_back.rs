//! The dialog that makes a machine's workspace the personal one again.

use contract::machine::{MachineProblem, TakeBackWorkspace};
use yew::prelude::*;

use crate::backend::use_action;
use crate::components::{Confirm, Notice, NoticeTone, Switch};
use crate::frame::context::use_frame;
use crate::frame::team::{NotOpened, enter, leaves};
use crate::route::{Route, use_go};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub onclose: Callback<()>,
}

#[component]
pub fn TakeBackDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.machine;
    let (go, action) = (use_go(), use_action());
    let error = use_state_eq(|| None::<String>);
    // `None` until the machine has failed to stop
    let is_gone = use_state_eq(|| None::<bool>);
    let onyes = {
        let (action, without_machine) = (action.clone(), *is_gone == Some(true));
        let shared = (error.setter(), is_gone.setter(), props.onclose.clone(), toaster, go);
        Callback::from(move |()| {
            let (error, is_gone, onclose, toaster, go) = shared.clone();
            action.spawn(async move {
                leaves(true);
                match enter(TakeBackWorkspace { without_machine }, &toaster).await.inspect_err(|_| leaves(false)) {
                    Ok(done) => {
                        onclose.emit(());
                        go.emit(Route::Today);
                        if !done.missing_files.is_empty() {
                            toaster.complain_of(t.files_missing().to_owned(), done.missing_files.join(", "));
                        }
                    }
                    Err(NotOpened::Unsaved(why)) => error.set(Some(why.to_owned())),
                    // the engine's own sentence is for the command line
                    Err(NotOpened::Refused(refusal)) if refusal.machine == Some(MachineProblem::NotStopped) => {
                        error.set(Some(t.problem_not_stopped().to_owned()));
                        is_gone.set(Some(false));
                    }
                    Err(NotOpened::Refused(refusal)) => error.set(Some(texts.error(&refusal))),
                }
            });
        })
    };
    // the workspace changes at the end, so nothing may be edited meanwhile
    let busy = action.is_busy();
    let onclose = if busy { Callback::noop() } else { props.onclose.clone() };
    html! {
        <Confirm open=true title={t.take_back_title()} yes={t.take_back()} {busy} {onyes} {onclose}>
            <p>{ t.take_back_what() }</p>
            <p class="hint">{ t.take_back_loses() }</p>
            if let Some(error) = (*error).clone() { <Notice tone={NoticeTone::Bad}><p>{ error }</p></Notice> }
            if let Some(on) = *is_gone {
                <Switch id="machine-gone" label={t.gone()} hint={t.gone_hint()} {on} onchange={is_gone.setter().to_callback().reform(Some)} />
            }
        </Confirm>
    }
}
