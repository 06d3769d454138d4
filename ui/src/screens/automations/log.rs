//! The run log.

use contract::automations::{ListAutomationRuns, RetryAutomationRun, RunView};
use domain::automation::Outcome;
use domain::id::DocumentId;
use yew::prelude::*;

use super::choices::{Named, Names};
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Icon, Look, Skeleton, Status, To, view};
use crate::frame::context::use_frame;
use crate::route::Route;

const PAGE: u32 = 25;
const LIMIT_MAX: u32 = 1_000;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// `None` shows all rules.
    pub automation: Option<DocumentId>,
    pub rules: Named,
}

#[component]
pub fn RunLog(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = texts.automations;
    let limit = use_state_eq(|| PAGE);
    let runs = use_query(ListAutomationRuns { automation: props.automation, limit: Some(*limit) });
    view(&runs, html! { <Skeleton rows=3 /> }, |runs| {
        if runs.is_empty() {
            let nothing = t.log_empty();
            return html! { <p class="card quiet-card">{ nothing }</p> };
        }
        let rows = runs.iter().map(|run| {
            let rule = Names::find(&props.rules, &run.automation);
            let title = html! { <bdi>{ if run.title.is_empty() { &run.link } else { &run.title } }</bdi> };
            let to = run.post.map(|post| Route::Post { post }).or(run.idea.map(|_| Route::Ideas));
            let goes_on = run.continues_at.map(|at| t.continues(&clock.relative(at)));
            html! {
                <li class="rule-run">
                    <div class="grow">
                        <div class="row">
                            <p class="rule-run-title grow">if let Some(route) = to { <To {route} class="text-link">{ title }</To> } else { { title } }</p>
                            if let Some(status) = run.post_status.filter(|_| !matches!(run.outcome, Outcome::Stopped | Outcome::Failed)) {
                                <Status {status} />
                            } else {
                                { super::words::outcome(t, run.outcome) }
                            }
                        </div>
                        <p class="sm muted">{ t.why(run.why) }{ goes_on.unwrap_or_default() }</p>
                        if !run.detail.is_empty() { <p class="sm rule-text" dir="auto">{ &run.detail }</p> }
                        if run.can_retry { <div class="rule-retry"><RetryButton run={run.clone()} /></div> }
                        <p class="xs muted">
                            <time title={clock.full(run.at)}>{ clock.relative(run.at) }</time>
                            if props.automation.is_none() && rule != "?" { { " · " }<bdi>{ rule }</bdi> }
                        </p>
                    </div>
                </li>
            }
        });
        let more = {
            let limit = limit.clone();
            move |_: MouseEvent| limit.set((*limit * 4).min(LIMIT_MAX))
        };
        html! {
            <>
                <ul class="card list run-log">{ for rows }</ul>
                if runs.len() >= *limit as usize && *limit < LIMIT_MAX {
                    <Button look={Look::Quiet} onclick={more}>{ t.show_more() }</Button>
                }
            </>
        }
    })
}

#[derive(Properties, PartialEq)]
pub struct RetryProps {
    pub run: RunView,
}

#[component]
pub fn RetryButton(props: &RetryProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, action) = (texts.automations, use_action());
    let request = RetryAutomationRun { automation: props.run.automation, key: props.run.key.clone() };
    let running = action.clone();
    let onclick = move |_: MouseEvent| {
        let (request, toaster) = (request.clone(), toaster.clone());
        running.spawn(async move {
            match call(request).await {
                Ok(run) => {
                    let stopped = matches!(run.outcome, Outcome::Stopped | Outcome::Failed);
                    let result = if stopped { t.it_stopped_again() } else { t.ran_it() };
                    toaster.say(format!("{result} {}", t.why(run.why)));
                }
                Err(error) => toaster.fail(&error),
            }
        });
    };
    let label = match props.run.outcome {
        Outcome::Skipped => t.run_anyway(),
        _ => t.run_again(),
    };
    html! { <Button icon={Icon::Refresh} busy={action.is_busy()} {onclick}>{ label }</Button> }
}
