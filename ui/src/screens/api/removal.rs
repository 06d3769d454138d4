//! Asks before a token or an app loses its access.

use contract::Command;
use yew::prelude::*;

use crate::components::Confirm;
use crate::frame::context::use_frame;
use crate::screens::team::use_attempt;

#[derive(Clone)]
pub(super) struct Removal<C> {
    pub command: C,
    pub title: String,
    pub consequence: &'static str,
    pub yes: &'static str,
    pub done: &'static str,
}

/// Returns the callback that opens the dialog, and the dialog.
#[hook]
pub(super) fn use_removal<C>() -> (Callback<Removal<C>>, Html)
where
    C: Command<Reply = ()> + Clone + 'static,
{
    let (texts, _, toaster) = use_frame();
    let asked = use_state(|| None::<Removal<C>>);
    let attempt = use_attempt();
    let set = {
        let asked = asked.setter();
        Callback::from(move |removal| asked.set(removal))
    };
    let dialog = (*asked).clone().map(|Removal { command, title, consequence, yes, done }| {
        let onyes = {
            let (attempt, set, toaster) = (attempt.clone(), set.clone(), toaster.clone());
            Callback::from(move |()| {
                let (set, toaster) = (set.clone(), toaster.clone());
                attempt.run(command.clone(), move |()| {
                    set.emit(None);
                    toaster.say(done);
                });
            })
        };
        html! {
            <Confirm open=true {title} {yes} busy={attempt.is_busy()} {onyes} onclose={set.reform(|()| None)}>
                <p>{ consequence }</p>
                { attempt.notice(texts, None) }
            </Confirm>
        }
    });
    (set.reform(Some), dialog.unwrap_or_default())
}
