use crate::keys::Shortcut;
use crate::screens::Route;

pub const OPEN: Shortcut = Shortcut::new(Route::Compose, "j", |t| t.compose.ask_assistant()).with_alt();
pub const ACCEPT: Shortcut = Shortcut::new(Route::Compose, "y", |t| t.compose.accept_suggestion()).with_alt();
