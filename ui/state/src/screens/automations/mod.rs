pub mod kinds;
pub mod words;

use crate::components::Icon;
use crate::keys::Shortcut;
use crate::screen::Entry;
use crate::screens::Route;

pub const NEW: Shortcut = Shortcut::new(Route::Automations, "n", |t| t.automations.new_rule());
pub const NEXT: Shortcut = Shortcut::new(Route::Automations, "j", |t| t.automations.next_rule()).step();
pub const PREVIOUS: Shortcut = Shortcut::new(Route::Automations, "k", |t| t.automations.previous_rule()).step();
pub const EDIT: Shortcut = Shortcut::new(Route::Automations, "e", |t| t.automations.edit_rule());
pub const DELETE: Shortcut = Shortcut::new(Route::Automations, "Delete", |t| t.automations.delete_rule());

pub const ENTRY: Entry = Entry::new(Icon::Bolt, |t| t.automations.title(), "b", |t| t.automations.go_to_automations())
    .with_shortcuts(&[NEW, NEXT, PREVIOUS, EDIT, DELETE]);
