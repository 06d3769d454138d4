pub mod texts;

use crate::components::Icon;
use crate::keys::Shortcut;
use crate::screen::Entry;
use crate::screens::Route;

pub const NEXT: Shortcut = Shortcut::new(Route::Trends, "j", |t| t.trends.next_trend()).step();
pub const PREVIOUS: Shortcut = Shortcut::new(Route::Trends, "k", |t| t.trends.previous_trend()).step();
pub const IDEA: Shortcut = Shortcut::new(Route::Trends, "i", |t| t.trends.save_as_idea());
pub const DRAFT: Shortcut = Shortcut::new(Route::Trends, "d", |t| t.trends.draft_a_post());
pub const ASSIST: Shortcut = Shortcut::new(Route::Trends, "a", |t| t.trends.draft_with_ai());
pub const MUTE: Shortcut = Shortcut::new(Route::Trends, "m", |t| t.trends.mute_topic());
pub const NEW: Shortcut = Shortcut::new(Route::Trends, "n", |t| t.trends.add_source());
pub const CHECK: Shortcut = Shortcut::new(Route::Trends, "r", |t| t.trends.check_now());

pub const ENTRY: Entry = Entry::new(Icon::Trend, |t| t.trends.title(), "r", |t| t.trends.go_to_trends())
    .with_shortcuts(&[NEXT, PREVIOUS, IDEA, DRAFT, ASSIST, MUTE, NEW, CHECK]);
