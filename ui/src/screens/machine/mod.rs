//! The always-on machine: pairing, and moving the personal workspace there.

mod moving;
mod pair;

use contract::machine::{CancelMove, GetMachines, MoveStep};
use yew::prelude::*;

use self::moving::MoveDialog;
pub use self::pair::{PairDialog, is_pairing_code};
use crate::backend::use_query;
use crate::components::{Button, Icon, Look, Section};
use crate::frame::context::use_frame;
use crate::frame::team::use_team;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Nothing,
    Pair,
    Move,
}

/// On the Team screen of the personal workspace and of a machine's.
#[component]
pub fn MachineSection() -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.machine;
    let known = use_query(GetMachines {}).data.unwrap_or_default();
    let dialog = use_state_eq(|| Open::Nothing);
    let open = |which: Open| dialog.setter().to_callback().reform(move |_: MouseEvent| which);
    let onclose = dialog.setter().to_callback().reform(|()| Open::Nothing);
    let is_personal = use_team().is_none();
    let movable = known.machines.iter().find(|machine| machine.can_move && is_personal);
    let text = match (known.moving, movable.or(known.machines.first())) {
        (Some(MoveStep::Posts), _) => t.unfinished_posts().to_owned(),
        (Some(MoveStep::Files), _) => t.unfinished_files().to_owned(),
        (None, Some(machine)) => t.paired_with(&machine.address),
        (None, None) => t.intro().to_owned(),
    };
    let cancel = move |_: MouseEvent| toaster.run(CancelMove {}, t.cancelled());
    html! {
        <Section title={t.title()}>
            <div class="card team-row">
                <p class="grow muted">{ text }</p>
                if known.moving == Some(MoveStep::Posts) { <Button onclick={cancel}>{ t.cancel_move() }</Button> }
                if known.moving.is_some() || movable.is_some() {
                    <Button look={Look::Go} onclick={open(Open::Move)}>{ if known.moving.is_some() { t.continue_move() } else { t.move_workspace() } }</Button>
                }
                <Button id="machine-pair" icon={Icon::Link} onclick={open(Open::Pair)}>{ t.pair_machine() }</Button>
            </div>
            { match *dialog {
                Open::Nothing => Html::default(),
                Open::Pair => html! { <PairDialog {onclose} /> },
                Open::Move => html! { <MoveDialog organisation={movable.map(|machine| machine.organisation)} {onclose} /> },
            } }
        </Section>
    }
}
