//! The week's wishes, and the requests that carry them out. The tiles and the box below them share both.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use contract::models::ModelFault;
use contract::post_changes::{
    AskForChange, CarryOutChanges, ChangeState, ChangesMade, DropPostChange, GetChangeRequest, ListPostChanges,
    PostChange, Wish,
};
use contract::{ApiError, Command};
use domain::id::{PersonaId, PostId};
use futures::channel::oneshot;
use ui_state::screens::week_plan::changes::unsettled;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::late_copy::copy_when_ready;
use crate::backend::{call, use_current_query_if};
use crate::components::use_steady;
use crate::frame::context::{Toaster, use_toaster};
use crate::platform;
use crate::screens::assistant::{Who, Writer, job};

/// What the user has asked the writer for.
#[derive(Debug, Clone, PartialEq)]
pub enum Request {
    Post(PostId, Wish),
    /// The unread notes and the wishes that wait.
    Box {
        everyones: bool,
    },
}

impl Request {
    const fn post(&self) -> Option<PostId> {
        match self {
            Self::Post(post, _) => Some(*post),
            Self::Box { .. } => None,
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Job {
    number: u32,
    is_running: Rc<Cell<bool>>,
}

impl Job {
    pub fn stop(&self) {
        let number = self.number;
        job::cancel(number);
        // the engine may not have registered it yet
        spawn_local(job::follow(number, self.is_running.clone(), move |_| job::cancel(number)));
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum Outcome {
    Running(Job),
    Failed(ApiError),
    Made(ChangesMade),
}

#[derive(Debug, Clone, PartialEq)]
pub struct Attempt {
    pub request: Request,
    pub outcome: Outcome,
}

/// The last one of each post, and under `None` the box's.
type Attempts = BTreeMap<Option<PostId>, Attempt>;

#[derive(Clone, Default, PartialEq)]
pub struct Changes {
    pub all: Rc<Vec<PostChange>>,
    /// `all` is up to date.
    pub is_loaded: bool,
    attempts: Rc<Attempts>,
    /// Otherwise a wish waits for a chat.
    pub is_connected: bool,
    pub may_chat: bool,
    /// The request for a chat, as it was last copied.
    pub copied: Option<AttrValue>,
    pub ask: Callback<Request>,
    /// Removes the outcome of a post's attempt, or of the box's.
    pub dismiss: Callback<Option<PostId>>,
    /// Copies all that waits for a chat. Emit it during a click or a key press.
    pub copy: Callback<()>,
}

impl Changes {
    pub fn attempt(&self, post: Option<PostId>) -> Option<&Attempt> {
        self.attempts.get(&post)
    }

    pub fn job(&self, post: Option<PostId>) -> Option<&Job> {
        if let Outcome::Running(job) = &self.attempt(post)?.outcome { Some(job) } else { None }
    }

    pub fn waiting(&self) -> impl Iterator<Item = &PostChange> {
        self.all.iter().filter(|change| change.state == ChangeState::Waiting && self.job(Some(change.post)).is_none())
    }

    /// The posts that Schedule leaves out.
    pub fn unsettled(&self) -> BTreeSet<PostId> {
        let running = self.attempts.keys().flatten().filter(|post| self.job(Some(**post)).is_some());
        running.copied().chain(unsettled(&self.all)).collect()
    }

    /// While the writer works, it stops the `current` post's change, or else all.
    pub fn stop(&self, current: Option<PostId>) -> Option<Callback<()>> {
        let jobs: Vec<Job> = match self.job(current) {
            Some(job) => vec![job.clone()],
            None => self.attempts.keys().filter_map(|post| self.job(*post)).cloned().collect(),
        };
        (!jobs.is_empty()).then(|| Callback::from(move |()| jobs.iter().for_each(Job::stop)))
    }
}

/// For the parts of the week's page.
#[hook]
pub fn use_changes() -> Changes {
    use_context::<Changes>().unwrap_or_default()
}

#[derive(Clone)]
struct Runner {
    persona: PersonaId,
    is_connected: bool,
    attempts: Rc<RefCell<Attempts>>,
    /// A message came while the writer was reading the one before.
    is_box_due: Rc<Cell<bool>>,
    redraw: UseForceUpdateHandle,
    toaster: Toaster,
}

impl Runner {
    fn set(&self, post: Option<PostId>, attempt: Option<Attempt>) {
        match attempt {
            Some(attempt) => self.attempts.borrow_mut().insert(post, attempt),
            None => self.attempts.borrow_mut().remove(&post),
        };
        self.redraw.force_update();
    }

    fn is_running(&self, post: Option<PostId>) -> bool {
        self.attempts.borrow().get(&post).is_some_and(|attempt| matches!(attempt.outcome, Outcome::Running(_)))
    }

    fn start(&self, request: Request) {
        let post = request.post();
        if self.is_running(post) {
            return self.is_box_due.set(self.is_box_due.get() || post.is_none());
        }
        let running = Job { number: job::fresh_number(), is_running: Rc::new(Cell::new(true)) };
        let job = Some(running.number);
        self.set(post, Some(Attempt { request: request.clone(), outcome: Outcome::Running(running.clone()) }));
        match request.clone() {
            Request::Post(post, wish) => self.run(AskForChange { post, wish, job }, request, running),
            Request::Box { everyones } => {
                self.run(CarryOutChanges { persona: Some(self.persona), everyones, job }, request, running);
            }
        }
    }

    fn run<C: Command<Reply = ChangesMade> + 'static>(&self, command: C, request: Request, job: Job) {
        let runner = self.clone();
        spawn_local(async move {
            let reply = call(command).await;
            job.is_running.set(false);
            let outcome = runner.outcome(&request, reply).await;
            let post = request.post();
            let is_due = post.is_none() && runner.is_box_due.take() && matches!(outcome, Some(Outcome::Made(_)));
            runner.set(post, outcome.map(|outcome| Attempt { request, outcome }));
            if is_due {
                runner.start(Request::Box { everyones: false });
            }
        });
    }

    /// Says what was done. `None` if the user stopped it.
    async fn outcome(&self, request: &Request, reply: Result<ChangesMade, ApiError>) -> Option<Outcome> {
        let mut made = reply.unwrap_or_else(|error| ChangesMade { stopped: Some(error), ..ChangesMade::default() });
        let t = self.toaster.texts.post_changes;
        let done =
            BTreeSet::from_iter(made.changes.iter().filter(|one| one.state == ChangeState::Done).map(|one| one.post));
        let said = match request {
            Request::Post(_, wish) => (!done.is_empty()).then(|| t.wish_done(wish).to_owned()),
            Request::Box { .. } if !done.is_empty() => Some(t.posts_changed(done.len())),
            Request::Box { .. } => (!made.items.is_empty()).then(|| t.message_read().to_owned()),
        };
        if let Some(said) = said {
            self.toaster.done_in_steps(t.with_removed(said, &made.removed), &made.undo);
        }
        // the engine doesn't ask a model whose context is too small, and only stores the wish
        let is_unasked = self.is_connected && made.changes.iter().any(|one| one.state == ChangeState::Waiting);
        let error = made.stopped.take().or_else(|| is_unasked.then(|| ModelFault::ContextFull.into()));
        let Some(error) = error else { return Some(Outcome::Made(made)) };
        if error.model != Some(ModelFault::Cancelled) {
            return Some(Outcome::Failed(error));
        }
        // Stop takes the wish back, or it would keep its post from being scheduled
        let is_stopped = |change: &&PostChange| {
            change.state == ChangeState::Waiting && *request == Request::Post(change.post, change.wish.clone())
        };
        for change in made.changes.iter().filter(is_stopped) {
            if let Err(error) = call(DropPostChange { change: change.id }).await {
                return Some(Outcome::Failed(error));
            }
        }
        None
    }
}

/// The copied text. `None` if nothing waits, or the clipboard refuses.
async fn copy_request(persona: PersonaId) -> Result<Option<String>, ApiError> {
    let (sender, receiver) = oneshot::channel();
    let fetch = async move {
        let request = call(GetChangeRequest { persona: Some(persona), contact_sheet: false }).await?;
        let text = request.map(|request| request.text);
        if let Some(text) = &text {
            sender.send(text.clone()).ok();
        }
        Ok::<_, ApiError>(text)
    };
    let (promised, text) = futures::future::join(copy_when_ready(receiver), fetch).await;
    let Some(text) = text? else { return Ok(None) };
    Ok((promised.is_ok() || platform::copy(&text).await.is_ok()).then_some(text))
}

/// The caller draws the `writer`'s dialog. A request goes on when the page is left.
#[hook]
pub fn use_week_changes(persona: PersonaId, writer: &Writer) -> Changes {
    let toaster = use_toaster();
    // a refresh that changes nothing draws nothing, so `is_loaded` would stay false
    let query = use_current_query_if(Some(ListPostChanges { persona: Some(persona) }));
    let is_loaded = query.data.is_some() && !query.fetching;
    let all = query.data.unwrap_or_default();
    let copied = use_state_eq(|| None::<AttrValue>);
    let attempts = use_mut_ref(Attempts::new);
    let is_connected = writer.who.connected().is_some();
    let is_box_due = use_memo((), |()| Cell::new(false));
    let redraw = use_force_update();
    let runner =
        Runner { persona, is_connected, attempts: attempts.clone(), is_box_due, redraw, toaster: toaster.clone() };
    let ask = use_steady(Callback::from({
        let runner = runner.clone();
        let writer = writer.clone();
        move |request: Request| {
            let runner = runner.clone();
            writer.with(Callback::from(move |who: Who| {
                // for a chat, a wish is only stored
                if who != Who::Paste || request.post().is_some() {
                    Runner { is_connected: who.connected().is_some(), ..runner.clone() }.start(request.clone());
                }
            }));
        }
    }));
    let dismiss = use_steady(Callback::from(move |post: Option<PostId>| {
        if !runner.is_running(post) {
            runner.set(post, None);
        }
    }));
    let set_copied = copied.setter();
    let copy = use_steady(Callback::from(move |()| {
        let toaster = toaster.clone();
        let set_copied = set_copied.clone();
        spawn_local(async move {
            match copy_request(persona).await {
                Ok(Some(text)) => {
                    toaster.say(toaster.texts.unwritten_week.copied());
                    set_copied.set(Some(text.into()));
                }
                Ok(None) => toaster.complain(toaster.texts.post_changes.copy_failed()),
                Err(error) => toaster.fail(&error),
            }
        });
    }));
    let attempts = Rc::new(attempts.borrow().clone());
    let may_chat = !writer.is_local_only;
    Changes { all, is_loaded, attempts, is_connected, may_chat, copied: (*copied).clone(), ask, dismiss, copy }
}
