//! The column beside the month: gift days, ideas and photos to take. Where there is no room, a button opens it.

mod shots;

use domain::id::PersonaId;
use jiff::civil::Date;
use yew::prelude::*;

use crate::components::{Button, Icon};
use crate::i18n::use_texts;
use crate::platform;

pub const SIDE: &str = "plan-side";
/// The header's button that opens it.
pub const TOGGLE: &str = "plan-side-toggle";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    /// The first and the last day that the page shows.
    pub days: (Date, Date),
    pub may_edit: bool,
    /// Puts words into "Tell Sendoff anything", for the owner to finish.
    pub onsay: Callback<String>,
    /// The header's button opened it.
    pub is_open: bool,
    pub onclose: Callback<()>,
}

/// Each panel is a `section.card` that starts with an `h2`.
#[component]
pub fn Side(props: &Props) -> Html {
    let texts = use_texts();
    let close = props.onclose.reform(|()| platform::focus_id(TOGGLE));
    let onkeydown = {
        let close = close.clone();
        let is_open = props.is_open;
        move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" && !event.default_prevented() {
                event.stop_propagation();
                close.emit(());
            }
        }
    };
    html! {
        <aside id={SIDE} class={classes!("plan-side", props.is_open.then_some("open"))} tabindex="-1" aria-label={texts.week_bar.side()} {onkeydown}>
            if props.is_open {
                <div class="plan-side-head">
                    <Button id="plan-side-close" icon={Icon::Cross} onclick={close.reform(|_: MouseEvent| ())}>{ texts.frame.close() }</Button>
                </div>
            }
            <super::gift_days::NextGiftDay persona={props.persona} onsay={props.onsay.clone()} beside={SIDE} />
            <super::ideas::IdeasPanel persona={props.persona} may_edit={props.may_edit} />
            if props.may_edit { <shots::ShotsPanel persona={props.persona} /> }
        </aside>
    }
}
