//! How far an export or an import is, and the way to stop it.

use contract::transfers::{CancelTransfer, TransferProgress, TransferState};
use gloo_timers::callback::Interval;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::frame::context::use_frame;

/// Work that takes longer is shown, and so often it is asked how far it is, in milliseconds.
pub const SHOWN_AFTER_MS: u32 = 300;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// It takes long already.
    #[prop_or_default]
    pub at_once: bool,
    /// Its steps aren't files.
    #[prop_or_default]
    pub percent: bool,
}

/// Stands there as long as this window waits for a transfer.
#[component]
pub fn Progress(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let at_once = props.at_once;
    let state = use_state_eq(|| at_once.then(TransferState::default));
    {
        let state = state.setter();
        use_effect_with((), move |()| {
            let asking = Interval::new(SHOWN_AFTER_MS, move || {
                let state = state.clone();
                spawn_local(async move {
                    if let Ok(Some(now)) = call(TransferProgress {}).await {
                        state.set(Some(now));
                    }
                });
            });
            move || drop(asking)
        });
    }
    let Some(TransferState { done, all }) = *state else { return html! { <span class="grow"></span> } };
    if all == 0 {
        return html! { <progress class="grow" aria-label={texts.export.reading()} /> };
    }
    let said = match props.percent {
        true => format!("{}%", 100 * u64::from(done.min(all)) / u64::from(all)),
        false => texts.export.transferred(done, all),
    };
    html! {
        <>
            <progress class="grow" max={all.to_string()} value={done.to_string()} aria-label={said.clone()} />
            <span class="sm num">{ said }</span>
        </>
    }
}

/// Stops what this window waits for. Whoever waits is told so.
pub fn stop() {
    spawn_local(async {
        // what is over by now needs no stop
        let _ = call(CancelTransfer {}).await;
    });
}
