//! What a screen declares about itself. The table is in [`crate::screens`].

use crate::components::Icon;
use crate::i18n::Texts;
use crate::keys::{Chord, Shortcut};
use crate::screens::Route;

/// A screen that has an entry in the sidebar and the palette.
#[derive(Debug)]
pub struct Entry {
    pub icon: Icon,
    pub title: fn(&Texts) -> &'static str,
    /// The palette command that opens it, and its keys.
    pub go: fn(&Texts) -> &'static str,
    pub keys: [Chord; 2],
    pub shown: fn(Workspace) -> bool,
    /// The screen's own commands, for the shortcut sheet.
    pub shortcuts: &'static [Shortcut],
    pub group: Group,
}

/// Where an entry is listed in the sidebar.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Group {
    Daily,
    Content,
    Workspace,
    Footer,
}

/// What decides whether a screen is offered.
#[derive(Debug, Clone, Copy)]
pub struct Workspace {
    pub is_sample: bool,
    pub has_chains: bool,
}

impl Entry {
    /// Opened with G followed by `letter`. `go` is the palette command's title.
    pub const fn new(
        icon: Icon,
        title: fn(&Texts) -> &'static str,
        letter: &'static str,
        go: fn(&Texts) -> &'static str,
    ) -> Self {
        let keys = [Chord::key("g"), Chord::key(letter)];
        Self { icon, title, go, keys, shown: |_| true, shortcuts: &[], group: Group::Daily }
    }

    pub const fn in_group(self, group: Group) -> Self {
        Self { group, ..self }
    }

    pub const fn shown_if(self, shown: fn(Workspace) -> bool) -> Self {
        Self { shown, ..self }
    }

    pub const fn with_shortcuts(self, shortcuts: &'static [Shortcut]) -> Self {
        Self { shortcuts, ..self }
    }

    pub fn of(route: Route) -> Option<&'static Self> {
        crate::screens::ENTRIES.iter().find(|(listed, _)| *listed == route).map(|(_, entry)| entry)
    }

    /// Those that this workspace offers, in the sidebar's order.
    pub fn offered(workspace: Workspace) -> impl Iterator<Item = (Route, &'static Self)> {
        let shown = crate::screens::ENTRIES.iter().filter(move |(_, entry)| (entry.shown)(workspace));
        shown.map(|(route, entry)| (*route, entry))
    }
}

/// Makes [`Route`] and the list of entries from one row per screen.
macro_rules! screens {
    ($($route:ident $path:literal $(=> $entry:expr)?;)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, yew_router::Routable)]
        pub enum Route {
            $(#[at($path)] $route,)+
            #[at("/compose/:post")]
            Post { post: domain::id::PostId },
            #[at("/welcome")]
            Welcome,
            #[not_found]
            #[at("/nowhere")]
            Nowhere,
        }

        #[cfg(test)]
        pub const ROUTES: &[Route] = &[$(Route::$route),+];

        pub static ENTRIES: &[(Route, Entry)] = &[$($((Route::$route, $entry),)?)+];
    };
}

pub(crate) use screens;
