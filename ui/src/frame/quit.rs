//! Quitting: what was typed is saved first, and scheduled posts are a reason to ask.

use std::cell::RefCell;

use contract::upcoming::{GetUpcoming, Upcoming};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::context::{Toaster, use_frame};
use super::team::put_down;
use crate::backend::{self, call};
use crate::components::Confirm;

thread_local! {
    /// Opens the dialog.
    static ASK: RefCell<Option<Callback<Upcoming>>> = const { RefCell::new(None) };
}

pub fn quit(toaster: &Toaster) {
    let toaster = toaster.clone();
    spawn_local(async move {
        if !put_down().await {
            return toaster.complain(toaster.texts.frame.not_quit());
        }
        // a profile that can't be read must not prevent quitting
        let upcoming = call(GetUpcoming {}).await.unwrap_or_default();
        let done = match ASK.with_borrow(Clone::clone).filter(|_| upcoming.posts > 0 || upcoming.withdrawing) {
            Some(ask) => {
                ask.emit(upcoming);
                backend::stay().await
            }
            None => backend::quit().await,
        };
        if let Err(error) = done {
            toaster.fail(&error);
        }
    });
}

#[component]
pub fn QuitDialog() -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.frame;
    let asking = use_state_eq(|| None::<Upcoming>);
    let setter = asking.setter();
    use_memo((), move |()| ASK.set(Some(Callback::from(move |upcoming| setter.set(Some(upcoming))))));
    let Some(Upcoming { posts, next, withdrawing }) = *asking else { return Html::default() };
    let onyes = Callback::from(move |()| {
        let toaster = toaster.clone();
        spawn_local(async move {
            if let Err(error) = backend::quit().await {
                toaster.fail(&error);
            }
        });
    });
    html! {
        <Confirm open=true title={t.quit_title()} yes={t.quit_anyway()} {onyes} onclose={move |()| asking.set(None)}>
            if withdrawing { <p>{ texts.remote_scheduling.quit_withdrawing() }</p> }
            if posts > 0 {
                <p>{ t.quit_scheduled(posts) }if let Some(next) = next { { " " }{ t.quit_next(&clock.both(next)) } }</p>
            }
            <p>{ t.quit_instead() }</p>
        </Confirm>
    }
}
