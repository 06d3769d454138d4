use yew::prelude::*;

use crate::components::{Button, Dialog, Icon, Look};
use crate::frame::context::use_frame;
use crate::screens::machine::is_pairing_code;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub email: String,
    pub link: String,
    pub onclose: Callback<()>,
}

/// The link of an invitation, for whoever invites at a server that sends no mail. It is nowhere else.
#[component]
pub fn HandOver(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.team;
    let (title, what) = match is_pairing_code(&props.link) {
        true => (texts.machine.invitation_title(&props.email), texts.machine.invitation()),
        false => (t.hand_over(&props.email), t.hand_over_what()),
    };
    let footer = html! {
        <>
            <Button onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.done() }</Button>
            <Button id="invite-copy" look={Look::Go} icon={Icon::Copy} onclick={toaster.copies(&props.link)}>{ texts.frame.copy() }</Button>
        </>
    };
    html! {
        <Dialog open=true {title} onclose={props.onclose.clone()} {footer} sticky=true warning={texts.frame.close_shown_once()}>
            <div class="stack">
                <p>{ what }</p>
                <p class="mono path">{ &props.link }</p>
                if !is_pairing_code(&props.link) {
                    <p class="sm muted">{ t.hand_over_account() }</p>
                    <p class="sm mono path">{ format!("sendoff-server --data FOLDER person add {} --name NAME", props.email) }</p>
                }
            </div>
        </Dialog>
    }
}
