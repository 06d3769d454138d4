pub mod manual;

use crate::components::Icon;
use crate::keys::Shortcut;
use crate::screen::Entry;
use crate::screens::Route;

pub const SEARCH: Shortcut = Shortcut::new(Route::Help, "/", |t| t.help.search_the_manual());

pub const ENTRY: Entry =
    Entry::new(Icon::Help, |t| t.help.title(), "h", |t| t.help.help_and_user_guide()).with_shortcuts(&[SEARCH]);
