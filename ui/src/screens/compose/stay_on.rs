//! Says, where a time is chosen, that the computer has to be on then.

use yew::prelude::*;

use crate::frame::context::{use_frame, use_program};
use crate::frame::team::use_team;
use crate::screens::settings::use_settings;
use crate::state::browser::is_in_browser;

#[derive(Properties, PartialEq)]
pub struct StayOnProps {
    /// What applies in a team, where another computer may publish; empty if that one is always on.
    pub in_team: AttrValue,
}

#[component]
pub fn StayOn(props: &StayOnProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.compose;
    let (alone, sample) = (use_team().is_none(), use_program().sample);
    let (settings, change) = use_settings();
    let stay_on = if is_in_browser() { texts.browser.stay_on() } else { t.stay_on() };
    let text = if alone { stay_on.into() } else { props.in_team.clone() };
    let onclick = move |_: MouseEvent| {
        change.set(|settings| settings.start_at_login = true);
        toaster.say(t.said_start_at_login());
    };
    html! {
        if !text.is_empty() {
            <p class="xs muted stay-on">
                { text }
                if !settings.start_at_login && !sample && !is_in_browser() {
                    { " " }<button type="button" class="text-link" id="start-at-login-now" {onclick}>{ texts.settings.start_at_login() }</button>
                }
            </p>
        }
    }
}
