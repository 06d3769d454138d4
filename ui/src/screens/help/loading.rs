//! Fetches the manual for as long as a component shows it.

use std::rc::Rc;

use contract::{ApiError, Code};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::manual::Manual;
use crate::components::{ErrorPanel, Skeleton};

pub struct Loading {
    outcome: Option<Result<Rc<Manual>, Rc<ApiError>>>,
    retry: Callback<()>,
}

impl Loading {
    pub fn manual(&self) -> Option<Rc<Manual>> {
        self.outcome.clone()?.ok()
    }

    /// What to show while there is no manual.
    pub fn placeholder(&self) -> Html {
        match &self.outcome {
            Some(Err(error)) => html! { <ErrorPanel error={Rc::clone(error)} retry={self.retry.clone()} /> },
            _ => html! { <Skeleton /> },
        }
    }
}

#[hook]
pub fn use_manual() -> Loading {
    let outcome = use_state(|| None::<Result<Rc<Manual>, Rc<ApiError>>>);
    let setter = outcome.setter();
    let retry = use_callback((), move |(), ()| {
        let setter = setter.clone();
        spawn_local(async move {
            let failed = || Rc::new(ApiError::new(Code::Internal, "The manual failed to load."));
            setter.set(Some(Manual::load().await.map(Rc::new).ok_or_else(failed)));
        });
    });
    let load = retry.clone();
    use_effect_with((), move |()| load.emit(()));
    Loading { outcome: (*outcome).clone(), retry }
}
