use contract::teams::LeaveTeam;
use contract::{ApiError, Code};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::{Confirm, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::frame::team::{NotOpened, enter, leaves};
use crate::i18n::TeamTexts;
use crate::route::{Route, use_go};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub name: AttrValue,
    /// Changes that the server has not.
    pub waiting: u64,
    pub last_owner: bool,
    /// The server does not know who leaves: only the profile goes.
    pub only_here: bool,
    pub onclose: Callback<()>,
}

/// What leaving means, or why it cannot be.
pub fn means(last_owner: bool, only_here: bool, t: &TeamTexts) -> &'static str {
    match (only_here, last_owner) {
        (true, _) => t.leave_only_here(),
        (false, true) => t.leave_last(),
        (false, false) => t.leave_what(),
    }
}

/// The way out, for good.
#[component]
pub fn LeaveDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.team;
    let go = use_go();
    let busy = use_state_eq(|| false);
    let failed = use_state_eq(|| None::<ApiError>);
    let leave = {
        let (busy, failed, said) = (busy.setter(), failed.setter(), t.said_left(&props.name));
        let only_here = props.only_here;
        Callback::from(move |()| {
            let (busy, failed, said) = (busy.clone(), failed.clone(), said.clone());
            let (toaster, go) = (toaster.clone(), go.clone());
            busy.set(true);
            failed.set(None);
            leaves(true);
            spawn_local(async move {
                match enter(LeaveTeam { only_here }, &toaster).await {
                    Ok(()) => {
                        go.emit(Route::Today);
                        return toaster.say(said);
                    }
                    Err(NotOpened::Unsaved(why)) => {
                        leaves(false);
                        toaster.complain(why);
                    }
                    Err(NotOpened::Refused(error)) => {
                        // it ends as soon as the server can be reached
                        leaves(error.code == Code::Unreachable);
                        failed.set(Some(error));
                    }
                }
                busy.set(false);
            });
        })
    };
    html! {
        <Confirm open=true title={t.leave_title(&props.name)} yes={t.leave()} busy={*busy} disabled={props.last_owner} onyes={leave} onclose={props.onclose.clone()}>
            if let Some(error) = (*failed).clone() {
                <Notice tone={NoticeTone::Bad}><p>{ texts.error(&error) }</p></Notice>
            }
            <p>{ means(props.last_owner, props.only_here, t) }</p>
            if props.waiting > 0 { <p><b>{ if props.only_here { t.leave_unsent(props.waiting) } else { t.leave_waits(props.waiting) } }</b></p> }
        </Confirm>
    }
}
