use crate::components::Icon;
use crate::keys::Shortcut;
use crate::screen::Entry;
use crate::screens::Route;

pub const NEW: Shortcut = Shortcut::new(Route::Audiences, "n", |t| t.audiences.new_audience());
pub const NEXT: Shortcut = Shortcut::new(Route::Audiences, "j", |t| t.audiences.next_audience()).step();
pub const PREVIOUS: Shortcut = Shortcut::new(Route::Audiences, "k", |t| t.audiences.previous_audience()).step();
pub const EDIT: Shortcut = Shortcut::new(Route::Audiences, "e", |t| t.audiences.edit_audience());
pub const DELETE: Shortcut = Shortcut::new(Route::Audiences, "Delete", |t| t.audiences.delete_audience());

pub const ENTRY: Entry = Entry::new(Icon::Target, |t| t.audiences.title(), "u", |t| t.audiences.go_to_audiences())
    .with_shortcuts(&[NEW, NEXT, PREVIOUS, EDIT, DELETE]);
