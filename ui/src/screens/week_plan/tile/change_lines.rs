//! The lines below a caption that say what became of the wishes about its post.

use contract::ApiError;
use contract::post_changes::{AskedBy, ChangeState, DropPostChange, PostChange, Wish};
use contract::week_plan::PlannedDraftView;
use domain::id::{DocumentId, PostId};
use ui_state::screens::week_plan::changes::lines_of;
use yew::prelude::*;

use super::offer::Offer;
use crate::components::{Button, Glyph, Icon, IconButton, Look};
use crate::frame::context::{Toaster, use_toaster};
use crate::platform;
use crate::screens::assistant::{Purpose, WriterFailure};
use crate::screens::week_plan::card::element_id;
use crate::screens::week_plan::changes::{Attempt, Changes, Job, Outcome, Request, use_changes};
use crate::screens::week_plan::wishes::remove_label;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: PlannedDraftView,
    /// The checks are done, and nothing holds the post back.
    pub has_passed: bool,
    pub may_ask: bool,
}

fn line(tone: &'static str, icon: Icon, words: Html, buttons: Html) -> Html {
    html! {
        <div class={classes!("sm", "planned-change", tone)}>
            <div class="row"><Glyph {icon} /><span class="note-words" dir="auto">{ words }</span>{ buttons }</div>
        </div>
    }
}

struct Lines<'a> {
    post: PostId,
    props: &'a Props,
    changes: &'a Changes,
    toaster: &'a Toaster,
    compare: Callback<Option<DocumentId>>,
}

impl Lines<'_> {
    /// For a button that goes with its line. The tile keeps the focus.
    fn pressed(&self, run: impl Fn() + 'static) -> Callback<MouseEvent> {
        let post = self.post;
        Callback::from(move |_: MouseEvent| {
            platform::focus_id(&element_id(post));
            run();
        })
    }

    fn remove(&self, change: &PostChange) -> Html {
        let toaster = self.toaster.clone();
        let label = remove_label(change, toaster.texts);
        let command = DropPostChange { change: change.id };
        let onclick = self.pressed(move || toaster.run(command.clone(), toaster.texts.post_changes.removed()));
        html! { if self.props.may_ask { <IconButton class={classes!("change-remove")} icon={Icon::Cross} {label} {onclick} /> } }
    }

    fn running(&self, wish: &Wish, job: &Job) -> Html {
        let texts = self.toaster.texts;
        let job = job.clone();
        let stop = html! { <Button class="change-stop" look={Look::Quiet} onclick={self.pressed(move || job.stop())}>{ texts.week_plan.stop() }</Button> };
        line("running", Icon::Sparkle, html! { <b>{ texts.post_changes.wish_running(wish) }</b> }, stop)
    }

    fn failed(&self, request: &Request, error: &ApiError, waits: bool) -> Html {
        let texts = self.toaster.texts;
        let post = self.post;
        let request = request.clone();
        let onretry = self.changes.ask.reform(move |()| {
            platform::focus_id(&element_id(post));
            request.clone()
        });
        html! {
            <div class="sm planned-failure">
                <WriterFailure error={error.clone()} persona={Some(self.props.draft.persona)} purpose={Purpose::Week} {onretry}
                    oncopy={waits.then(|| self.changes.copy.clone())} retry_id={format!("change-retry-{post}")} />
                if !waits {
                    <Button look={Look::Quiet} onclick={self.changes.dismiss.reform(move |_: MouseEvent| Some(post))}>{ texts.frame.close() }</Button>
                }
            </div>
        }
    }

    fn waiting(&self, change: &PostChange) -> Html {
        let t = self.toaster.texts.post_changes;
        if let Some(job) = self.changes.job(None).filter(|_| change.asked_by == AskedBy::User) {
            return self.running(&change.wish, job);
        }
        let state = if self.changes.is_connected { t.not_sent() } else { t.waits_for_chat() };
        // the tile shows a client's comment already
        let name = match t.asker(change.asked_by) {
            Some(asker) if change.asked_by == AskedBy::Client => asker.to_owned(),
            Some(asker) => format!("{asker}: {}", t.wish_name(&change.wish)),
            None => t.wish_name(&change.wish),
        };
        line("waiting", Icon::Clock, html! { <><b>{ name }</b>{ " · " }{ state }</> }, self.remove(change))
    }

    fn done(&self, change: &PostChange) -> Html {
        let texts = self.toaster.texts;
        let done = texts.post_changes.wish_done(&change.wish);
        let undo = change.undo.filter(|_| self.props.may_ask).map_or_else(Html::default, |undo| {
            let toaster = self.toaster.clone();
            let onclick = self.pressed(move || toaster.undo_in_steps(&[undo]));
            html! { <Button class="change-undo" look={Look::Quiet} {onclick}>{ texts.frame.undo() }</Button> }
        });
        match self.props.has_passed {
            true => line("passed", Icon::Check, html! { <b>{ texts.post_changes.and_checked(done) }</b> }, undo),
            false => line("plain", Icon::Sparkle, html! { <b>{ done }</b> }, undo),
        }
    }

    fn of(&self, change: &PostChange) -> Html {
        let t = self.toaster.texts.post_changes;
        match &change.state {
            ChangeState::Waiting => self.waiting(change),
            ChangeState::Done => self.done(change),
            ChangeState::Declined { reason } => {
                line("plain", Icon::Info, t.declined(reason).into(), self.remove(change))
            }
            ChangeState::Offered { .. } => {
                let id = change.id;
                let compare = html! {
                    if self.props.may_ask {
                        <Button class="change-compare" look={Look::Quiet} onclick={self.compare.reform(move |_: MouseEvent| Some(id))}>{ t.compare() }</Button>
                    }
                };
                line("offered", Icon::Sparkle, html! { <b>{ t.offered() }</b> }, compare)
            }
        }
    }
}

