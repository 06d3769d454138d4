//! What a screen declares about itself. The table is in [`crate::screens`].

use crate::components::Icon;
use crate::i18n::Texts;
use crate::keys::{Chord, Shortcut};
use crate::screens::Route;

/// A screen's title, its place in the navigation and its palette command.
#[derive(Debug)]
pub struct Entry {
    pub title: Text,
    /// Its name among the screens that share its sidebar entry.
    pub label: Text,
    /// The palette command that opens it, and its keys.
    pub go: Text,
    pub keys: Option<[Chord; 2]>,
    pub shown: fn(Workspace) -> bool,
    /// The screen's own commands, for the shortcut sheet.
    pub shortcuts: &'static [Shortcut],
    pub place: Place,
    pub icon: Icon,
}

type Text = fn(&Texts) -> &'static str;

/// Where a screen is listed, besides the palette.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    Sidebar,
    Footer,
    /// A tab of that screen, or a page of Settings.
    Tab(Route),
    /// Opened by a button on that screen.
    Behind(Route),
    Unlisted,
}

/// What decides whether a screen is offered.
#[derive(Debug, Clone, Copy, Default)]
pub struct Workspace {
    pub is_sample: bool,
    pub has_chains: bool,
    /// An organisation on a team server or an always-on machine.
    pub is_organisation: bool,
    /// An organisation on a team server.
    pub has_server: bool,
    /// The user works alone, or is an owner or an administrator.
    pub is_admin: bool,
    pub may_audit: bool,
}

impl Entry {
    /// Opened with G followed by `letter`. `go` is the palette command's title.
    pub const fn new(icon: Icon, title: Text, letter: &'static str, go: Text) -> Self {
        Self { icon, keys: Some([Chord::key("g"), Chord::key(letter)]), ..Self::page(Place::Sidebar, title, go) }
    }

    /// A screen without keys.
    pub const fn page(place: Place, title: Text, go: Text) -> Self {
        Self { title, label: title, go, keys: None, shown: |_| true, shortcuts: &[], place, icon: Icon::Right }
    }

    pub const fn at(self, place: Place) -> Self {
        Self { place, ..self }
    }

    pub const fn labelled(self, label: Text) -> Self {
        Self { label, ..self }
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

impl Route {
    /// The tab or page that is highlighted for this screen.
    pub fn tab(self) -> Self {
        match Entry::of(self).map(|entry| entry.place) {
            Some(Place::Behind(parent)) => parent,
            _ => self,
        }
    }

    /// The sidebar entry that is highlighted for this screen.
    pub fn section(self) -> Self {
        match Entry::of(self).map(|entry| entry.place) {
            Some(Place::Tab(parent) | Place::Behind(parent)) => parent.section(),
            _ => self,
        }
    }

    pub fn has_tabs(self) -> bool {
        crate::screens::ENTRIES.iter().any(|(_, entry)| entry.place == Place::Tab(self))
    }
}

/// Makes [`Route`] and the list of entries from one row per screen.
macro_rules! screens {
    ($($route:ident $path:literal => $entry:expr;)+) => {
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

        pub static ENTRIES: &[(Route, Entry)] = &[$((Route::$route, $entry)),+];
    };
}

pub(crate) use screens;
