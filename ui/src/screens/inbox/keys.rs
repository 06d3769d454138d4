//! The inbox's shortcuts.

pub use ui_state::screens::inbox::keys::*;
use yew::Callback;

use crate::frame::context::Bound;
use crate::state::keys::Cmd;

pub fn bind(cmd: Cmd, run: Callback<()>) -> Bound {
    Bound { cmd, run, title: None }
}
