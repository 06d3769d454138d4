//! The always-on machine: pairing, and moving the personal workspace there.

mod moving;
mod pair;
mod take_back;

use contract::machine::{CancelMove, GetMachines, MoveStep};
use domain::team::Role;
use yew::prelude::*;

use self::moving::MoveDialog;
pub use self::pair::{PairDialog, is_pairing_code};
use self::take_back::TakeBackDialog;
use crate::backend::use_query;
use crate::components::{Button, Icon, Look, Section};
use crate::frame::context::use_frame;
use crate::frame::team::use_team;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Nothing,
    Pair,
    Move,
    TakeBack,
}

/// Whether the restore that waits for its review is a workspace that was taken back.
#[hook]
pub fn use_taken_back() -> bool {
    use_query(GetMachines {}).data.is_some_and(|known| known.taken_back)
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
    let team = use_team();
    let is_personal = team.is_none();
    let can_take_back = team.is_some_and(|team| team.role == Role::Owner) && known.moving != Some(MoveStep::Posts);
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
                if can_take_back { <Button id="machine-take-back" onclick={open(Open::TakeBack)}>{ t.take_back() }</Button> }
                <Button id="machine-pair" icon={Icon::Link} onclick={open(Open::Pair)}>{ t.pair_machine() }</Button>
            </div>
            { match *dialog {
                Open::Nothing => Html::default(),
                Open::TakeBack => html! { <TakeBackDialog {onclose} /> },
                Open::Pair => html! { <PairDialog {onclose} /> },
                Open::Move => html! { <MoveDialog organisation={movable.map(|machine| machine.organisation)} {onclose} /> },
            } }
        </Section>
    }
}
