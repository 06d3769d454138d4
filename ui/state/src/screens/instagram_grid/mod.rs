use crate::keys::Shortcut;
use crate::screens::Route;

pub const OPEN_GRID: Shortcut = Shortcut::new(Route::Calendar, "5", |t| t.instagram_grid.title());
