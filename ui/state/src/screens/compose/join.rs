use crate::keys::Shortcut;
use crate::screens::Route;

pub const JOIN: Shortcut = Shortcut::new(Route::Compose, "z", |t| t.compose.join_thread()).with_alt();
