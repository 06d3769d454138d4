//! The buttons that open the queues and the import.

use yew::prelude::*;

use crate::components::{Button, Icon, Look};
use crate::frame::context::Offers;
use crate::i18n::use_texts;
use crate::state::keys::Cmd;

/// Runs one of the frame's commands.
#[hook]
pub fn use_run() -> Callback<Cmd> {
    let offers = use_context::<Offers>().unwrap_or_default();
    Callback::from(move |cmd: Cmd| {
        if let Some(bound) = offers.all().into_iter().find(|bound| bound.cmd == cmd) {
            bound.run.emit(());
        }
    })
}

/// They open the frame's dialogs, which stay when an empty state gives way to the imported posts.
#[component]
pub fn PlanningButtons() -> Html {
    let (texts, run) = (use_texts(), use_run());
    let run = |cmd: Cmd| run.reform(move |_: MouseEvent| cmd);
    let import = AttrValue::from(texts.command(Cmd::ImportPosts));
    html! {
        <div class="row">
            <Button look={Look::Quiet} icon={Icon::Queue} onclick={run(Cmd::ShowQueues)}>{ texts.queues.title() }</Button>
            <Button look={Look::Quiet} icon={Icon::Table} title={import} onclick={run(Cmd::ImportPosts)}>{ texts.calendar.import() }</Button>
        </div>
    }
}
