pub mod draft;
pub mod keys;
pub mod state;
pub mod texts;

use crate::components::Icon;
use crate::screen::Entry;

pub const ENTRY: Entry =
    Entry::new(Icon::Inbox, |t| t.inbox.title(), "e", |t| t.inbox.go()).with_shortcuts(keys::SHORTCUTS);
