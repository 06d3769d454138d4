//! Following a running request or download.

use std::cell::Cell;
use std::rc::Rc;

use contract::ApiError;
use contract::assistant::{CancelModelJob, Progress, SuggestText, Suggestions, WatchModelJob};
use gloo_timers::future::TimeoutFuture;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, is_typing};
use crate::i18n::use_texts;

/// Milliseconds between two drawings of a growing answer. Typing comes first.
const REDRAW_MS: u32 = 40;
const REDRAW_WHILE_TYPING_MS: u32 = 250;
/// Until the engine has registered the job.
const NOT_YET_MS: u32 = 15;

/// Reports progress for as long as `is_running` holds.
pub async fn follow(job: u32, is_running: Rc<Cell<bool>>, on_progress: impl Fn(Progress)) {
    let mut after = 0;
    while is_running.get() {
        let pause = match call(WatchModelJob { job, after }).await {
            Ok(Some(progress)) => {
                after = progress.revision;
                // no pause before the first word
                let awaits_text = progress.attempt > 0 && progress.text.is_empty();
                on_progress(progress);
                match (awaits_text, is_typing()) {
                    (true, _) => continue,
                    (false, true) => REDRAW_WHILE_TYPING_MS,
                    (false, false) => REDRAW_MS,
                }
            }
            _ => NOT_YET_MS,
        };
        TimeoutFuture::new(pause).await;
    }
}

pub fn fresh_number() -> u32 {
    1 + (js_sys::Math::random() * f64::from(u32::MAX - 1)) as u32
}

pub fn cancel(job: u32) {
    // a job that is already over needs nothing
    spawn_local(async move { drop(call(CancelModelJob { job }).await) });
}

/// A command that a model answers, and whose progress can be followed.
pub trait ModelRequest: contract::Command<Reply = Suggestions> + PartialEq + 'static {
    fn with_job(&self, job: u32) -> Self;
}

impl ModelRequest for SuggestText {
    fn with_job(&self, job: u32) -> Self {
        Self { job: Some(job), ..self.clone() }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props<R: PartialEq> {
    pub request: Rc<R>,
    pub ondone: Callback<Result<Suggestions, ApiError>>,
}

type Numbered<I, C> = fn(&I, u32) -> C;

/// Runs the command that `command` makes of `input` and a job number. Unmounting, or another `input`, cancels it.
#[hook]
pub fn use_job<I, C>(
    input: I,
    command: Numbered<I, C>,
    done: Callback<Result<C::Reply, ApiError>>,
) -> UseStateHandle<Progress>
where
    I: PartialEq + 'static,
    C: contract::Command + 'static,
{
    let progress = use_state_eq(Progress::default);
    let ondone = use_mut_ref(Callback::noop);
    ondone.replace(done);
    {
        let progress = progress.setter();
        use_effect_with(input, move |input| {
            let job = fresh_number();
            let request = command(input, job);
            let (is_running, is_wanted) = (Rc::new(Cell::new(true)), Rc::new(Cell::new(true)));
            let (running, wanted) = (is_running.clone(), is_wanted.clone());
            spawn_local(async move {
                let result = call(request).await;
                running.set(false);
                if wanted.get() {
                    let ondone = ondone.borrow().clone();
                    ondone.emit(result);
                }
            });
            let wanted = is_wanted.clone();
            // the first cancellation may have come before the job was registered
            spawn_local(follow(
                job,
                is_running.clone(),
                move |now| if wanted.get() { progress.set(now) } else { cancel(job) },
            ));
            move || {
                is_wanted.set(false);
                if is_running.get() {
                    cancel(job);
                }
            }
        });
    }
    progress
}

/// Runs the request and shows the answer as it grows. Removing the component cancels the request.
#[component]
pub fn Streaming<R: ModelRequest = SuggestText>(props: &Props<R>) -> Html {
    let t = use_texts().assistant;
    let progress = use_job(props.request.clone(), |request, job| request.with_job(job), props.ondone.clone());
    let stage = match progress.attempt {
        0 => t.starting(),
        1 => t.writing(),
        _ => t.retrying(),
    };
    let count = if progress.total > 1 { format!(" {}/{}", progress.done + 1, progress.total) } else { String::new() };
    html! {
        <div class="assistant-stream">
            <p class="sm muted" role="status">{ stage }{ count }</p>
            <p id="assistant-stream" class="assistant-text" dir="auto">{ progress.text.trim_start() }</p>
        </div>
    }
}
