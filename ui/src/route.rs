//! Where the window can be. The address lives behind `#`, so that reloading comes back to it and the web view's own scheme
//! never has to answer for a path.

use yew::prelude::*;
use yew_router::prelude::*;

pub use crate::screens::Route;

/// Goes somewhere.
#[hook]
pub fn use_go() -> Callback<Route> {
    let navigator = use_navigator();
    Callback::from(move |route: Route| {
        if route == Route::Compose {
            crate::frame::type_ahead::expect_editor();
        }
        if let Some(navigator) = &navigator {
            navigator.push(&route);
        }
    })
}

/// Goes somewhere without a step back: after a draft got its id, after a redirect.
#[hook]
pub fn use_replace() -> Callback<Route> {
    let navigator = use_navigator();
    Callback::from(move |route: Route| {
        if let Some(navigator) = &navigator {
            navigator.replace(&route);
        }
    })
}
