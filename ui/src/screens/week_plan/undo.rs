//! The week bar's Undo. It is there while scheduling is the last change, so it does the same as Z.

use contract::changes::ListChanges;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Button, Look};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The change that scheduled the week.
    pub scheduling: u64,
}

#[component]
pub fn UndoScheduling(props: &Props) -> Html {
    let (t, _, toaster) = use_frame();
    let changes = use_query(ListChanges {}).data.unwrap_or_default();
    let undo = props.scheduling;
    if changes.undo.first().is_none_or(|last| last.undo != undo) {
        return Html::default();
    }
    let name = t.missed.undo_scheduling();
    let onclick = Callback::from(move |_: MouseEvent| toaster.undo(undo));
    html! { <Button id="plan-undo" look={Look::Quiet} title={name} {onclick}><span class="cut">{ name }</span></Button> }
}