/// The rewrite that the user's own request has just brought.
fn just_offered(attempt: Option<&Attempt>) -> Option<DocumentId> {
    let Outcome::Made(made) = &attempt?.outcome else { return None };
    made.changes.iter().find(|change| matches!(change.state, ChangeState::Offered { .. })).map(|change| change.id)
}

fn reveal(post: PostId, part: &str) {
    let selector = format!("#{} {part}", element_id(post));
    platform::after_frame(move || {
        platform::document()
            .and_then(|page| page.query_selector(&selector).ok()?)
            .iter()
            .for_each(platform::scroll_near);
    });
}

#[component]
pub fn ChangeLines(props: &Props) -> Html {
    let toaster = use_toaster();
    let changes = use_changes();
    let post = props.draft.post;
    let attempt = changes.attempt(Some(post));
    let compared = use_state_eq(|| None::<DocumentId>);
    let compare = compared.setter().to_callback();
    use_effect_with(just_offered(attempt), {
        let compare = compare.clone();
        move |offered| {
            // somebody who has moved on isn't interrupted
            if offered.is_some() && platform::focused().is_some_and(|focused| focused.id() == element_id(post)) {
                compare.emit(*offered);
            }
        }
    });
    let offer = changes.all.iter().find(|change| Some(change.id) == *compared).and_then(|change| {
        let ChangeState::Offered { rewrite } = &change.state else { return None };
        let onclose = compare.reform(move |()| {
            platform::after_dialog(move || platform::focus_id(&element_id(post)));
            None
        });
        Some(html! { <Offer draft={props.draft.clone()} change={change.id} rewrite={(**rewrite).clone()} {onclose} /> })
    });

    let listed = lines_of(&changes.all, post);
    let lines = Lines { post, props, changes: &changes, toaster: &toaster, compare };
    let all = || listed.iter().map(|change| lines.of(change)).collect::<Html>();
    let waits = listed.iter().any(|change| change.state == ChangeState::Waiting);
    let shown = match attempt {
        Some(Attempt { request: Request::Post(_, wish), outcome: Outcome::Running(job) }) if changes.is_connected => {
            lines.running(wish, job)
        }
        Some(Attempt { request, outcome: Outcome::Failed(error) }) => {
            html! { <>{ all() }{ lines.failed(request, error, waits) }</> }
        }
        _ => all(),
    };
    use_effect_with(changes.is_connected && changes.job(Some(post)).is_some(), move |is_running| {
        if *is_running {
            reveal(post, ".planned-change.running");
        }
    });
    let has_failed = attempt.is_some_and(|attempt| matches!(attempt.outcome, Outcome::Failed(_)));
    use_effect_with((has_failed, waits), move |(has_failed, _)| {
        if *has_failed && !platform::is_typing() {
            reveal(post, ".planned-failure");
        }
    });
    // a failure goes with its wish, once that is removed or a chat has answered it
    use_effect_with(waits, {
        let dismiss = changes.dismiss.clone();
        move |waits| {
            if has_failed && !waits {
                dismiss.emit(Some(post));
            }
        }
    });
    html! { <><div aria-live="polite">{ shown }</div>{ offer.unwrap_or_default() }</> }
}
