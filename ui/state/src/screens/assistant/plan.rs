use crate::keys::Shortcut;
use crate::screens::Route;

pub const PLAN_WEEK: Shortcut = Shortcut::new(Route::Ideas, "p", |t| t.assistant.plan_week());
