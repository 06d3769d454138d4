pub mod texts;

use crate::components::Icon;
use crate::keys::Shortcut;
use crate::screen::Entry;
use crate::screens::Route;

pub const NEW: Shortcut = Shortcut::new(Route::Facts, "n", |t| t.facts.new_note());

pub const ENTRY: Entry = Entry::new(Icon::Table, |t| t.facts.title(), "f", |t| t.facts.go_to()).with_shortcuts(&[NEW]);
