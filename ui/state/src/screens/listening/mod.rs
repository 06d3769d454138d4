use crate::components::Icon;
use crate::keys::Shortcut;
use crate::screen::Entry;
use crate::screens::Route;

pub const NEW: Shortcut = Shortcut::new(Route::Listening, "n", |t| t.listening.new_search());
pub const RUN: Shortcut = Shortcut::new(Route::Listening, "r", |t| t.listening.search_now());

pub const ENTRY: Entry =
    Entry::new(Icon::Eye, |t| t.listening.title(), "d", |t| t.listening.go_to()).with_shortcuts(&[NEW, RUN]);
