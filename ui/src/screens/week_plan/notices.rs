//! What stands above the drafts: progress, a missing account, and the result of "Schedule all".

use contract::ApiError;
use contract::accounts::ListAccounts;
use contract::week_plan::{PlanProblem, PlanRun, PlannedDraftView, PlannedDraftsScheduled};
use domain::id::{PersonaId, PostId};
use ui_state::screens::week_plan::STOP;
use yew::prelude::*;

use super::answer::refusal;
use crate::backend::use_query_for;
use crate::components::{Button, Empty, Icon, Look, Notice, NoticeTone, To, networks};
use crate::i18n::{Texts, use_texts};
use crate::route::Route;
use crate::screens::accounts::{Connect, ConnectDialog};
use crate::state::keys::Cmd;

/// `waiting` is said while there is nothing to count.
pub fn progress(run: Option<&PlanRun>, waiting: &str, onstop: Option<&Callback<()>>, texts: &'static Texts) -> Html {
    let t = texts.week_plan;
    let counts = run.filter(|run| run.running && run.total > 0).map(|run| (run.done, run.total));
    let label = counts.map_or_else(|| waiting.to_owned(), |(done, total)| t.progress(total.min(done + 1), total));
    html! {
        <div class="row plan-progress">
            <p class="sm" role="status">{ &label }</p>
            if let Some((done, total)) = counts {
                <progress class="grow" max={total.to_string()} value={done.to_string()} aria-label={label.clone()} />
            } else {
                <progress class="grow" aria-label={label.clone()} />
            }
            if let Some(onstop) = onstop {
                <Button id="plan-stop" keys={Cmd::Own(&STOP)} onclick={onstop.reform(|_: MouseEvent| ())}>{ t.stop() }</Button>
            }
        </div>
    }
}

/// One sentence for each thing that happened.
pub fn summary(done: &PlannedDraftsScheduled, texts: &'static Texts) -> String {
    let t = texts.week_plan;
    let (scheduled, in_review, left) = (done.scheduled.len(), done.in_review.len(), done.left.len());
    let sentences = [
        (scheduled > 0).then(|| t.scheduled(scheduled)),
        (in_review > 0).then(|| t.in_review(in_review)),
        (left > 0).then(|| t.left(left)),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Names the networks that an edit didn't reach, if there are any.
pub fn missed(draft: &PlannedDraftView, texts: &'static Texts) -> Option<String> {
    let missed = draft.missed_by_edit();
    (!missed.is_empty()).then(|| texts.week_plan.missed(missed.len(), &networks(&missed)))
}

/// `week` has the drafts as they were sent.
pub fn outcome(
    done: &PlannedDraftsScheduled,
    week: &[PlannedDraftView],
    has_team: bool,
    onopen: &Callback<PostId>,
    texts: &'static Texts,
) -> Html {
    let left = done.left.iter().map(|left| {
        let post = left.post;
        let needs_review = left.why.input == ApiError::from(PlanProblem::NeedsReview).input;
        let draft = week.iter().find(|draft| draft.post == post && needs_review);
        let why = draft.and_then(|draft| missed(draft, texts)).unwrap_or_else(|| refusal(&left.why, texts));
        html! {
            <li><button type="button" class="text-link" onclick={onopen.reform(move |_: MouseEvent| post)}><bdi>{ &left.title }</bdi></button>{ ": " }{ why }</li>
        }
    });
    let tone = if done.left.is_empty() { NoticeTone::Info } else { NoticeTone::Warn };
    let actions = html! { if has_team && !done.in_review.is_empty() { <To route={Route::Approvals} class="btn">{ texts.approvals.title() }</To> } };
    html! {
        <div id="plan-outcome">
            <Notice {tone} {actions}>
                <b>{ summary(done, texts) }</b>
                if !done.left.is_empty() { <ul class="plan-left">{ for left }</ul> }
            </Notice>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct NoAccountProps {
    pub onconnect: Callback<()>,
}

#[component]
pub fn NoAccount(props: &NoAccountProps) -> Html {
    let texts = use_texts();
    let t = texts.week_plan;
    let has_others = use_query_for(None, ListAccounts {}).data.is_some_and(|all| !all.is_empty());
    html! {
        <Empty icon={Icon::Accounts} title={t.no_account()} text={t.no_account_text()}>
            <div class="row wrap">
                <Button id="plan-connect" look={Look::Go} onclick={props.onconnect.reform(|_: MouseEvent| ())}>{ texts.insights.connect() }</Button>
                if has_others { <To route={Route::Personas} class="btn">{ t.choose_accounts() }</To> }
            </div>
        </Empty>
    }
}

/// A callback that opens the dialog for the persona's first account, and that dialog while it is open.
#[hook]
pub fn use_connect(persona: PersonaId) -> (Callback<()>, Html) {
    let open = use_state_eq(|| false);
    let set = open.setter().to_callback();
    let dialog = html! { if *open { <ConnectDialog start={Connect::new()} persona={Some(persona)} onclose={set.reform(|_| false)} /> } };
    (set.reform(|()| true), dialog)
}
