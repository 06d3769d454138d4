//! The simple view that a new workspace starts in: the sidebar lists only what has been used, and empty panels are left out.
//!
//! It is a preference of the window, like the collapsed sidebar. Without a stored value, everything is shown.

use std::collections::BTreeSet;
use std::rc::Rc;

use yew::prelude::*;
use yew_router::Routable;

use super::context::use_program;
use super::team::use_team;
use crate::platform;
use crate::route::Route;

const REMEMBERED: &str = "sendoff.simple-view";

/// What it takes to schedule a post.
const ESSENTIAL: [Route; 3] = [Route::Today, Route::Calendar, Route::Accounts];

/// What the sidebar lists outside More: screens by their path, and [`ASK`].
pub type Listed = BTreeSet<String>;

pub const ASK: &str = "ask";

/// The simple view is off while nothing is listed.
#[derive(Debug, Default, PartialEq)]
pub struct SimpleView(Listed);

pub enum Action {
    /// Switching it on starts again from the essential screens.
    Switch(bool),
    List(String),
}

impl Reducible for SimpleView {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let listed: Listed = match action {
            Action::Switch(true) => ESSENTIAL.iter().map(Route::to_path).collect(),
            Action::Switch(false) => Listed::new(),
            Action::List(_) if self.0.is_empty() => return self,
            Action::List(name) => self.0.iter().cloned().chain([name]).collect(),
        };
        platform::remember(REMEMBERED, &Vec::from_iter(listed.iter().map(String::as_str)).join(" "));
        Rc::new(Self(listed))
    }
}

type Handle = UseReducerHandle<SimpleView>;

#[derive(Properties, PartialEq)]
pub struct ProviderProps {
    pub children: Html,
}

#[component]
pub fn SimpleViewProvider(props: &ProviderProps) -> Html {
    let context = use_reducer_eq(|| {
        SimpleView(platform::recall(REMEMBERED).unwrap_or_default().split_whitespace().map(str::to_owned).collect())
    });
    html! { <ContextProvider<Handle> {context}>{ props.children.clone() }</ContextProvider<Handle>> }
}

/// `None` when everything is shown, as it always is in the sample and in an organisation.
#[hook]
pub fn use_simple_view() -> Option<Listed> {
    let (team, program, view) = (use_team(), use_program(), use_context::<Handle>());
    view.filter(|view| team.is_none() && !program.sample && !view.0.is_empty()).map(|view| view.0.clone())
}

#[hook]
pub fn use_change_view() -> Callback<Action> {
    let view = use_context::<Handle>();
    use_callback(view.map(|view| view.dispatcher()), |action, view| {
        if let Some(view) = view {
            view.dispatch(action);
        }
    })
}

/// Moves `name` out of More for good.
#[hook]
pub fn use_list_in_sidebar(name: Option<String>) {
    let (listed, change) = (use_simple_view(), use_change_view());
    use_effect_with(name.filter(|name| listed.is_some_and(|listed| !listed.contains(name))), move |name| {
        if let Some(name) = name {
            change.emit(Action::List(name.clone()));
        }
    });
}
