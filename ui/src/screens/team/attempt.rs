//! Runs a command that needs the team server, and that may ask for the second factor.

use contract::{ApiError, Code, Command};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::Prove;
use crate::backend::call;
use crate::components::{Notice, NoticeTone};
use crate::i18n::Texts;

#[derive(Debug, Clone, PartialEq)]
enum State {
    Idle,
    Busy,
    /// With a callback that runs the same command again.
    Failed(ApiError, Callback<()>),
}

#[derive(Debug, Clone, PartialEq)]
pub struct Attempt(UseStateHandle<State>);

#[hook]
pub fn use_attempt() -> Attempt {
    Attempt(use_state(|| State::Idle))
}

fn start<C: Command + Clone + 'static>(state: &UseStateSetter<State>, command: C, done: Callback<C::Reply>) {
    let state = state.clone();
    state.set(State::Busy);
    spawn_local(async move {
        match call(command.clone()).await {
            Ok(reply) => {
                state.set(State::Idle);
                done.emit(reply);
            }
            Err(error) => {
                let retried = state.clone();
                let again = Callback::from(move |()| start(&retried, command.clone(), done.clone()));
                state.set(State::Failed(error, again));
            }
        }
    });
}

impl Attempt {
    pub fn is_busy(&self) -> bool {
        *self.0 == State::Busy
    }

    pub fn error(&self) -> Option<&ApiError> {
        if let State::Failed(error, _) = &*self.0 { Some(error) } else { None }
    }

    pub fn run<C: Command + Clone + 'static>(&self, command: C, done: impl Fn(C::Reply) + 'static) {
        if !self.is_busy() {
            start(&self.0.setter(), command, Callback::from(done));
        }
    }

    /// Why the last command failed, or the prompt for the second factor. `server`: `None` is the open organisation's.
    pub fn notice(&self, texts: &Texts, server: Option<&str>) -> Html {
        match &*self.0 {
            State::Idle | State::Busy => Html::default(),
            State::Failed(error, again) if error.code == Code::FactorNeeded => {
                html! { <Prove again={again.clone()} server={server.map(str::to_owned)} /> }
            }
            // the server's own sentence names the setting or the organisation
            State::Failed(error, _) if matches!(error.code, Code::BadRequest | Code::Forbidden) => {
                html! { <Notice tone={NoticeTone::Bad}><p lang="en">{ &error.message }</p></Notice> }
            }
            State::Failed(error, _) => {
                html! { <Notice tone={NoticeTone::Bad}><p>{ texts.error(error) }</p></Notice> }
            }
        }
    }
}
