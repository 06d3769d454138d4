use contract::stay_awake::{AwakeState, GetStayAwake};
use yew::prelude::*;

use super::context::use_frame;
use crate::deferred::use_deferred;

/// A line at the foot of the sidebar while a post keeps this computer awake, or should and can't.
#[component]
pub fn StayAwakeLine() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.stay_awake;
    let is_refused = match use_deferred(Some(GetStayAwake {})).data.map(|status| status.state) {
        None | Some(AwakeState::Idle) => return Html::default(),
        Some(state) => state == AwakeState::Refused,
    };
    let (tone, text) = if is_refused { ("warn", t.refused()) } else { ("info", t.holding()) };
    let explain = move |_: MouseEvent| toaster.complain(t.refused_hint());
    html! {
        <div id="stay-awake-line" class={classes!("sync", "awake", tone)} role="status" title={text}>
            <i aria-hidden="true"></i>
            <span class="grow">{ text }</span>
            if is_refused { <button type="button" class="btn" onclick={explain}>{ texts.frame.details() }</button> }
        </div>
    }
}
